"""Counts a worker's finished tasks and their running time, which `lease.py` reports.

The operator computes from these totals how fast a queue is processed, and how many pods a pool needs.
"""

from __future__ import annotations

import time

from celery.worker import state
from celery.worker.request import Request

from ..consuming.call_state import state_of
from ..consuming.running_tasks import is_merged, running_requests, snapshot_of


class WorkDone:
    def __init__(self) -> None:
        self._ended = 0
        self._seconds = 0.0
        # The rest of their batch's time, for the calls of a `BatchTask`: `sharedMs` in
        # `core/pools/scaling/task-time.ts`.
        self._shared_seconds = 0.0

    def count_end(self, request: Request) -> None:
        if request in state.active_requests and not is_merged(request):
            call = state_of(request)
            seconds = _seconds_since_start(request) / call.batch_size
            self._ended += 1
            self._seconds += seconds
            if call.batch_key is not None:
                self._shared_seconds += seconds * (call.batch_size - 1)

    def totals(self) -> dict[str, int]:
        """The calls of a batch share its time, and those of a `BatchTask` its slot."""
        calls = [(each, state_of(each)) for each in running_requests() if not is_merged(each)]
        active = set(snapshot_of(state.active_requests))
        seconds = self._seconds + sum(_seconds_since_start(x) / call.batch_size for x, call in calls if x in active)
        running = sum(call.batch_key is None or not call.batch_index for _, call in calls)
        shared = {'sharedMs': round(self._shared_seconds * 1000)} if self._shared_seconds else {}
        return {'ended': self._ended, 'workedMs': round(seconds * 1000), 'running': running, **shared}


def _seconds_since_start(request: Request) -> float:
    """A task that never began has no start."""
    return max(0.0, time.time() - float(request.time_start)) if request.time_start else 0.0
