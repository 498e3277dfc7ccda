"""Counts how much of a worker's slots the calls of `BatchTask`s take, so that the intake fetches enough for a batch.

A waiting call takes its share of one batch. A running batch takes one slot. If it is full, more calls probably wait, so
the worker may fetch the next batch meanwhile. Otherwise it leaves new calls to idle workers.
"""

from __future__ import annotations

import math

from celery.worker import state
from celery.worker.request import Request


class BatchLoad:
    def __init__(self) -> None:
        # By task, the largest batch. It has only the tasks that this worker has received.
        self.sizes: dict[str, int] = {}
        # The largest batch of the latest request's task. It predicts the next messages.
        self.latest_size = 1
        # Whether the worker has received no other task.
        self.is_pure = True
        # How many reserved requests wait for a batch, or run in one.
        self.calls = 0
        self._waiting: dict[int, int] = {}
        self._running = 0
        self._full = 0

    def see(self, request: Request) -> None:
        if request.arpeggio_batch_key is None:
            self.latest_size, self.is_pure = 1, False
        else:
            self.latest_size = self.sizes[request.task.name] = request.task.batch_size

    def add(self, request: Request) -> None:
        size = request.task.batch_size
        self._waiting[size] = self._waiting.get(size, 0) + 1
        self.calls += 1

    def remove(self, requests: list[Request]) -> None:
        self._waiting[requests[0].task.batch_size] -= len(requests)
        self.calls -= len(requests)

    def start(self, requests: list[Request], step: int = 1) -> None:
        self.calls += step * len(requests)
        self._running += step
        self._full += step * (len(requests) >= requests[0].task.batch_size)

    def end(self, requests: list[Request]) -> None:
        self.start(requests, -1)

    def excess(self) -> float:
        """By how much the number of reserved requests exceeds the slots that they take."""
        return self.calls and self.calls - self._running + self._full - self.waiting_batches()

    def waiting_batches(self) -> float:
        return sum(count / size for size, count in list(self._waiting.items()))

    def messages_for(self, slots: float) -> int:
        return math.ceil(round(slots * self.latest_size, 6))

    def busy_slots(self) -> int:
        return len(state.reserved_requests) - self.calls + self._running


batch_load = BatchLoad()
