"""Delivers to Celery, and settles, the messages that a RabbitMQ worker has fetched from per-key queues in Redis.

These belong to queues with `perKey` or `unique`, and RabbitMQ no longer has them. So they are acknowledged in the
in-flight record alone, immediately, with or without a connection to RabbitMQ. A requeued message returns to its per-key
queue through the front of its Redis list.
"""

from __future__ import annotations

import contextlib
import json
from base64 import b64decode
from dataclasses import dataclass
from typing import Any, Callable

from celery.worker.request import Request
from kombu import Consumer
from kombu.message import Message

from ..admission.screening import Screening
from ..connections.redis_errors import REDIS_ERRORS
from ..consuming.in_flight_record import InFlightRecord
from ..consuming.message_origin import ORIGIN
from ..consuming.record_entries import call_of
from ..on_redis.held_messages import HeldMessages, Taken
from ..shared_with_operator import DELIVERIES_HEADER, PRIORITY_SEPARATOR, YIELDED_HEADER
from ..suspects.losses import count_in
from .rabbit_record import RabbitRecord

# The suffixes of a queue's lists. A message may return to any: its per-key queue knows its id and keeps its priority.
STEPS = ('', *(f'{PRIORITY_SEPARATOR}{rank}' for rank in range(1, 10)))


class KeyedMessage(Message):
    """A kombu message whose `delivery_tag` is its tag in the in-flight record."""

    def __init__(self, envelope: dict[str, Any], taken: Taken, tasks: Consumer, owner: KeyedMessages) -> None:
        properties, body = envelope['properties'], envelope.get('body')
        body = body if isinstance(body, str) else ''
        super().__init__(
            body=b64decode(body) if properties.get('body_encoding') == 'base64' else body,
            delivery_tag=taken.tag,
            content_type=envelope.get('content-type'),
            content_encoding=envelope.get('content-encoding'),
            delivery_info={'redelivered': False, **properties['delivery_info'], ORIGIN: taken.queue},
            properties=properties,
            headers=dict(envelope.get('headers') or {}),  # Celery adds to them.
            postencode='utf-8',
            accept=tasks.accept,
            channel=tasks.channel,
        )
        self.taken = taken
        # Known once Celery's pool is to get its task.
        self.request: Request = None
        self._raw = envelope
        self._owner = owner

    def ack(self, multiple: bool = False) -> None:
        self._owner.settle(self, returns=False)

    def reject(self, requeue: bool = False) -> None:
        self._owner.settle(self, returns=requeue)

    def requeue(self) -> None:
        self.reject(requeue=True)


@dataclass(eq=False)
class KeyedMessages:
    """Any thread may settle and compare."""

    in_flight: InFlightRecord
    calls: RabbitRecord
    screening: Screening
    done_seconds: int
    # Called when a message has left, so that the next one of its key may begin.
    on_settled: Callable[[], None]

    def __post_init__(self) -> None:
        self.held = HeldMessages(self.in_flight, uses_wake_lists=True)
        self._unsettled: dict[str, KeyedMessage] = {}
        # A worker that has never met such a queue compares nothing.
        self._is_used = False

    def build_request(self, queues: list[str], limit: int, at_work: int) -> list[Any]:
        """See `HeldMessages.build_request`. Messages of a lost reply are requeued first, to keep their position."""
        self._is_used = True
        self.compare()
        return self.held.build_request(queues, STEPS, limit, at_work, True, [])

    def deliver(self, taken: Taken, tasks: Consumer) -> None:
        """Passes a message to Celery's consumer, as kombu does with a message from RabbitMQ."""
        envelope = self.screening.envelope_of(taken.queue, taken.text, lambda: self.in_flight.forget(taken.tag))
        if envelope is None:
            return
        message = self._unsettled[taken.tag] = KeyedMessage(envelope, taken, tasks, self)
        entry = f'[{taken.text.decode(errors="replace")}, "", {json.dumps(taken.queue)}]'
        self.calls.record_keyed(taken.tag, call_of(message), taken.queue, entry)
        try:
            if message.errors:
                message._reraise_error(tasks.on_decode_error)
            else:
                tasks.on_message(message)
        except Exception:
            self.abandon(lambda each: each is message and each.request is None)
            raise

    def settle(self, message: KeyedMessage, returns: bool) -> None:
        """Acknowledges or requeues. Never raises: a failed write is repeated with a later lease renewal."""
        if self._unsettled.pop(message.delivery_tag, None) is None:
            return
        message._state, message.request = 'REQUEUED' if returns else 'ACK', None
        if returns:
            self._requeue(message.taken)
        else:
            self._remove(message.delivery_tag)
        self.on_settled()

    def abandon(self, is_meant: Callable[[KeyedMessage], bool]) -> None:
        """Requeues messages whose tasks have not begun, unchanged. Never raises."""
        for tag, message in list(self._unsettled.items()):
            if is_meant(message) and self._unsettled.pop(tag, None) is not None:
                message._state = 'REQUEUED'
                self.calls.finish_keyed(tag, 0, removes_entry=False)
                self.held.abandon([tag])
        with contextlib.suppress(*REDIS_ERRORS):
            self.compare()

    def may_still_receive(self) -> bool:
        return self._is_used and (bool(self.held.request) or self.held.is_unsure())

    def compare(self) -> None:
        """Requeues recorded messages that this worker does not hold. `RabbitRecord` restores lost entries."""
        if self._is_used:
            self.held.compare_record(lambda queue, _: queue)

    def _remove(self, tag: str) -> None:
        self.in_flight.to_remove.add(tag)
        # A task that is acknowledged before its end keeps its permit, which only `InFlightRecord` handles.
        if tag in self.in_flight.early.running:
            self.calls.finish_keyed(tag, self.done_seconds, removes_entry=False)
            self.in_flight.forget(tag)
        elif self.calls.finish_keyed(tag, self.done_seconds, removes_entry=True):
            self.in_flight.held.discard(tag)
            self.in_flight.to_remove.discard(tag)

    def _requeue(self, taken: Taken) -> None:
        self.calls.finish_keyed(taken.tag, 0, removes_entry=False)
        envelope = json.loads(taken.text)
        # Mark it as kombu does on Redis, so that it goes to the back of its per-key queue and does
        # not count as interrupted.
        headers = envelope['headers'] = envelope.get('headers') or {}
        envelope['properties']['delivery_info']['redelivered'] = headers['redelivered'] = True
        headers[YIELDED_HEADER] = taken.tag
        if count_in(headers, DELIVERIES_HEADER) is None:
            headers[DELIVERIES_HEADER] = [headers.get('retries') or 0, 0]
        try:
            self.held.requeue(taken.tag, taken.queue, taken.queue, json.dumps(envelope).encode())
        except REDIS_ERRORS:
            self.held.abandon([taken.tag])
