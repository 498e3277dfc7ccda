"""A watchdog process that kills a worker whose main process is frozen: it is stopped, or a C function holds the GIL.

No thread of the worker could detect that. The watchdog needs no server, only two bytes of shared memory. It never kills
a worker that has a task: with prefork, the task may continue while the main process hangs. It is forked before Celery
is imported, or is a new interpreter, so it is small and unaffected by gevent.
"""

from __future__ import annotations

import contextlib
import ctypes
import functools
import mmap
import os
import signal
import tempfile
import time
from typing import Callable

from ..pod_status import report_termination
from ..startup.new_interpreter import run_in_new_interpreter
from ..startup.restart import children_of

MAX_MISSED_CHECKS = 12
PR_SET_PDEATHSIG = 1
SIGRTMAX = 64
# The shared bytes. The first changes every second while the worker is online and runs Python.
PULSE, HAS_TASK = 0, 1


class HangGuard:
    def __init__(self, hanging_seconds: float, descriptor: int = -1) -> None:
        self._check_seconds = hanging_seconds / MAX_MISSED_CHECKS
        self._shared = mmap.mmap(descriptor, 2)
        self._requests_made = 0

    @classmethod
    def in_new_interpreter(cls, hanging_seconds: float) -> HangGuard:
        # A write to a mapped file on a disk may block.
        with tempfile.TemporaryFile(dir='/dev/shm' if os.access('/dev/shm', os.W_OK) else None) as file:
            file.truncate(2)
            descriptor = file.fileno()
            run_in_new_interpreter(functools.partial(cls._watch_parent, hanging_seconds, descriptor), descriptor)
            return cls(hanging_seconds, descriptor)

    @classmethod
    def _watch_parent(cls, hanging_seconds: float, descriptor: int) -> None:
        cls(hanging_seconds, descriptor)._watch(os.getppid())

    def start_process(self) -> None:
        worker = os.getpid()
        _release_free_memory()
        if os.fork():
            return
        try:
            self._watch(worker)
        finally:
            os._exit(0)

    def arm(self) -> None:
        """Starts the watch. Until the worker is online, it may take any amount of time."""
        self._shared[PULSE] = 1
        if os.getpid() == 1:
            # From its own namespace, process 1 gets only signals that it handles. A handler in C needs no GIL.
            libc = ctypes.CDLL(None)
            libc.signal(SIGRTMAX, libc._exit)

    def pulse_for_ever(self, has_task: Callable[[], bool]) -> None:
        """Runs in a thread of the worker."""
        before = self._requests_made
        while True:
            # Celery counts a request a moment after it was made.
            self._shared[HAS_TASK] = 1 if has_task() or self._requests_made != before else 0
            before = self._requests_made
            self._shared[PULSE] = self._shared[PULSE] % 255 + 1
            time.sleep(1)

    def on_request(self) -> None:
        self._requests_made += 1
        self._shared[HAS_TASK] = 1

    def _watch(self, worker: int) -> None:
        ctypes.CDLL(None).prctl(PR_SET_PDEATHSIG, signal.SIGKILL)
        seen, checks = 0, 0
        while os.getppid() == worker:
            time.sleep(self._check_seconds)
            # Count checks, not time: pausing the whole container pauses this process too.
            checks = checks + 1 if self._shared[PULSE] == seen else 0
            seen = self._shared[PULSE]
            if seen and checks >= MAX_MISSED_CHECKS and not self._shared[HAS_TASK]:
                report_termination(
                    'WorkerStalled', 'the main process of this worker is frozen and is running no task; restarting it'
                )
                for child in set(children_of(worker)) - {os.getpid()}:
                    os.kill(child, signal.SIGKILL)
                for each in (SIGRTMAX, signal.SIGCONT) if worker == 1 else (signal.SIGKILL,):
                    os.kill(worker, each)


def _release_free_memory() -> None:
    """Unpacking the launcher leaves free pages. The watchdog would keep a copy of each that the worker uses again."""
    with contextlib.suppress(AttributeError, OSError):  # Only glibc has this function.
        ctypes.CDLL(None).malloc_trim(0)
