"""Replaces Celery's QoS with a prefetch count for each queue. Quorum queues and new servers reject a global count.

Celery raises the prefetch count for each message that it holds until its eta, so that such messages do not block their
queue. But the count of a queue is fixed when the worker subscribes. So the worker subscribes again instead. The
messages that it already holds do not count toward the new subscription.
"""

from __future__ import annotations

import contextlib
from typing import Any

from kombu.common import QoS

from ..connections.redis_errors import REDIS_ERRORS
from .subscriptions import Subscriptions


class PrefetchCount(QoS):
    """Replaces Celery's own QoS. Celery's loop calls `update` whenever `prev` differs from `value`."""

    prev: int | None

    def __init__(self, own: QoS, subscriptions: Subscriptions, limit: int) -> None:
        super().__init__(own.callback, own.value)
        self.max_prefetch = getattr(own, 'max_prefetch', None)
        self._subscriptions = subscriptions
        self._max_count = limit
        # Celery before 5.7 begins with less after a lost connection, and raises it as the running tasks end.
        subscriptions.prefetch_count = own.value
        self._has_kept_more = False

    def increment_eventually(self, n: int = 1) -> Any:
        before = self.value
        if super().increment_eventually(n) > before:
            # Force an update: the value may be back to the old one by then, if another message has become due.
            self._has_kept_more, self.prev = True, None
        return self.value

    def set(self, pcount: int) -> int:
        return pcount

    def update(self) -> None:
        count = min(self.value, self._max_count)
        has_grown = count > self._subscriptions.prefetch_count
        must_resubscribe = has_grown or (self._has_kept_more and self.value > self._max_count)
        self._has_kept_more, self.prev = False, self.value
        if has_grown:
            self.callback(prefetch_count=count)
            self._subscriptions.prefetch_count = count
        if must_resubscribe and not self._subscriptions.is_stopped:
            for queue in list(self._subscriptions.consumer._active_tags):
                self._subscriptions.leave(queue)
            with contextlib.suppress(*REDIS_ERRORS):  # The intake tries again.
                self._subscriptions.listen()
