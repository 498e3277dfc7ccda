"""The client of the schedule in Redis, where messages wait for their eta or countdown.

It stores and revokes messages, and a thread of each worker moves those that are due back into their queues.
"""

from __future__ import annotations

import contextlib
import json
import math
import threading
import time
from typing import Any, Callable, NamedTuple, Sequence

from ..connections.redis_errors import REDIS_ERRORS
from ..consuming.in_flight_record import InFlightRecord
from ..consuming.intake import is_shutting_down
from ..pod_status import log
from ..shared_with_operator import SCHEDULE_LUA, SCHEDULE_QUEUES_KEY

# How often to poll for messages that other workers have stored. A worker knows the due times of its own.
POLL_SECONDS = 1
CLOSE_WITHIN_SECONDS = 5
# Ids are revoked in batches, because a script blocks all other clients of Redis.
REVOKE_BATCH_SIZE = 500


class Entry(NamedTuple):
    """A message, with the arguments of the operation `store`."""

    queue: str
    # The key of its list. Empty with RabbitMQ.
    list_key: str
    task_id: str
    copy: str
    # Empty if the message is not in the in-flight record.
    tag: str
    text: str


# Sends (queue, text) to RabbitMQ. Says of each message whether it arrived, or None if that is unknown.
SendDue = Callable[[Sequence['tuple[str, bytes]']], Sequence['bool | None']]


class Schedule:
    def __init__(self, in_flight: InFlightRecord, queues: list[str]) -> None:
        # Counts calls of `store`, so that `liveness/stall_watch.py` sees the progress of a worker that only schedules.
        self.offered = 0
        self._in_flight = in_flight
        self._queues = queues
        self._script = in_flight.client.register_script(SCHEDULE_LUA)
        self._key = in_flight.prefix + SCHEDULE_QUEUES_KEY
        # When a message is known to be due.
        self._poll_at = 0.0
        # When this thread or the fetcher last looked at the schedule, and whether no queue had a message there.
        self._checked_at = 0.0
        self._is_empty = False
        self._changed = threading.Condition()
        self._releasing = threading.Lock()

    def store(self, entry: Entry, delay_seconds: float) -> str:
        """Returns `Stored`, `Revoked`, `Off` or `Hold` (`StoreVerdict` in `io/brokers/schedule.ts`)."""
        in_flight = self._in_flight
        self.offered += 1
        *fields, text = entry
        (verdict,) = self._call(
            'store', in_flight.messages_key, in_flight.index_key, *fields, 0, delay_seconds * 1000, text
        )
        self._poll_within(delay_seconds)
        return str(verdict.decode())

    def note_held(self, queue: str, task_id: str, delay_seconds: float, is_republished: bool) -> None:
        """See `operations.noteHeld` in `schedule.lua`."""
        self._call('noteHeld', queue, task_id, delay_seconds * 1000, int(is_republished))

    def revoke(self, ids: Sequence[str]) -> None:
        for at in range(0, len(ids), REVOKE_BATCH_SIZE):
            self._call('revoke', *ids[at : at + REVOKE_BATCH_SIZE])
        self._poll_within(0)

    def revoke_stamps(self, stamps: object) -> None:
        """`stamps` is the argument of `revoke_by_stamped_headers`."""
        self._call('revokeStamps', json.dumps(stamps, default=str))

    def store_termination(self, arguments: dict[str, Any]) -> None:
        self._call('storeTermination', json.dumps(arguments, default=str, separators=(',', ':')))

    def terminations_since(self, since_ms: int) -> tuple[int, list[tuple[dict[str, Any], float]]]:
        """Returns the time of Redis, and the arguments and the time of each request."""
        now_ms, found = self._call('terminations', since_ms)
        return now_ms, list(zip(map(json.loads, found[::2]), map(float, found[1::2])))

    def texts_for(self, node_name: str) -> list[bytes]:
        """Returns the first messages of each queue, unless another worker is already reporting that
        queue to a client.
        """
        return list(self._call('inspect', node_name, *self._queues))

    def keys_to_poll(self) -> list[str]:
        """While the schedule is empty, the fetcher's poll checks its key too, which saves this thread's command."""
        return [self._key] if self._is_empty else []

    def on_polled(self, sent_at: float, has_found: bool) -> None:
        """Takes the reply to a poll that has included those keys."""
        if has_found:
            self._is_empty = False
        else:
            self._checked_at = max(self._checked_at, sent_at)

    def release_for_ever(self, send_due: SendDue | None) -> None:
        while True:
            with self._changed:
                while self._seconds_left() > 0:
                    self._changed.wait(self._seconds_left())
                self._poll_at = math.inf
            with self._releasing:
                if is_shutting_down():
                    return
                try:
                    with contextlib.suppress(*REDIS_ERRORS):
                        self._poll_within(self._release(send_due))
                except Exception as error:  # Without this thread, due messages would depend on the operator.
                    log(f'scheduled messages that are due could not be moved to their queues; trying again: {error!r}')
            self._checked_at = time.monotonic()

    def close(self) -> None:
        """Waits for messages that are on their way to RabbitMQ. Otherwise they would be sent a second time."""
        self._releasing.acquire(timeout=CLOSE_WITHIN_SECONDS)

    def _seconds_left(self) -> float:
        return min(self._poll_at, self._checked_at + POLL_SECONDS) - time.monotonic()

    def _release(self, send_due: SendDue | None) -> float:
        """Returns the seconds until it has to be called again."""
        if self._is_empty and not self._in_flight.client.exists(self._key):
            return math.inf
        next_in_ms, receipt, leased = self._call('release', *self._queues)
        self._is_empty = receipt == b''  # Only the script's fast path gives no receipt.
        if not leased or send_due is None:
            return math.inf if next_in_ms < 0 else float(next_in_ms) / 1000
        outcomes = send_due([(queue.decode(), text) for queue, _, text, _ in leased])
        # A message whose delivery is in doubt stays leased, and is sent again when the lease ends.
        known = [
            (queue, mark, int(outcome)) for (queue, mark, *_), outcome in zip(leased, outcomes) if outcome is not None
        ]
        self._call('confirm', receipt, *(value for each in known for value in each))
        return 0 if all(outcomes) else math.inf

    def _poll_within(self, seconds: float) -> None:
        with self._changed:
            if time.monotonic() + seconds < self._poll_at:
                self._poll_at = time.monotonic() + seconds
                self._changed.notify()

    def _call(self, operation: str, *args: str | bytes | float) -> Any:
        return self._script(args=[self._in_flight.prefix, operation, *args])
