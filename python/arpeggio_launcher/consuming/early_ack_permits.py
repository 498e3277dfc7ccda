"""Keeps counting a task as running, for `perKey` limits and for `unique`, after its message was acknowledged early.

Those options count a task as running while its delivery tag is in the worker's Redis hash of unacknowledged messages
(`io/brokers/keyed-queues/round-robin.lua`). Acknowledging the message before the task has run removes the tag from that
hash. So this module moves the tag into a separate Redis set, which also counts. The set expires with the worker's
lease.
"""

from __future__ import annotations

import contextlib
from typing import TYPE_CHECKING, Iterable

from ..connections.redis_errors import REDIS_ERRORS
from ..shared_with_operator import LEASE_MS

if TYPE_CHECKING:
    from redis import Redis
    from redis.client import Pipeline


class EarlyAckPermits:
    def __init__(self, client: Redis, key: str) -> None:
        # The tags that move into the set when their messages leave the in-flight record.
        self.running: set[str] = set()
        self._client = client
        self._key = key
        self._keyed: set[str] = set()
        self._is_used = False

    def record_keyed(self, tags: Iterable[str], held: set[str]) -> None:
        """Remembers messages from per-key queues. `held` has the tags of all messages that the worker holds."""
        self._keyed = {*(self._keyed & held), *tags}

    def mark_acknowledged(self, tag: str) -> None:
        """Call this before acknowledging a task that has not ended."""
        if tag in self._keyed:
            self._is_used = True
            self.running.add(tag)

    def enter_if_running(self, pipe: Pipeline, tag: str) -> None:
        """`pipe` is the transaction that removes the tag from the in-flight record."""
        if tag in self.running:
            pipe.sadd(self._key, tag).pexpire(self._key, LEASE_MS)

    def leave(self, tag: str) -> None:
        self.running.discard(tag)
        with contextlib.suppress(*REDIS_ERRORS):
            self._client.srem(self._key, tag)

    def renew(self) -> None:
        """Renews the set, and removes tags that `leave` missed because of a Redis error or a concurrent add."""
        if not self._is_used:
            return
        with self._client.pipeline(transaction=False) as pipe:
            tags = pipe.pexpire(self._key, LEASE_MS).smembers(self._key).execute()[1]
        ended = [tag for tag in tags if tag.decode() not in self.running]
        if ended:
            self._client.srem(self._key, *ended)
