"""Replaces a process that must run no further task: a child of the prefork pool, or in other pools the whole worker.

The worker restarts inside its container, because Kubernetes would wait longer before each restart. An attached worker
exits instead, since only its container's command can start it.
"""

from __future__ import annotations

import atexit
import contextlib
import faulthandler
import fcntl
import json
import os
import sys
import threading
import time
from typing import Any, Callable, NoReturn

from billiard.pool import EX_RECYCLE
from celery.worker import state
from celery.worker.request import Request

from ..cluster_clock import cluster_clock
from ..connections.redis_errors import REDIS_ERRORS
from ..consuming.in_flight_record import InFlightRecord
from ..consuming.intake import Intake
from ..consuming.running_tasks import running_requests
from ..pod import Pod
from ..pod_status import log
from ..startup.cuda_start import uses_mps
from ..startup.native_threads import allocate_lock, start_new_thread
from ..startup.restart import Command
from ..stop_notice import StopNotice
from ..suspects.causes import record_cause

# How many restarts in a row came without a successful task since the one before.
FUTILE_VARIABLE = 'ARPEGGIO_FUTILE_RESTARTS'
MAX_BACKOFF_SECONDS = 60
# After the last task has ended: the time for its acknowledgement if other tasks still run, and for Celery's shutdown.
SETTLE_SECONDS, SHUTDOWN_SECONDS = 2, 20
# For all exit functions together. Sentry's waits two seconds for its last events.
EXIT_SECONDS = 5
IDLE_CHECK_SECONDS = 1


class ProcessReplacement:
    def __init__(
        self, pod: Pod, intake: Intake, in_flight: InFlightRecord, stop_notice: StopNotice, close: Callable[[], None]
    ) -> None:
        self._pod, self._intake, self._in_flight = pod, intake, in_flight
        self._stop_notice, self._close_worker = stop_notice, close
        self._path = f'{pod.state_folder}/arpeggio-replacements-{pod.uid}'
        self._futile = int(os.environ.get(FUTILE_VARIABLE, -1))
        self._resume_at = time.monotonic() + min(2**self._futile, MAX_BACKOFF_SECONDS) if self._futile > 0 else 0
        self._ended_at = 0.0
        self._cause = ''
        # None in an attached worker.
        self.command: Command | None = None
        self.has_succeeded = False
        # Whether the tasks that still run must store no outcome.
        self.has_abandoned_tasks = False
        # Set once this process takes no further task.
        self.last_task_id: str | None = None

    def max_slots(self) -> int:
        """A worker that backs off still loads, and its start returns the tasks of the one before to their queues."""
        is_backing_off = self._resume_at and time.monotonic() < self._resume_at
        return 0 if is_backing_off or self._intake.has_stopped else sys.maxsize

    def replace_after(self, task: str, task_id: str, cuda_error: str) -> None:
        """Runs where the task ran. Only the first call counts."""
        if self.last_task_id is None:
            part = 'CUDA context' if cuda_error.startswith('CUDA_') else 'vLLM engine'
            self.last_task_id, self._cause = task_id, f'the {part} was dead after {task} ({cuda_error})'
            self._intake.has_stopped = True
            log(f'the process of {task}[{task_id}] is replaced, because its {part} is dead ({cuda_error})')
            self.count(task, cudaError=cuda_error)

    def replace_while_idle(self, cuda_error: str) -> None:
        if self.last_task_id is None:
            self.last_task_id, self._cause = '', f'the CUDA context was dead ({cuda_error})'
            self._intake.has_stopped = True
            log(f'an idle process is replaced, because its CUDA context is dead ({cuda_error})')

    def count(self, task: str, **details: str) -> None:
        """A file takes the count from the pool's processes to the lease, and through a restart."""
        with contextlib.suppress(OSError), open(self._path, 'a+') as file:
            fcntl.flock(file, fcntl.LOCK_EX)
            report = {'count': self.report().get('count', 0) + 1, 'task': task, 'atMs': cluster_clock.now_ms()}
            file.truncate(0)
            json.dump({**report, **details}, file)

    def report(self) -> dict[str, Any]:
        """See `ReplacementReport` in `core/resources/worker-pool/replaced-processes.ts`. Empty if there was none."""
        with contextlib.suppress(OSError, ValueError), open(self._path) as file:
            return dict(json.load(file))
        return {}

    def exit_before_next_job(
        self, check_while_idle: Callable[[], None], start: Callable[..., None], child: Any, *args: Any, **kwargs: Any
    ) -> None:
        """Runs in a new child of the prefork pool. It leaves as it does for `worker_max_tasks_per_child`."""
        receive, is_polling = child.wait_for_job, uses_mps()

        def wait_for_job() -> Any:
            has_job = not is_polling
            while not (has_job or self._intake.has_stopped):
                has_job = child.inq._reader.poll(IDLE_CHECK_SECONDS)
                check_while_idle()
            return sys.exit(EX_RECYCLE) if self._intake.has_stopped else receive()

        child.wait_for_job = wait_for_job
        start(child, *args, **kwargs)

    def restart_if_due(self) -> None:
        """Called periodically in the main process. Celery's own shutdown would wait for the other tasks."""
        if self.last_task_id is None or self.has_abandoned_tasks:
            return
        running = running_requests()
        if not self._ended_at and all(each.id != self.last_task_id for each in running):
            self._ended_at = time.monotonic()
        if not self._ended_at:
            return
        if not running and state.should_stop is None:
            state.should_stop = 0
        if time.monotonic() > self._ended_at + (SETTLE_SECONDS if running else SHUTDOWN_SECONDS):
            self.restart_at_once(running)

    def restart_at_once(self, lost: set[Request]) -> NoReturn:
        """The operator requeues what the worker holds, when the next one registers. Only `lost` count as attempts."""
        in_flight = self._in_flight
        self.has_abandoned_tasks = True
        with contextlib.suppress(*REDIS_ERRORS):
            in_flight.mark_all_waiting(but={self._intake.tag_of(each) for each in lost})
            if lost:
                record_cause(in_flight.client, in_flight.prefix, self._pod.uid, in_flight.start, self._cause)
        self._close_worker()
        self._exit(1 if lost else 0)

    def restart_if_replaced(self) -> None:
        """Call it when Celery has ended. Returns if the worker is to exit instead."""
        if self._intake.has_stopped and not self._stop_notice.is_stopping():
            self.has_abandoned_tasks = True
            self._exit(0, threading._shutdown)  # type: ignore[attr-defined]

    def _exit(self, code: int, join_threads: Callable[[], None] = lambda: None) -> NoReturn:
        """Does what the interpreter does at its exit, so that monitoring agents send their last spans and events.

        The restart cannot be an exit function itself: those that were registered before the launcher started would
        come after it.
        """
        never = allocate_lock()

        def end_after_limit() -> None:
            never.acquire(timeout=EXIT_SECONDS)
            log(f'the exit functions of the app have not returned within {EXIT_SECONDS} s')
            self._restart_or_exit(code)

        never.acquire()
        start_new_thread(end_after_limit, ())
        # This needs no GIL, which an exit function may hold for ever.
        faulthandler.dump_traceback_later(2 * EXIT_SECONDS, file=2, exit=True)
        try:
            join_threads()
            atexit._run_exitfuncs()
        finally:
            self._restart_or_exit(code)

    def _restart_or_exit(self, code: int) -> NoReturn:
        if self.command and not self._stop_notice.is_stopping():
            log('the worker restarts')
            self.command.env[FUTILE_VARIABLE] = str(0 if self.has_succeeded else self._futile + 1)
            self.command.execute()
        os._exit(code)
