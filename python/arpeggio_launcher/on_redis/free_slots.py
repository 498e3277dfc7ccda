"""Wakes the worker when a slot is free.

Nothing else does in some pools: if they prefetch no messages, they pause for a second or more after each task. With
this, a worker need not hold messages that another one could run.
"""

from __future__ import annotations

import time
from typing import Any, Callable

from kombu.asynchronous import Hub, get_event_loop
from kombu.transport.redis import MultiChannelPoller, Transport

from .intake import RedisIntake


class FreeSlots:
    def __init__(self, intake: RedisIntake) -> None:
        self._intake = intake
        self._loop: Hub = None

    def read_and_look(self, on_readable: Callable[..., Any], poller: MultiChannelPoller, fileno: int) -> Any:
        """For pools with an event loop."""
        try:
            return on_readable(poller, fileno)
        finally:
            if self._event_loop() and not getattr(poller, 'arpeggio_looks', False):
                self._look_again(poller)

    def drain_briefly(
        self, drain_events: Callable[..., Any], transport: Transport, connection: object, timeout: float | None = None
    ) -> Any:
        """For pools without an event loop."""
        seconds = self._seconds_until_look(transport.cycle) if timeout else None
        return drain_events(transport, connection, timeout=min(seconds, timeout) if seconds and timeout else timeout)

    def _event_loop(self) -> Hub:
        """When a connection breaks, Celery goes on with the same loop, but get_event_loop no longer knows it."""
        self._loop = get_event_loop() or self._loop
        return self._loop

    def _seconds_until_look(self, poller: MultiChannelPoller) -> float | None:
        """A tenth of the time for which all slots have been taken. None if the worker asks for messages."""
        if not any(map(self._intake.asks_for_nothing, list(poller._channels))):
            poller.arpeggio_full_since = None
            return None
        now = time.monotonic()
        since: float = getattr(poller, 'arpeggio_full_since', None) or now
        poller.arpeggio_full_since = since
        return min(1, max(0.005, (now - since) / 10))

    def _look_again(self, poller: MultiChannelPoller) -> None:
        seconds = self._seconds_until_look(poller)
        poller.arpeggio_looks = seconds is not None
        if poller.arpeggio_looks:
            self._event_loop().call_later(seconds, self._look_again, poller)
        else:
            # kombu asks for messages at the start of the loop's next turn.
            self._event_loop().call_later(0.001, lambda: None)
