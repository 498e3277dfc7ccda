"""Kills a draining worker whose password or CA no longer works with Redis, so that its tasks run again in another pod.

The kubelet no longer updates the Secret of a terminating pod. Celery would retry until the pod's grace period ends.
"""

from __future__ import annotations

import mmap
import os
import signal
import struct
import time
from contextlib import suppress
from typing import NoReturn

from billiard import active_children
from celery._state import get_current_worker_task

from ..consuming.intake import is_shutting_down
from ..pod_status import report_termination
from ..shared_with_operator import LOCKED_OUT_SECONDS

# When the present series of refusals began, and the time of the last one.
TIMES = struct.Struct('dd')
# Celery waits up to ten seconds between two attempts.
MAX_GAP_SECONDS = 15


class LockedOut:
    def __init__(self) -> None:
        self._times = mmap.mmap(-1, TIMES.size)  # The pool's processes share it.

    def record_refusal(self) -> None:
        """Only the refusal of a task counts: other threads may fail while the tasks' open connections still work."""
        if get_current_worker_task() is None:
            return
        now, (since, last) = time.monotonic(), TIMES.unpack_from(self._times)
        TIMES.pack_into(self._times, 0, now if now - last > MAX_GAP_SECONDS else since, now)

    def exit_if_due(self) -> None:
        since, last = TIMES.unpack_from(self._times)
        is_locked_out = last - since >= LOCKED_OUT_SECONDS and time.monotonic() - last <= MAX_GAP_SECONDS
        if not is_locked_out or not is_shutting_down():
            return
        exit_with_children(
            'LockedOut', 'Redis refuses the password or the certificate of this pod; its tasks will run in another pod'
        )


def exit_with_children(reason: str, sentence: str) -> NoReturn:
    report_termination(reason, sentence)
    for child in active_children():
        with suppress(ProcessLookupError):
            os.kill(child.pid, signal.SIGKILL)
    os._exit(75)
