"""Marks calls in Redis that may return to their queue, because a requeued message cannot say what has happened to it.

Without a mark, undecided calls would form the same batch again, and a due call would wait for `batch_wait` again.
"""

from __future__ import annotations

import contextlib

from celery.worker.request import Request

from ..connections.redis_errors import REDIS_ERRORS
from ..consuming.in_flight_record import InFlightRecord

# The task id and its `retries` follow.
MARK_KEY = 'arp:batched:'
ALONE, ALONE_AFTER_HOOKS, DUE = b'alone', b'begun', b'due'
SECONDS = {ALONE: 86_400, ALONE_AFTER_HOOKS: 86_400, DUE: 600}


class CallMarks:
    """If Redis fails, a call only loses its mark."""

    def __init__(self, in_flight: InFlightRecord) -> None:
        self._in_flight = in_flight

    def write(self, marks: list[tuple[Request, bytes]]) -> None:
        with contextlib.suppress(*REDIS_ERRORS), self._in_flight.client.pipeline(transaction=False) as pipe:
            for request, mark in marks:
                pipe.set(self._key_of(request), mark, ex=SECONDS[mark])
            pipe.execute()

    def read(self, requests: list[Request]) -> list[tuple[Request, bytes]]:
        with contextlib.suppress(*REDIS_ERRORS):
            marks = self._in_flight.client.mget(list(map(self._key_of, requests))) if requests else ()
            return [(request, mark) for request, mark in zip(requests, marks) if mark]
        return []

    def delete(self, request: Request) -> None:
        with contextlib.suppress(*REDIS_ERRORS):
            self._in_flight.client.delete(self._key_of(request))

    def _key_of(self, request: Request) -> str:
        return f'{self._in_flight.prefix}{MARK_KEY}{request.id}.{request.request_dict.get("retries") or 0}'
