"""The operator's instructions to this worker: whether it must take no more tasks (is cordoned), the rules of its
queues, and pending cancellations.

`liveness/lease.py` refreshes them from Redis with each lease renewal, and the intake reads them.
"""

from __future__ import annotations

import sys
import time
from typing import Any


class Instructions:
    def __init__(self) -> None:
        # By queue, its pause, limits and weight (`encodeTrafficRules` in `core/queues/traffic/traffic-rules.ts`).
        self.queue_rules: dict[str, bytes] = {}
        # Whether messages of cancelled tasks may still wait in a queue.
        self.has_withdrawn = False
        self._cordoned_until = 0.0
        # `liveness/ejection.py` sets these from another thread, so each property below reads the verdict only once.
        self.health_verdict = 'Serve'
        # A pod that returns from an ejection opens its slots one by one.
        self.max_slots = sys.maxsize
        # `gpus/watch.py` sets it for good, if the check is required. It has the effects of an ejection.
        self.has_lost_gpu = False
        # `sidecars/watch.py` sets it while a server of the pod is not ready, with the same effects.
        self.down_server: dict[str, Any] | None = None

    @property
    def is_ejected(self) -> bool:
        """Whether the verdict forbids all tasks."""
        return self.has_lost_gpu or bool(self.down_server) or self.health_verdict in ('Wait', 'Restart')

    @property
    def skipped_task(self) -> str | None:
        return self.health_verdict.partition(':')[2] or None

    def skips(self, task: str) -> bool:
        """`Wait` and `Restart` skip every task: the worker may have claimed a message before the pod was cordoned."""
        is_unfit = self.has_lost_gpu or bool(self.down_server)
        return is_unfit or self.health_verdict in ('Wait', 'Restart', f'Skip:{task}')

    def update(self, cordon_ms: int, has_withdrawn: bool, queue_rules: dict[bytes, bytes]) -> None:
        self.take_rules(queue_rules)
        self.has_withdrawn = has_withdrawn
        self._cordoned_until = time.monotonic() + max(0, cordon_ms) / 1000

    def take_rules(self, queue_rules: dict[bytes, bytes]) -> None:
        self.queue_rules = {queue.decode(): rule for queue, rule in queue_rules.items()}

    def is_cordoned(self) -> bool:
        """A cordoned pod is ejected or about to be removed, and takes no messages."""
        return self.is_ejected or time.monotonic() < self._cordoned_until

    def has_key_rules(self, queue: str) -> bool:
        """Whether the queue has `perKey` or `unique`. Only those rules contain a JSON object."""
        return b'{' in self.queue_rules.get(queue, b'')

    def has_throttle(self, queue: str) -> bool:
        return self.queue_rules.get(queue, b'').split()[4:5] == [b'2']

    def weight_of(self, queue: str) -> int:
        fields = self.queue_rules.get(queue, b'').split()
        return int(fields[3]) if len(fields) > 3 else 1
