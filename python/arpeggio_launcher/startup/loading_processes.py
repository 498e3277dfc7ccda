"""Follows the children of the prefork pool while they load: from their start until `worker_process_init` has returned.

The intake takes no task for a process that is loading. A replacement may load for as long as the first process, where
Celery would kill it after four seconds. If processes keep dying as they load, waiting tasks are requeued, and a worker
that is left without any process exits.
"""

from __future__ import annotations

import contextlib
import math
import os
import signal
import tempfile
import time
from typing import Any, Callable, NamedTuple

from billiard.common import human_status
from billiard.process import BaseProcess, current_process
from celery import signals
from celery.worker import state
from celery.worker.worker import WorkController

from ..pod import Pod
from ..shared_with_operator import UNFIT_EXIT_CODE
from .cuda_start import CudaStart

MAX_DEATHS = 3
MAX_BACKOFF_SECONDS = 60
# A task waits in the pool for a load that is quicker. Pausing the intake would cost more.
QUICK_SECONDS = 1
# The default of `worker_proc_alive_timeout`.
CELERY_TIMEOUT_SECONDS = 4
# Replaces that default after a slow load. Some limit must stay, because a fork can inherit a held lock and never start.
MIN_TIMEOUT_SECONDS = 120


class Load(NamedTuple):
    process: BaseProcess
    since: float
    # How many processes with this index have died in a row while loading.
    deaths: int


