"""Holds the messages of a throttled queue while its next start is less than a second away.

Requeuing them, as under other limits, would have RabbitMQ deliver a whole prefetch count for each start.
"""

from __future__ import annotations

import time
from typing import Any, Callable

from celery.worker.request import Request

# `queue-rules.lua` asks for this wait if the next start is further away, and for a paused queue.
PAUSED_MS = 1000
# Nobody else sees a held message, so it returns to RabbitMQ after this time.
MAX_HOLD_SECONDS = 10


class PacedMessages:
    """Serves one connection. `take` tries to start a request again."""

    def __init__(self, timer: Any, take: Callable[[Request, float], None]) -> None:
        self._timer = timer
        self._take = take
        self._held: dict[str, list[tuple[Request, float]]] = {}

    def join(self, request: Request, queue: str, since: float) -> bool:
        """Adds the request behind those that already wait for the queue's next start. False if none does."""
        may_wait = queue in self._held and time.monotonic() - since < MAX_HOLD_SECONDS
        if may_wait:
            self._held[queue].append((request, since))
        return may_wait

    def hold(self, request: Request, queue: str, since: float, again_ms: int) -> bool:
        """False if the request must return to RabbitMQ instead."""
        if again_ms >= PAUSED_MS:
            return False
        if queue not in self._held:
            self._held[queue] = []
            self._timer.call_after(again_ms / 1000, self._retry, (queue,))
        return self.join(request, queue, since)

    def _retry(self, queue: str) -> None:
        for request, since in self._held.pop(queue):
            self._take(request, since)
