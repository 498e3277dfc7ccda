"""Decides on which Redis lists a worker blocks between two claims, and which keys it polls.

It follows the replies of the claim script, whose part `io/brokers/redis/in-flight/idle-workers.lua` chooses the
watchers and records the lists in use.
"""

from __future__ import annotations

from typing import Any, Sequence

from ..consuming.in_flight_record import InFlightRecord
from ..shared_with_operator import LIST_IN_USE_KEY, TAG_START
from .list_watch import ListWatch


class IdleWait:
    def __init__(self, watch: ListWatch, prefix: str, steps: list[str], default_step: str) -> None:
        """`steps` are the suffixes of a queue's lists. That of the app's default priority is always in use."""
        self.request_fields = {'defaultStep': default_step, 'wasIdle': False}
        self._watch = watch
        self._prefix = prefix
        self._steps = steps
        self._default_step = default_step
        self._in_use: set[str] = set()
        self._standby: str | None = None
        self._watchers_key: str | None = None
        self._last_used: dict[str, int] = {}

    def on_reply(self, facts: dict[str, Any], used: dict[str, int]) -> None:
        """`used` has the lists from which messages came, each with the number of the request."""
        self.request_fields['wasIdle'], self._standby = 'isIdle' in facts, facts.get('standby')
        self._watchers_key = facts.get('watchers')
        if 'isIdle' in facts:
            self._in_use.clear()
        self._in_use.update(facts.get('inUse', ()))
        self._last_used.update(used)

    def block(self, queues: list[str]) -> bool:
        """Returns whether a message in any list in use will wake this worker or a watcher."""
        if self._standby:
            return self._watch.watch([self._standby], pops=True)
        # Those that recently had a message come first, because the number of connections is limited.
        lists = sorted(self._lists_in_use(queues), key=lambda name: -self._last_used.get(name, -1))
        return self._watch.watch([self._prefix + name for name in lists])

    def only_list(self, queues: Sequence[str]) -> str | None:
        """The key of the list in use, if these queues have only one."""
        lists = self._lists_in_use(queues)
        return self._prefix + lists[0] if len(lists) == 1 else None

    def stop_watching(self, in_flight: InFlightRecord) -> None:
        """Wakes a successor if this worker is a watcher."""
        key = self._watchers_key
        if key and not self._standby:
            with in_flight.client.pipeline() as pipe:
                pipe.srem(key, f'{TAG_START}{in_flight.incarnation}:')
                pipe.lpush(f'{key}:standby', '1').expire(f'{key}:standby', 1).execute()

    def keys_to_poll(self, queues: list[str]) -> list[str]:
        """One of these exists if a message waits, or if another worker has found a further list in use."""
        lists = [queue + step for step in self._steps for queue in queues]
        unused = set() if self._standby else set(lists).difference(self._lists_in_use(queues))
        return [self._prefix + key for key in (*lists, *(LIST_IN_USE_KEY + name for name in unused))]

    def _lists_in_use(self, queues: Sequence[str]) -> list[str]:
        return [
            queue + step
            for step in self._steps
            for queue in queues
            if step == self._default_step or queue + step in self._in_use
        ]