class LoadingProcesses:
    def __init__(self, pod: Pod, cuda: CudaStart) -> None:
        self._pod = pod
        self._cuda = cuda
        self._worker: WorkController = None
        # Both by the index of the process, which its replacement inherits.
        self._loads: dict[int, Load] = {}
        self.errors: dict[int, str] = {}
        # With `celery.failOnStartupError`: the indexes of the first processes that have not loaded yet.
        self._required: set[int] = set()
        self._last_seconds = math.inf
        self._backoff_seconds = 0
        # Why the worker has to exit.
        self.failure: str | None = None
        self.on_loaded: Callable[[], None] = lambda: None

    def watch(self, sender: WorkController, **_: object) -> None:
        self._worker = sender

    def has_loaded(self) -> bool:
        """Whether any process has ever loaded. True for the other pool types."""
        return not self._loads or self._last_seconds < math.inf

    def are_ready(self) -> bool:
        """A ready pod lets a rollout continue, so it must wait for each load that can still fail it."""
        return self.has_loaded() and not self._required and not self.failure

    def slow_loads(self) -> list[Load]:
        """The loads for which no task should wait. Any thread may call it."""
        if not self._loads:
            return []
        may_be_slow = (
            signals.worker_process_init.receivers
            or not self._worker.pool.forking_enable
            or any(map(self._cuda.is_awaited_by, list(self._loads)))
        )
        return [
            load
            for load in list(self._loads.values())
            if load.deaths or (may_be_slow and max(self._last_seconds, time.time() - load.since) > QUICK_SECONDS)
            if not load.process._controlled_termination  # The pool has shrunk.
        ]

    def error(self) -> str:
        """Of a load that has ended, or of one that waits for CUDA. Any thread may call it."""
        waiting = [self._read_error(load.process.pid) for load in list(self._loads.values())]
        return max([*list(self.errors.values()), *waiting], default='')

    def start_process(self, create: Callable[..., BaseProcess], pool: Any, index: int) -> BaseProcess:
        has_died = index in self._loads and not self._loads[index].process._controlled_termination
        deaths = self._count_death(pool, index) if has_died else 0
        self._backoff_seconds = min(2**deaths, MAX_BACKOFF_SECONDS) if deaths >= MAX_DEATHS else 0
        process = create(pool, index)
        self._loads[index] = Load(process, time.time(), deaths)
        if self._pod.fails_on_startup_error and not self.has_loaded():
            self._required.add(index)
        if deaths or not self.has_loaded():
            pool._waiting_to_start.discard(process)  # Celery kills those that are still listed after the timeout.
        return process

    def on_process_alive(self, mark_alive: Callable[..., None], pool: Any, pid: int) -> None:
        mark_alive(pool, pid)
        for index, load in list(self._loads.items()):
            if load.process.pid == pid:
                self.errors[index] = self._take_error(pid)
                self._last_seconds = time.time() - load.since
                if pool._proc_alive_timeout == CELERY_TIMEOUT_SECONDS and self._last_seconds > QUICK_SECONDS:
                    pool._proc_alive_timeout = MIN_TIMEOUT_SECONDS
                pool._proc_alive_timeout = max(pool._proc_alive_timeout, 2 * self._last_seconds)
                del self._loads[index]
                self._required.discard(index)
                self.on_loaded()

    def stop_pool(self, stop: Callable[..., None], pool: Any) -> None:
        """Kills the processes that are loading. They have no task, and Celery would wait for them."""
        for load in self.slow_loads():
            if load.process.exitcode is None:
                load.process._controlled_termination = True
                os.kill(load.process.pid, signal.SIGKILL)
            elif not self.has_loaded() and state.should_stop is None:
                # Celery gives up if one of its first processes dies early.
                self.failure = self.failure or self._cause_of_death(load)
        stop(pool)

    def load_in_child(self, run_hooks: Callable[[], str]) -> None:
        """`run_hooks` returns the description of an exception, which a file takes to the main process."""
        time.sleep(self._backoff_seconds)
        self._cuda.wait(self.report_from_child)
        error = run_hooks()
        if error:
            self.report_from_child(error)
            if self._pod.fails_on_startup_error:
                os._exit(UNFIT_EXIT_CODE)

    def report_from_child(self, error: str) -> None:
        with contextlib.suppress(OSError), open(self._error_path(os.getpid()), 'wb') as file:
            file.write(error.encode(errors='replace'))

    def _count_death(self, pool: Any, index: int) -> int:
        load = self._loads[index] = self._loads[index]._replace(deaths=self._loads[index].deaths + 1)
        self.errors[index] = self._cause_of_death(load)
        has_raised = load.process.exitcode == UNFIT_EXIT_CODE
        keep_dying = all(each.deaths >= MAX_DEATHS for each in self._loads.values())
        if (index in self._required or len(self._loads) >= pool._processes) and (has_raised or keep_dying):
            self.failure, state.should_stop = self.errors[index], UNFIT_EXIT_CODE
        self._worker.timer.call_after(0, self._requeue_waiting, (pool,))
        return load.deaths

    def _cause_of_death(self, load: Load) -> str:
        status = human_status(load.process.exitcode)
        return self._take_error(load.process.pid) or f'a process died with {status} while it was loading'

    def _requeue_waiting(self, pool: Any) -> None:
        """Each release of the semaphore lets the next prefetched task into the pool's buffer."""
        while pool.outbound_buffer:
            job = pool.outbound_buffer[0]  # One of celery-batches has several requests.
            requests = [x for x in list(state.reserved_requests) if x._apply_result and x._apply_result() is job]
            if not requests:
                return
            pool.outbound_buffer.popleft().discard()
            for request in requests:
                request.message.is_unbegun = True  # See `on_rabbitmq/republish.py`.
                request.reject(requeue=True)
                state.task_ready(request)
            self._worker.semaphore.release()

    def _take_error(self, pid: int) -> str:
        error = self._read_error(pid)
        with contextlib.suppress(OSError):
            os.remove(self._error_path(pid))
        return error

    def _read_error(self, pid: int) -> str:
        with contextlib.suppress(OSError), open(self._error_path(pid), encoding='utf-8', errors='replace') as file:
            return file.read()
        return ''

    def _error_path(self, pid: int) -> str:
        return os.path.join(tempfile.gettempdir(), f'arpeggio-{self._pod.uid}-startup-{pid}')


def is_pool_process() -> bool:
    return hasattr(current_process(), 'index')
