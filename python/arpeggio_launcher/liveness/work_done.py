"""Counts a worker's finished tasks and their running time, which `lease.py` reports.

The operator computes from these totals how fast a queue is processed, and how many pods a pool needs.
"""

from __future__ import annotations

import time

from celery.worker import state
from celery.worker.request import Request

from ..consuming.call_state import state_of
from ..consuming.running_tasks import is_merged, running_requests


class WorkDone:
    def __init__(self) -> None:
        self._ended = 0
        self._seconds = 0.0
        # The rest of their batch's time, for the calls of a `BatchTask`: `sharedMs` in
        # `core/pools/scaling/task-time.ts`.
        self._shared_seconds = 0.0

    def count_end(self, request: Request) -> None:
        if request in state.active_requests and not is_merged(request):
            self._ended += 1
            seconds = _seconds_of(request)
            self._seconds += seconds
            if _may_share_slot(request):
                self._shared_seconds += seconds * (state_of(request).batch_size - 1)

    def totals(self) -> dict[str, int]:
        active = [each for each in list(state.active_requests) if not is_merged(each)]
        seconds = self._seconds + sum(map(_seconds_of, active))
        running = sum(not (is_merged(each) or _follows_in_batch(each)) for each in running_requests())
        shared = {'sharedMs': round(self._shared_seconds * 1000)} if self._shared_seconds else {}
        return {'ended': self._ended, 'workedMs': round(seconds * 1000), 'running': running, **shared}


def _may_share_slot(request: Request) -> bool:
    return state_of(request).batch_key is not None


def _follows_in_batch(request: Request) -> bool:
    return _may_share_slot(request) and state_of(request).batch_index > 0


def _seconds_of(request: Request) -> float:
    """A task that never began has no start. The calls of a batch share its time."""
    seconds = max(0.0, time.time() - float(request.time_start)) if request.time_start else 0.0
    return seconds / state_of(request).batch_size
