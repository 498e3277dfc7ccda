"""Enforces Celery's `rate_limit` so that a task that waits for a token does not occupy a slot.

Celery holds such tasks in the worker, and counts them as prefetched. A pool's worker takes only as many messages as it
has slots, so a few waiting tasks would block it. This module holds them instead. Redis records each one as in flight,
and the worker may take one more message for each. The token buckets are still Celery's, so remote control can change
the rates.

The calls that an ejected pod skips wait in the same way, but then return to their queues.
"""

from __future__ import annotations

from collections import deque
from typing import Callable

from celery.worker import state
from celery.worker.consumer import Consumer
from celery.worker.request import Request
from celery.worker.worker import WorkController

from ..cluster_clock import cluster_clock
from ..pod import Pod
from ..shared_with_operator import HEALTH_REPORT_LIMITS
from .call_state import state_of
from .instructions import Instructions
from .running_tasks import is_batched, is_merged

# The maximum wait between checks, because remote control may have raised the rate.
RECHECK_SECONDS = 1
# Replaces a `worker_prefetch_multiplier` of 0, with which Celery holds any number of messages.
MAX_MULTIPLIER = 1000
MAX_SKIPPED = HEALTH_REPORT_LIMITS['skippedCalls']
SKIPPED_RECHECK_SECONDS = 0.1


class RateLimits:
    def __init__(
        self,
        pod: Pod,
        instructions: Instructions,
        is_shutting_down: Callable[[], bool],
        adjust_capacity: Callable[[Consumer, int], None],
        give_back: Callable[[list[Request]], list[Request]],
    ) -> None:
        self._pod = pod
        self._instructions = instructions
        self._give_back = give_back
        self._is_shutting_down = is_shutting_down
        self._adjust_capacity = adjust_capacity
        self._is_on = False
        # The maximum number of waiting tasks for which the worker takes an extra message.
        self._capacity = 0
        # The waiting requests by task name, in the order of arrival.
        self._backlogs: dict[str, deque[Request]] = {}
        self._count = 0
        self._skipped: list[Request] = []
        self._expires_in_ms: int | None = None

    def take_over(self, worker: WorkController, multiplier: int) -> None:
        """`multiplier` is the app's own. With it, Celery's worker would hold as many messages as this one may."""
        self._is_on, worker.disable_rate_limits = not worker.disable_rate_limits, True
        prefetch = self._pod.prefetch
        self._capacity = self._pod.slots * (max(multiplier or MAX_MULTIPLIER, prefetch) + 1 - prefetch)

    def may_begin(self, worker: WorkController, request: Request) -> bool:
        """Takes a token if the task needs one. A revoked or merged task will not run, so it needs none."""
        bucket = worker.consumer.task_buckets[request.task.name] if self._is_on else None
        is_skipped = self._instructions.skips(request.task.name)
        if request.expires:
            left_ms = int(request.expires.timestamp() * 1000) - cluster_clock.expiry_now_ms()
            self._expires_in_ms = min(left_ms, self._expires_in_ms or left_ms)
        if not (bucket or is_skipped) or state_of(request).has_token or request.id in state.revoked:
            return True
        if is_merged(request) or (is_batched(request) and not is_skipped):  # celery-batches ignores rate limits.
            return True
        if is_skipped or not bucket or request.task.name in self._backlogs or not bucket.can_consume(1):
            return False
        state_of(request).has_token = True
        return True

    def keep(self, worker: WorkController, request: Request) -> None:
        """Frees the slot of the request. It goes to the worker again when it has its token."""
        state.task_ready(request)
        state_of(request).has_waited_for_token = True
        if self._instructions.skips(request.task.name):
            self._skip(worker, request)
            return
        self._count += 1
        if self._count <= self._capacity:
            self._adjust_capacity(worker.consumer, 1)
        name = request.task.name
        backlog = self._backlogs.setdefault(name, deque())
        backlog.append(request)
        if len(backlog) == 1:
            self._schedule_release(worker, name, backlog)

    def waiting(self) -> list[Request]:
        return [request for backlog in [*self._backlogs.values(), self._skipped] for request in list(backlog)]

    def has_capacity(self) -> bool:
        return not self.skips_no_more() if self._skipped else self._count < self._capacity

    def skips_no_more(self) -> bool:
        return len(self._skipped) >= MAX_SKIPPED

    def take_shortest_expiry_ms(self) -> int | None:
        """The least time that a call had left until its `expires`, among those since the last health report."""
        shortest, self._expires_in_ms = self._expires_in_ms, None
        return shortest

    def beyond_capacity(self, is_meant: Callable[[Request], bool]) -> int:
        """How many of the selected waiting tasks exceed the capacity, so that the worker takes no extra message."""
        return max(0, sum(map(is_meant, self.waiting())) - self._capacity) if self._count > self._capacity else 0

    def take_all(self) -> list[Request]:
        """Removes all waiting requests when a connection ends. The next connection has a new prefetch count."""
        requests, self._backlogs, self._skipped, self._count = self.waiting(), {}, [], 0
        return requests

    def _skip(self, worker: WorkController, request: Request) -> None:
        self._skipped.append(request)
        if len(self._skipped) <= MAX_SKIPPED:
            self._adjust_capacity(worker.consumer, 1)
        if len(self._skipped) == 1:
            worker.consumer.timer.call_after(0, self._return_skipped, (worker, self._skipped))

    def _return_skipped(self, worker: WorkController, requests: list[Request]) -> None:
        if self._skipped is not requests or self._is_shutting_down():
            return
        skipped_task = self._instructions.skipped_task
        if all(request.task.name == skipped_task for request in requests):
            worker.consumer.timer.call_after(SKIPPED_RECHECK_SECONDS, self._return_skipped, (worker, requests))
            return
        self._skipped = []
        for _ in requests[:MAX_SKIPPED]:
            self._adjust_capacity(worker.consumer, -1)
        for request in self._give_back(requests):
            self._begin(worker, request)

    def _schedule_release(self, worker: WorkController, name: str, backlog: deque[Request]) -> None:
        bucket = worker.consumer.task_buckets[name]
        seconds = min(bucket.expected_time(1), RECHECK_SECONDS) if bucket else 0
        worker.consumer.timer.call_after(seconds, self._release_due, (worker, name, backlog))

    def _release_due(self, worker: WorkController, name: str, backlog: deque[Request]) -> None:
        while self._backlogs.get(name) is backlog and not self._is_shutting_down():
            bucket = worker.consumer.task_buckets[name]
            if bucket and not bucket.can_consume(1):
                self._schedule_release(worker, name, backlog)
                return
            request = backlog.popleft()
            if not backlog:
                del self._backlogs[name]
            self._release(worker, request)

    def _release(self, worker: WorkController, request: Request) -> None:
        self._count -= 1
        if self._count < self._capacity:
            self._adjust_capacity(worker.consumer, -1)
        if self._instructions.skips(request.task.name):
            self._skip(worker, request)
        else:
            self._begin(worker, request)

    def _begin(self, worker: WorkController, request: Request) -> None:
        state_of(request).has_token = True
        state.task_reserved(request)
        worker.process_task(request)
