"""Delays the acknowledgement of an ended task briefly, so that it shares a Redis round trip with the next fetch.

Its tag stays in `InFlightRecord.to_remove` until Redis confirms. So if all else fails, the next lease renewal removes
the entry.
"""

from __future__ import annotations

import time

from kombu.asynchronous import Hub

from ..consuming.in_flight_record import InFlightRecord

# The maximum delay. If the worker dies within it, the ended task runs again.
MAX_WAIT_SECONDS = 0.005


class WaitingAcks:
    """Serves one connection of a worker that has an event loop."""

    def __init__(self, in_flight: InFlightRecord, hub: Hub) -> None:
        self._in_flight = in_flight
        self._hub = hub
        self._tags: list[str] = []
        self._until = 0.0
        self._has_timer = False

    def add(self, tag: str) -> None:
        if not self._tags:
            self._until = time.monotonic() + MAX_WAIT_SECONDS
        self._tags.append(tag)
        if not self._has_timer:
            self._on_timer()

    def take_all(self) -> list[str]:
        tags, self._tags = self._tags, []
        return tags

    def send_alone(self) -> None:
        if self._tags:
            self._in_flight.forget(*self.take_all())

    def _on_timer(self) -> None:
        """One timer serves many acknowledgements, because each timer costs a pass of the loop."""
        seconds = self._until - time.monotonic()
        self._has_timer = bool(self._tags) and seconds > 0
        if self._has_timer:
            self._hub.call_later(seconds, self._on_timer)
        else:
            self.send_alone()
