"""Counts how much of a worker's slots the calls of `BatchTask`s take, so that the intake fetches enough for a batch.

A waiting call takes its share of one batch. A running batch takes one slot. If it is full and batches are quick, the
worker may fetch the next batch meanwhile. Otherwise it leaves new calls to idle workers.
"""

from __future__ import annotations

import math
import threading
from collections import Counter

from celery import Task
from celery.worker import state
from celery.worker.request import Request

from ..pod_status import log
from .call_state import state_of

# A worker keeps only the calls that it expects to start within this time.
SOON_SECONDS = 1


class BatchLoad:
    def __init__(self) -> None:
        # By task, the largest batch. It has only the tasks that this worker has received.
        self.sizes: dict[str, int] = {}
        # The tasks whose largest batch is smaller than their `batch_size`, because a batch has timed out.
        self.reduced: dict[str, int] = {}
        # The largest batch of the latest request's task. It predicts the next messages.
        self.latest_size = 1
        # Whether the worker has received no other task.
        self.is_pure = True
        # Whether the latest batch has ended within `SOON_SECONDS`.
        self.is_quick = True
        # How many reserved requests wait for a batch, or run in one.
        self.calls = 0
        self._waiting: Counter[str] = Counter()
        # By running batch, whether it is full, and the ids of the requests that are still in it.
        self._running: dict[object, tuple[bool, set[int]]] = {}
        # A pool of threads ends a batch outside Celery's loop.
        self._lock = threading.RLock()

    def size_of(self, task: Task) -> int:
        return int(self.reduced.get(task.name) or task.batch_size)

    def resize(self, task: Task, size: int) -> None:
        if size < self.size_of(task):
            log(f'batches of {task.name} have at most {size} calls for now, because a larger one has timed out')
        self.sizes[task.name] = min(size, task.batch_size)
        if size < task.batch_size:
            self.reduced[task.name] = size
        else:
            self.reduced.pop(task.name, None)

    def see(self, request: Request) -> None:
        if state_of(request).batch_key is None:
            self.latest_size, self.is_pure = 1, False
        else:
            self.latest_size = self.sizes[request.task.name] = self.size_of(request.task)

    def add(self, request: Request) -> None:
        with self._lock:
            self._waiting[request.task.name] += 1
            self.calls += 1

    def remove(self, requests: list[Request]) -> None:
        with self._lock:
            self._waiting[requests[0].task.name] -= len(requests)
            self.calls -= len(requests)

    def start(self, batch: object, requests: list[Request]) -> None:
        with self._lock:
            self._running[batch] = len(requests) >= self.size_of(requests[0].task), set(map(id, requests))
            self.calls += len(requests)

    def leave(self, batch: object, request: Request) -> None:
        with self._lock:
            ids = self._running[batch][1] if batch in self._running else set()
            self.calls -= id(request) in ids
            ids.discard(id(request))

    def end(self, batch: object) -> None:
        with self._lock:
            self.calls -= len(self._running.pop(batch, (False, ()))[1])

    def excess(self) -> float:
        """By how much the number of reserved requests exceeds the slots that they take."""
        if not self.calls:
            return 0
        taken = sum(not (is_full and self.is_quick) for is_full, _ in list(self._running.values()))
        return self.calls - taken - self.waiting_batches()

    def waiting_batches(self) -> float:
        return sum(count / self.sizes[name] for name, count in list(self._waiting.items()))

    def messages_for(self, slots: float) -> int:
        return math.ceil(round(slots * self.latest_size, 6))

    def busy_slots(self) -> int:
        return len(state.reserved_requests) - self.calls + len(self._running)


batch_load = BatchLoad()
