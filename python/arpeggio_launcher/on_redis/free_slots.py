"""Wakes kombu's loop when a slot becomes free, or when the next fetch from Redis is due.

Without this, some pools pause for a second or more after each task unless they prefetch. With it, a worker need not
hold messages that another one could run.
"""

from __future__ import annotations

import math
import time
from typing import Any, Callable

from kombu.transport.redis import MultiChannelPoller, Transport

from .fetcher import Fetcher
from .intake import RedisIntake

# kombu fetches messages at the start of the loop's next pass.
NEXT_PASS_SECONDS = 0.001


class FreeSlots:
    def __init__(self, intake: RedisIntake) -> None:
        self._intake = intake
        self._full_since: float | None = None
        # The active timer: the fetcher for which it was set, and when it fires.
        self._timer: tuple[Fetcher | None, float] = (None, math.inf)

    def read_and_set_timer(self, on_readable: Callable[..., Any], poller: MultiChannelPoller, fileno: int) -> Any:
        """For pools with an event loop."""
        try:
            return on_readable(poller, fileno)
        finally:
            fetcher = self._intake.fetcher_of(poller)
            if fetcher and fetcher.hub:
                self._set_timer(fetcher)

    def drain_briefly(
        self, drain_events: Callable[..., Any], transport: Transport, connection: object, timeout: float | None = None
    ) -> Any:
        """For pools without an event loop."""
        fetcher = self._intake.fetcher_of(transport.cycle)
        seconds = self._seconds_until_poll(fetcher) if fetcher and timeout else None
        return drain_events(transport, connection, timeout=min(seconds, timeout) if seconds and timeout else timeout)

    def _seconds_until_poll(self, fetcher: Fetcher) -> float | None:
        """None if a reply from Redis will wake the worker. While all slots are busy, a tenth of the time since then."""
        if fetcher.request or fetcher.channel._in_poll or not fetcher.channel.active_queues:
            self._full_since = None
            return None
        now = time.monotonic()
        if not self._intake.is_closed() and fetcher.channel.qos.can_consume():
            self._full_since = None
            seconds = max(NEXT_PASS_SECONDS, fetcher.due_at - now)
            awaits_end = fetcher.waits_for_capacity and not fetcher.is_prefork
            return min(seconds, _tenth_of(now - fetcher.last_taken_at)) if awaits_end else seconds
        self._full_since = self._full_since or now
        return _tenth_of(now - self._full_since)

    def _set_timer(self, fetcher: Fetcher) -> None:
        seconds = self._seconds_until_poll(fetcher)
        if seconds is None:
            return
        ends_at = time.monotonic() + seconds
        if self._timer[0] is not fetcher or ends_at < self._timer[1]:
            self._timer = (fetcher, ends_at)
            fetcher.hub.call_later(seconds, self._on_timer, fetcher, ends_at)

    def _on_timer(self, fetcher: Fetcher, ends_at: float) -> None:
        if self._timer == (fetcher, ends_at):
            self._timer = (None, math.inf)
            if fetcher is self._intake.fetcher:
                self._set_timer(fetcher)


def _tenth_of(seconds: float) -> float:
    return min(1, max(0.005, seconds / 10))
