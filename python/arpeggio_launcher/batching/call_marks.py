"""Marks calls in Redis that may return to their queue, because a requeued message cannot say what has happened to it.

Without a mark, undecided calls would form the same batch again, and a due call would wait for `batch_wait` again.
"""

from __future__ import annotations

import time
from typing import Any, Callable

from celery.worker.request import Request

from ..connections.redis_errors import REDIS_ERRORS
from ..consuming.in_flight_record import InFlightRecord

# The task id and its `retries` follow.
MARK_KEY = 'arp:batched:'
ALONE, ALONE_AFTER_HOOKS, DUE = b'alone', b'begun', b'due'
SECONDS = {ALONE: 86_400, ALONE_AFTER_HOOKS: 86_400, DUE: 600}
# Celery's loop waits for each command. After one has failed, none is sent for this multiple of the time that it took.
PAUSE_FACTOR = 10


class CallMarks:
    """If Redis fails, a call only loses its mark."""

    def __init__(self, in_flight: InFlightRecord) -> None:
        self._in_flight = in_flight
        self._paused_until = 0.0

    def write(self, marks: list[tuple[Request, bytes]]) -> None:
        pipe = self._in_flight.client.pipeline(transaction=False)
        for request, mark in marks:
            pipe.set(self._key_of(request), mark, ex=SECONDS[mark])
        self._call(pipe.execute)

    def read(self, requests: list[Request]) -> list[tuple[Request, bytes]]:
        marks = requests and self._call(self._in_flight.client.mget, list(map(self._key_of, requests)))
        return [(request, mark) for request, mark in zip(requests, marks or ()) if mark]

    def delete(self, request: Request) -> None:
        self._call(self._in_flight.client.delete, self._key_of(request))

    def _call(self, command: Callable[..., Any], *args: object) -> Any:
        began = time.monotonic()
        try:
            return command(*args) if began >= self._paused_until else None
        except REDIS_ERRORS:
            self._paused_until = time.monotonic() + PAUSE_FACTOR * (time.monotonic() - began)
            return None

    def _key_of(self, request: Request) -> str:
        return f'{self._in_flight.prefix}{MARK_KEY}{request.id}.{request.request_dict.get("retries") or 0}'
