"""Kills a worker with its children.

A draining worker is killed if it can no longer store its outcomes, or Celery would retry until the grace period ends.
"""

from __future__ import annotations

import contextlib
import http.client
import mmap
import os
import signal
import struct
import time
from typing import NoReturn

from billiard import active_children
from celery._state import get_current_worker_task

from .. import shared_with_operator as shared
from ..consuming.intake import is_shutting_down
from ..pod import Pod
from ..pod_status import is_stopping, report_termination
from ..stop_notice import StopNotice

# When the present series of refusals began, and the time of the last one.
TIMES = struct.Struct('dd')
# Celery waits up to ten seconds between two attempts.
MAX_GAP_SECONDS = 15


class LockedOut:
    """For a password or CA that Redis no longer accepts: the kubelet does not update a terminating pod's Secret."""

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
        is_locked_out = last - since >= shared.LOCKED_OUT_SECONDS and time.monotonic() - last <= MAX_GAP_SECONDS
        if not is_locked_out or not is_shutting_down():
            return
        exit_with_children(
            'LockedOut', 'Redis refuses the password or the certificate of this pod; its tasks will run in another pod'
        )


def exit_with_namespace(pod: Pod, notice: StopNotice) -> None:
    """Redis may have gone with a deleted namespace. That looks like an outage, so the worker asks the operator.

    Runs in a thread of its own, because the others may wait for Redis. `worker-image/deleted-namespace.ts` is alike.
    """
    while not ((notice.is_stopping() or is_stopping()) and _is_deleted(pod)):
        time.sleep(shared.DELETED_NAMESPACE_SECONDS)
    exit_with_children('NamespaceDeleted', 'the namespace of this pod is being deleted, so its tasks are not finished')


def _is_deleted(pod: Pod) -> bool:
    """Unlike `urllib`, this uses no proxy of the app."""
    operator = http.client.HTTPConnection(pod.operator_address, timeout=shared.DELETED_NAMESPACE_SECONDS)
    with contextlib.suppress(OSError, http.client.HTTPException), contextlib.closing(operator):
        operator.request('GET', shared.DELETED_NAMESPACE_PATH + pod.uid)
        return operator.getresponse().read() == shared.DELETED_NAMESPACE_ANSWER.encode()
    return False


def exit_with_children(reason: str, sentence: str) -> NoReturn:
    report_termination(reason, sentence)
    for child in active_children():
        with contextlib.suppress(ProcessLookupError):
            os.kill(child.pid, signal.SIGKILL)
    os._exit(75)
