"""Buffers attempt events (task started, task ended), and writes them in batches to the results Redis from a thread.

The operator aggregates the batches. An event that a Workflow needs and that no result conveys, such as a retry, is also
stored under a key of its step. While Redis replies "try again later", all events wait. After another error, the ends
of steps are written again; other events are dropped, and the next batch reports the gap.
"""

from __future__ import annotations

import contextlib
import json
import threading
from collections import deque
from typing import TYPE_CHECKING, Any, Iterable

from .. import shared_with_operator as shared
from ..cluster_clock import cluster_clock
from ..connections.redis_errors import REDIS_ERRORS, is_temporary_refusal
from ..consuming.attempt import CONTINUING_STATES, Attempt
from ..pod import Pod
from ..pod_status import log
from ..step_ids import marker_id_of, record_id_of
from .batches import Batches
from .open_parts import OpenParts

if TYPE_CHECKING:
    from redis import Redis


class Record:
    """The pool's threads add attempts without a lock, since they use only operations that are atomic in Python."""

    def __init__(self, client: Redis, results_prefix: str, pod: Pod) -> None:
        self._client = client
        self._batches = Batches(pod)
        self.gpu_samples = self._batches.gpu_samples
        self._write_events = client.register_script(shared.WRITE_EVENTS_LUA)
        self.open_parts = OpenParts(client, results_prefix)
        self._keys = [results_prefix + shared.RECORD_KEY, results_prefix + shared.RECORD_BYTES_KEY]
        self._start_of_results = start_of_results(results_prefix)
        self._running: set[Attempt] = set()
        self._changed: deque[Attempt] = deque(maxlen=shared.MAX_WAITING_EVENTS)
        self._for_steps: deque[Attempt] = deque(maxlen=shared.MAX_WAITING_EVENTS)
        # The keys and arguments of the calls that Redis has refused. No batch is made until it has accepted them.
        self._refused: deque[tuple[list[str], list[str]]] = deque()
        self._is_urgent = threading.Event()
        self._writing = threading.Lock()
        self._has_warned = False

    def began(self, attempt: Attempt) -> None:
        self._running.add(attempt)
        self._changed.append(attempt)
        if attempt.replaced_step:  # A cancelled run waits only for the parts that are reported as running.
            attempt.reported_at = 0

    def report_running(self, attempt: Attempt) -> None:
        attempt.reported_at = 0  # So it is due.
        self.write()

    def mark_early_ack(self, attempt: Attempt) -> None:
        """Stores the marker of `core/runs/workflow/state/runs-once.ts` now. Unlike `Begun`, it outlasts a worker."""
        attempt.is_marked_early = True
        try:
            self._client.set(self._marker_key(attempt), shared.EARLY_ACK_MARKER, px=shared.EVENT_TTL_MS['Replaced'])
        except REDIS_ERRORS as error:
            log(f'{attempt.event["id"]} may run again if this worker dies, because Redis could not be told: {error}')

    def _marker_key(self, attempt: Attempt) -> str:
        return self._start_of_results + marker_id_of(str(attempt.replaced_step or attempt.step))

    def ended(self, attempt: Attempt, state: str, **details: object) -> None:
        if attempt.is_marked_early and not attempt.replaced_step and state not in CONTINUING_STATES:
            with contextlib.suppress(*REDIS_ERRORS):
                self._client.delete(self._marker_key(attempt))
        attempt.event = {**attempt.event, 'attempt': state, 'endedAtMs': cluster_clock.now_ms(), **details}
        # In this order, a concurrent snapshot finds the attempt in at least one of the two collections.
        self._changed.append(attempt)
        self._running.discard(attempt)
        if attempt.step_to_report():
            self._for_steps.append(attempt)
            self._is_urgent.set()

    def write_for_ever(self) -> None:
        while True:
            self._is_urgent.wait(shared.EVENT_BATCH_MS / 1000)
            self._is_urgent.clear()
            self.write()

    def write(self) -> None:
        with self._writing:
            if not self._repeat_refused():
                return
            at_ms, running = cluster_clock.now_ms(), self._running.copy()
            if len(self._changed) == shared.MAX_WAITING_EVENTS:  # The deque has dropped the oldest.
                self._batches.record_loss(self._changed[0].event['beganAtMs'])
            ended, changed = _take_all(self._for_steps), _take_all(self._changed)
            batches = self._batches.make(changed, running, at_ms)
            try:
                due = list(self._due_now())
                self._send([*due, *ended], batches)
                # Ends come first, because a retry that has begun has the same id.
                parts = [*(each for each in changed if each.event['attempt'] != 'Begun'), *due]
                self.open_parts.write((each.replaced_step, each.event) for each in parts if each.replaced_step)
            except REDIS_ERRORS as error:
                # The operator needs the ends of its steps, so retry those. The other events are lost.
                self._for_steps.extend(ended)
                if batches:
                    self._batches.record_loss(batches[0].get('lostSinceMs', at_ms - shared.EVENT_BATCH_MS))
                if not self._has_warned:
                    log(
                        'attempt events could not be written to Redis; '
                        f'some task attempts will be missing from the history: {error}'
                    )
                self._has_warned = True

    def _due_now(self) -> Iterable[Attempt]:
        now = cluster_clock.now_ms() / 1000
        for attempt in self._running.copy():
            if (attempt.step or attempt.replaced_step) and attempt.is_due(now):
                attempt.reported_at = now
                yield attempt

    def _send(self, for_steps: list[Attempt], batches: list[dict[str, Any]]) -> None:
        limit = shared.MAX_EVENTS_IN_BATCH
        for at in range(0, max(len(for_steps), len(batches) * limit), limit):
            batch = batches[at // limit] if at < len(batches) * limit else None
            keys, args = list(self._keys), [_text_of(batch) if batch else '']
            for attempt in for_steps[at : at + limit]:
                step_id, event = attempt.step_to_report(), attempt.event
                if step_id:
                    keys.append(self._start_of_results + record_id_of(step_id))
                    args += [_text_of(event), str(attempt.order()), str(shared.EVENT_TTL_MS[event['attempt']])]
            if batch or len(args) > 1:
                self._call_or_keep(keys, args)

    def _call_or_keep(self, keys: list[str], args: list[str]) -> None:
        try:
            if not self._refused:
                self._write_events(keys=keys, args=args)
                return
        except REDIS_ERRORS as error:
            if not is_temporary_refusal(error):
                raise
        self._refused.append((keys, args))

    def _repeat_refused(self) -> bool:
        with contextlib.suppress(*REDIS_ERRORS):
            while self._refused:
                self._write_events(*self._refused[0])
                self._refused.popleft()
        return not self._refused


def _take_all(waiting: deque[Attempt]) -> list[Attempt]:
    """Empties the deque and deduplicates it, so an attempt that began and ended since the last batch is one event."""
    return list(dict.fromkeys(waiting.popleft() for _ in range(len(waiting))))


def _text_of(value: object) -> str:
    return json.dumps(value, separators=(',', ':'), default=str)


def start_of_results(results_prefix: str) -> str:
    """The prefix of every result key."""
    joint = '' if results_prefix[-1:] in ':_-.' else '_'  # As Celery joins it.
    return results_prefix + joint + shared.RESULT_KEY
