"""Packs a worker's attempt events (task started, task ended) into the batches that `record.py` writes to Redis.

Periodically a batch also has a snapshot of all running attempts. The format is that of
`core/tasks/attempts/event-batch.ts`.
"""

from __future__ import annotations

import time
from collections import Counter, deque
from typing import Any, Iterable

from .. import shared_with_operator as shared
from ..cgroup import Cgroup
from ..consuming.attempt import Attempt
from ..pod import Pod

# Urgent events can cause a batch for each task, and reading the memory must not.
MEMORY_INTERVAL_MS = shared.EVENT_BATCH_MS // 2


class Batches:
    """Not thread-safe: only the writer thread uses it."""

    def __init__(self, pod: Pod, cgroup: Cgroup | None = None) -> None:
        started_at_ms = int(time.time() * 1000)
        self._writer = {
            'worker': pod.node_name,
            'namespace': pod.namespace,
            'podUid': pod.uid,
            'startedAtMs': started_at_ms,
        }
        self._serial = 0
        self._cgroup = cgroup or Cgroup()
        self._memory_at_ms = 0
        # Another thread appends them. They wait for a batch that is written anyway.
        self.gpu_samples: deque[dict[str, Any]] = deque(maxlen=shared.GPU_SAMPLE_LIMITS['waiting'])
        self._snapshot_at_ms = started_at_ms
        self._lost_since_ms: int | None = None
        # The number of tracebacks since the last snapshot, by task and type of error.
        self._tracebacks: Counter[tuple[str, str]] = Counter()

    def make(self, changed: list[Attempt], running: Iterable[Attempt], at_ms: int) -> list[dict[str, Any]]:
        """`running` was copied at `at_ms`, before `changed` was taken. So no attempt is missing from both."""
        is_snapshot = abs(at_ms - self._snapshot_at_ms) >= shared.ROLL_CALL_MS
        if is_snapshot:
            self._tracebacks.clear()
        limit = shared.MAX_EVENTS_IN_BATCH
        batches = [self._batch_of(changed[at : at + limit], at_ms) for at in range(0, len(changed), limit)]
        snapshot = [attempt.event for attempt in running if not attempt.is_end_written] if is_snapshot else []
        if is_snapshot and (batches or snapshot or self._lost_since_ms):
            self._snapshot_at_ms = at_ms
            batches = batches or [self._batch_of([], at_ms)]
            if len(snapshot) <= shared.MAX_IN_ROLL_CALL:
                batches[-1]['running'] = snapshot
        if batches and self._lost_since_ms:
            batches[0]['lostSinceMs'], self._lost_since_ms = self._lost_since_ms, None
        if batches and abs(at_ms - self._memory_at_ms) >= MEMORY_INTERVAL_MS:
            self._memory_at_ms, memory = at_ms, self._cgroup.memory()
            if memory:
                batches[-1]['memory'] = memory
        if batches and self.gpu_samples:
            batches[-1]['gpu'] = [self.gpu_samples.popleft() for _ in range(len(self.gpu_samples))]
        return batches

    def record_loss(self, since_ms: int) -> None:
        """Makes the next batch report that events are missing since this time."""
        self._lost_since_ms = min(self._lost_since_ms or since_ms, since_ms)

    def _batch_of(self, attempts: list[Attempt], at_ms: int) -> dict[str, Any]:
        events, tracebacks = [], {}
        for attempt in attempts:
            # An attempt that ended while the last batch was made is among the changed ones again.
            if attempt.is_end_written:
                continue
            event = attempt.event
            events.append(event)
            attempt.is_end_written = event['attempt'] != 'Begun'
            if attempt.traceback and 'error' in event and self._may_add_traceback(event):
                tracebacks[str(event['id'])] = attempt.traceback
        self._serial += 1
        return {'atMs': at_ms, **self._writer, 'serial': self._serial, 'tracebacks': tracebacks, 'notes': events}

    def _may_add_traceback(self, event: dict[str, Any]) -> bool:
        kind = (event['task'], str(event['error']).partition('(')[0])
        is_full = sum(self._tracebacks.values()) >= shared.MAX_TRACEBACKS
        if is_full or self._tracebacks[kind] >= shared.MAX_TRACEBACKS_OF_KIND:
            return False
        self._tracebacks[kind] += 1
        return True
