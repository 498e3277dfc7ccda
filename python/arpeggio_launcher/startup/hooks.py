"""Makes the app's startup hooks, the receivers of signals such as `worker_process_init`, part of the pod's start.

The pod is ready once they have returned in the main process and in one process of the pool. Celery only logs their
exceptions, so the lease reports them. With `celery.failOnStartupError`, the worker exits instead, and the pod is
ready only once all its first processes have loaded.
"""

from __future__ import annotations

import contextlib
import sys
import time
from typing import Any, Callable, Iterator

from celery.utils.dispatch import Signal

from ..pod import Pod
from ..pod_status import mark_online, refuse
from ..raised_errors import message_of
from ..shared_with_operator import UNFIT_EXIT_CODE
from .cuda_start import CudaStart
from .loading_processes import LoadingProcesses, is_pool_process
from .native_threads import allocate_lock, start_new_thread

LOADING_HOOKS = {'celeryd_init', 'celeryd_after_setup', 'worker_init', 'worker_process_init', 'worker_ready'}
HOOKS = {
    *LOADING_HOOKS,
    *('app.on_configure', 'app.on_after_configure', 'app.on_after_finalize', 'worker_before_create_process'),
    *('setup_logging', 'after_setup_logger', 'after_setup_task_logger'),
}
RENEW_SECONDS = 3
MAX_ERROR_CHARACTERS = 600


class StartupHooks:
    def __init__(self, pod: Pod) -> None:
        self._pod = pod
        self.cuda = CudaStart(pod)
        self.processes = LoadingProcesses(pod, self.cuda)
        self.processes.on_loaded = self._mark_if_ready
        self.renew_lease: Callable[[], None] = lambda: None
        self._awaits_servers = bool(pod.server_checks)
        # Since when a slow hook has been blocking the main process.
        self.blocked_since: float | None = None
        self._error = ''
        self._have_returned = False
        self._is_ready = False

    def send(self, send: Callable[..., Any], signal: Signal, *args: Any, **kwargs: Any) -> Any:
        if signal.name not in HOOKS:
            return send(signal, *args, **kwargs)
        responses: list[tuple[object, object]] = []

        def run_hooks() -> str:
            try:
                responses.extend(send(signal, *args, **kwargs))
            except SystemExit as end:
                self._report_exit(signal.name, end.__cause__ or end.__context__)
                raise
            return _first_error(signal.name, responses)

        if is_pool_process() and signal.name == 'worker_process_init':
            self.processes.load_in_child(run_hooks)
        elif is_pool_process() or self._have_returned:
            run_hooks()
        else:
            self._run_in_main_process(signal.name, run_hooks)
        return responses

    def await_cuda(self) -> None:
        """Call it in the main process before the app is imported. An attached worker has imported it already."""

        def report(error: str) -> None:
            self._error = error

        if self.cuda.is_awaited_by(None):
            with self.renewing_lease():
                has_waited = self.cuda.wait(report)
            if has_waited and self._pod.command_options is not None:
                sys.exit('CUDA starts now; the worker restarts, because its app was imported without it')

    def slots(self) -> int:
        """How many tasks the worker can run at present."""
        if self.blocked_since:
            return 0
        loads = self.processes.slow_loads()
        return max(0, self._pod.slots - len(loads)) if loads else self._pod.slots

    def report(self) -> dict[str, Any]:
        """The fields of the lease: see `StartupReport` in `core/tasks/execution/startup-report.ts`."""
        blocked_since = self.blocked_since
        times = [blocked_since] * self._pod.slots if blocked_since else [x.since for x in self.processes.slow_loads()]
        error = self._error or self.processes.error()
        return {
            **({'isLoading': True} if times and not self._is_ready else {}),
            **({'loadingSinceMs': int(min(times) * 1000), 'loadingSlots': len(times)} if times else {}),
            **({'startupError': error} if error else {}),
        }

    def exit_if_failed(self) -> None:
        """Call it when Celery has ended. Celery 5.2 would forget the exit code."""
        if self.processes.failure:
            refuse('StartupFailed', self.processes.failure)

    def _report_exit(self, signal: str, cause: BaseException | None) -> None:
        """Because Celery ignores a hook's exception, some apps catch it and raise `WorkerShutdown`."""
        if not isinstance(cause, Exception):
            return
        error = _describe(f'a {signal} hook exited after', cause)
        if is_pool_process():
            self.processes.report_from_child(error)
        else:
            self.processes.failure = error

    def _run_in_main_process(self, name: str, run_hooks: Callable[[], str]) -> None:
        with self.renewing_lease() if name in LOADING_HOOKS else contextlib.nullcontext():
            error = run_hooks()
        self._error = self._error or error
        if self._error and self._pod.fails_on_startup_error:
            self.processes.failure = self._error
            raise SystemExit(UNFIT_EXIT_CODE)
        if name == 'worker_ready':
            self._have_returned = True
            self._mark_if_ready()

    def on_servers_ready(self) -> None:
        """The kubelet cannot tell if a server has no probe, and a rollout would go on without it."""
        self._awaits_servers = False
        self._mark_if_ready()

    def _mark_if_ready(self) -> None:
        if not (self._is_ready or self._awaits_servers) and self._have_returned and self.processes.are_ready():
            self._is_ready = True
            mark_online()

    @contextlib.contextmanager
    def renewing_lease(self) -> Iterator[None]:
        """The thread ends with the hook, so that Celery does not fork while it runs."""
        since, loading, renewing = time.time(), allocate_lock(), allocate_lock()

        def renew() -> None:
            while not loading.acquire(timeout=RENEW_SECONDS):
                self.blocked_since = since
                self.renew_lease()
            self.blocked_since = None
            renewing.release()

        loading.acquire()
        renewing.acquire()
        start_new_thread(renew, ())
        try:
            yield
        finally:
            loading.release()
            renewing.acquire(timeout=RENEW_SECONDS)


def _first_error(signal: str, responses: list[tuple[object, object]]) -> str:
    for receiver, response in responses:
        if isinstance(response, Exception):
            name = getattr(receiver, '__name__', type(receiver).__name__)
            return _describe(f'the {signal} hook {name} raised', response)
    return ''


def _describe(event: str, error: Exception) -> str:
    """The exception's text comes after the first colon, where the operator cuts it off for `showResults: false`."""
    text, message = f'{event} {type(error).__name__}', message_of(error)
    return (f'{text}: {message}' if message else text)[:MAX_ERROR_CHARACTERS]
