"""Keeps counting a task as running, for `maxInFlight`, `perKey` and `unique`, after its message was acknowledged early.

Those options count a task as running while its delivery tag is in the worker's Redis hash of unacknowledged messages
(`queue-rules.lua` and `keyed-queues/round-robin.lua` in `io/brokers/`). Acknowledging the message before the task has
run removes the tag from that hash. So this module moves the tag into a separate Redis set, which also counts. The set
expires with the worker's lease.
"""

from __future__ import annotations

import contextlib
from typing import Iterable, Mapping

from redis import Redis
from redis.client import Pipeline

from ..connections.redis_errors import REDIS_ERRORS
from ..shared_with_operator import LEASE_MS


class EarlyAckPermits:
    def __init__(self, client: Redis, key: str) -> None:
        # The tags that move into the set when their messages leave the in-flight record.
        self.running: set[str] = set()
        self._client = client
        self._key = key
        self._keyed: set[str] = set()
        # The queues that have `maxInFlight`.
        self._limited: set[str] = set()
        self._is_used = False

    def record_keyed(self, tags: Iterable[str], held: set[str]) -> None:
        """Remembers messages from per-key queues. `held` has the tags of all messages that the worker holds."""
        self._keyed = {*(self._keyed & held), *tags}

    def mark_acknowledged(self, tag: str, queue: str) -> None:
        """Call this before acknowledging a task that has not ended."""
        if tag not in self._keyed and queue not in self._limited:
            return
        self._is_used = True
        self.running.add(tag)
        # On RabbitMQ, such a message leaves the in-flight record without `enter_if_running`.
        if tag not in self._keyed:
            with contextlib.suppress(*REDIS_ERRORS), self._client.pipeline() as pipe:
                self.enter_if_running(pipe, tag)
                pipe.execute()

    def enter_if_running(self, pipe: Pipeline, tag: str) -> None:
        """`pipe` is the transaction that removes the tag from the in-flight record."""
        if tag in self.running:
            pipe.sadd(self._key, tag).pexpire(self._key, LEASE_MS)

    def leave(self, tag: str) -> None:
        self.running.discard(tag)
        with contextlib.suppress(*REDIS_ERRORS):
            self._client.srem(self._key, tag)

    def renew(self, queue_rules: Mapping[str, bytes]) -> None:
        """Renews the set, and removes tags that `leave` missed because of a Redis error or a concurrent add."""
        # The second number of a rule is `maxInFlight` (`encodeTrafficRules`).
        self._limited = {queue for queue, rule in queue_rules.items() if rule.split()[1:2] != [b'0']}
        if not self._is_used:
            return
        with self._client.pipeline(transaction=False) as pipe:
            tags = pipe.pexpire(self._key, LEASE_MS).smembers(self._key).execute()[1]
        ended = [tag for tag in tags if tag.decode() not in self.running]
        if ended:
            self._client.srem(self._key, *ended)
