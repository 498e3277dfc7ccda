"""Tracks which queues cannot start a task now, for example because of a pause or a concurrency limit.

`subscriptions.py` does not subscribe to such a queue, which the scripts call "shut".
"""

from __future__ import annotations

import time

from ..connections.redis_errors import REDIS_ERRORS
from ..consuming.instructions import Instructions
from .rabbit_record import RabbitRecord, Verdict


class QueueLimits:
    def __init__(self, in_flight: RabbitRecord, instructions: Instructions) -> None:
        self._in_flight = in_flight
        self._instructions = instructions
        self._shut_until: dict[str, float] = {}

    def is_unlimited(self, queue: str) -> bool:
        """A rule that begins with three zeros has no pause, limit or key, but only a weight or a throttle."""
        rule = self._instructions.queue_rules.get(queue, b'0 0 0')
        return (
            rule.startswith(b'0 0 0') and queue not in self._shut_until and not self._instructions.has_throttle(queue)
        )

    def is_keyed_queue(self, queue: str) -> bool:
        return self._instructions.has_key_rules(queue)

    def mark_shut(self, queue: str, again_ms: int) -> None:
        self._shut_until[queue] = time.monotonic() + again_ms / 1000

    def may_begin(self, queue: str) -> bool:
        """A queue may be shut before the next lease renewal brings its rules, or the cordon of this pod."""
        if queue not in self._instructions.queue_rules and queue not in self._shut_until:
            return True
        if time.monotonic() < self._shut_until.get(queue, 0):
            return False
        try:
            reply = self._in_flight.check_queue(queue)
        except REDIS_ERRORS:
            return self.is_unlimited(queue)
        if reply.verdict in (Verdict.SHUT, Verdict.PARK):
            self.mark_shut(queue, reply.again_ms)
            return False
        self._shut_until.pop(queue, None)
        return True
