"""Keeps the place of its key, and its uniqueness, for a task that is acknowledged before it has run.

A place counts while the books have the tag of its message (`io/brokers/keyed-queues/round-robin.lua`). Such a tag moves into a
set instead, which expires with the lease. Only messages of queues with `perKey` or `unique` get there.
"""

from __future__ import annotations

import contextlib
from typing import TYPE_CHECKING, Iterable

from .redis_errors import REDIS_ERRORS
from .shared_with_operator import LEASE_MS

if TYPE_CHECKING:
    from redis import Redis
    from redis.client import Pipeline


class EarlyAckPermits:
    def __init__(self, client: Redis, key: str) -> None:
        # The tags that belong into the set once their messages leave the books.
        self.running: set[str] = set()
        self._client = client
        self._key = key
        self._keyed: set[str] = set()
        self._is_used = False

    def record_keyed(self, tags: Iterable[str], held: set[str]) -> None:
        """These messages come from the lines of a queue. `held` has the tags of all messages that the worker holds."""
        self._keyed = {*(self._keyed & held), *tags}

    def mark_acknowledged(self, tag: str) -> None:
        """Before the acknowledgement of a task that has not ended."""
        if tag in self._keyed:
            self._is_used = True
            self.running.add(tag)

    def enter_if_running(self, pipe: Pipeline, tag: str) -> None:
        """`pipe` is the transaction that removes the tag from the books."""
        if tag in self.running:
            pipe.sadd(self._key, tag).pexpire(self._key, LEASE_MS)

    def leave(self, tag: str) -> None:
        self.running.discard(tag)
        with contextlib.suppress(*REDIS_ERRORS):
            self._client.srem(self._key, tag)

    def renew(self) -> None:
        """Also removes the tags that `leave` has missed: Redis was away, or another thread entered one just then."""
        if not self._is_used:
            return
        with self._client.pipeline(transaction=False) as pipe:
            tags = pipe.pexpire(self._key, LEASE_MS).smembers(self._key).execute()[1]
        ended = [tag for tag in tags if tag.decode() not in self.running]
        if ended:
            self._client.srem(self._key, *ended)
