"""Records which process of an attached container is its one worker, and ends a container that cannot run in a pool.

The preStop hook (`operator/desired/runtimes/attached-celery.ts`) marks the container as stopping, and then reads the
record. The worker writes the record, and then looks for the mark. So one of them always notices the other.
"""

from __future__ import annotations

import atexit
import contextlib
import fcntl
import os
import signal
import sys
import time
from pathlib import Path
from typing import NoReturn

from ..pod_status import is_online, is_stopping, log, report_termination
from ..shared_with_operator import UNFIT_EXIT_CODE

ONE_WORKER = (
    'the container starts more than one Celery worker, and a pod of a pool has one: give each worker a pool with '
    'spec.celery.app'
)


class Container:
    def __init__(self, folder: str) -> None:
        self._record = Path(folder, 'worker')
        # True in the worker and its forks.
        self.is_claimed = False
        # The pid of the worker, or in a beat pod of the beat, that `has_stopped` has last seen.
        self.last_claimant = 0
        # Registered before the app's own functions, so it runs after them.
        atexit.register(self._release)

    def claim(self, refusal: str = ONE_WORKER) -> None:
        with self._record.open() as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            if self._worker():
                self.refuse(refusal)
            self._record.write_text(_identity_of(os.getpid()))
        self.is_claimed = True
        if is_stopping():
            log('the worker does not start, because its container is stopping')
            sys.exit(128 + signal.SIGTERM)

    def has_stopped(self) -> bool:
        """Whether the container is stopping and its worker has ended. The container may end with the first exit."""
        self.last_claimant = self._worker() or self.last_claimant
        return is_stopping() and not _identity_of(self.last_claimant)

    def is_run_by_hand(self) -> bool:
        """Whether this program runs beside a ready worker in a session of its own, as with `kubectl exec`."""
        worker = self._worker()
        return bool(worker) and is_online() and os.getsid(worker) != os.getsid(0)

    def refuse(self, sentence: str) -> NoReturn:
        """Also stops the worker and the container's command, which might go on without this program."""
        if self.is_run_by_hand():
            sys.exit(sentence)
        report_termination('LauncherNotAttached', sentence)
        for pid in {self._worker(), _command_of_container()} - {0, os.getpid()}:
            with contextlib.suppress(OSError):
                os.kill(pid, signal.SIGTERM)
        sys.exit(UNFIT_EXIT_CODE)

    def _worker(self) -> int:
        """The pid of the running worker, or 0."""
        recorded = self._record.read_text()
        pid = int(recorded.partition(' ')[0] or 0)
        return pid if recorded == _identity_of(pid) else 0

    def _release(self) -> None:
        """Waits for the preStop hook, which now runs the container's own. The container may end with this process."""
        if self._worker() != os.getpid() or not is_stopping():
            return
        # The container's own hook may stop the worker, and wait for its end.
        signals: list[int] = []
        signal.signal(signal.SIGTERM, lambda number, _: signals.append(number))
        self._record.write_text('')
        with contextlib.suppress(OSError, ValueError):
            hook = int(self._record.with_name('hook').read_text())
            while not signals and _identity_of(hook):
                time.sleep(0.05)


def _identity_of(pid: int) -> str:
    """The pid and start time of a living process. The record outlives the container, and the next one reuses pids."""
    with contextlib.suppress(OSError):
        fields = Path(f'/proc/{pid}/stat').read_bytes().rsplit(b') ', 1)[1].decode().split()
        if fields[0] != 'Z':
            return f'{pid} {fields[19]}\n'
    return ''


def _command_of_container() -> int:
    """The leader of this session if it has the pod's variables, or 0."""
    leader = os.getsid(0)
    with contextlib.suppress(OSError):
        if b'ARPEGGIO_POD_UID=' in Path(f'/proc/{leader}/environ').read_bytes():
            return leader
    return 0
