"""Lets a task that sends another end during a memory or disk alarm, in which RabbitMQ confirms nothing.

The message is deferred to the operator. A message that was written before the pod knew of the alarm may still arrive,
so its copy in Redis is removed when RabbitMQ confirms it. `io/brokers/rabbitmq/worker-publisher.ts` does the same.
"""

from __future__ import annotations

import contextlib
import mmap
import threading
import time
from contextvars import ContextVar
from typing import Any, Callable

from amqp import Channel, spec
from amqp.exceptions import AMQPError
from kombu import Producer

from ..consuming.in_flight_record import InFlightRecord
from ..shared_with_operator import SENT_ANEW_HEADER
from .deferred_messages import defer_to_operator, disconnect, withdraw_deferred

# An alarm is forgotten unless it is reported again, because a connection that breaks never learns of its end.
REMEMBER_SECONDS = 60

# Until when the alarm is assumed to last, by the monotonic clock. The pool's processes share it.
_alarm_until = memoryview(mmap.mmap(-1, 8)).cast('d')
# The arguments of `defer_to_operator` for the message that this thread is publishing.
_publishing: ContextVar[tuple[InFlightRecord, object, dict[str, Any]] | None] = ContextVar('publishing', default=None)


class _DeferredError(AMQPError):
    """Ends the wait for a confirm. As an `AMQPError`, it leaves the connection open."""

    def __init__(self, entry: str) -> None:
        super().__init__()
        self.entry = entry


def report_alarm(*, is_on: bool) -> None:
    _alarm_until[0] = time.monotonic() + REMEMBER_SECONDS if is_on else 0.0


def is_alarm_reported() -> bool:
    return time.monotonic() < _alarm_until[0]


def publish_or_defer(
    in_flight: InFlightRecord, publish: Callable[..., Any], producer: Producer, body: object, options: dict[str, Any]
) -> Any:
    """A message that cannot be deferred waits for its confirm."""
    if is_alarm_reported() and defer_to_operator(in_flight, body, options):
        return None
    token = _publishing.set((in_flight, body, options))
    try:
        return publish(producer, body, options)
    except _DeferredError as deferred:
        entry = deferred.entry
    finally:
        _publishing.reset(token)
    channel = producer.channel
    producer.connection._connection = None  # The thread takes the blocked connection over.
    disconnect(producer)
    threading.Thread(target=_withdraw_if_confirmed, args=(in_flight, entry, channel), daemon=True).start()
    return None


def defer_unconfirmed() -> None:
    """Called when RabbitMQ blocks a connection. Interrupts `publish_or_defer`, once Redis has its message."""
    publishing = _publishing.get()
    if publishing:
        in_flight, body, options = publishing
        headers = {**(options.get('headers') or {}), SENT_ANEW_HEADER: True}  # Workers check it for being a copy.
        entry = defer_to_operator(in_flight, body, {**options, 'headers': headers})
        if entry:
            raise _DeferredError(entry)


def _withdraw_if_confirmed(in_flight: InFlightRecord, entry: str, channel: Channel) -> None:
    """After any other outcome, also the end of this process, the operator publishes the copy."""
    connection, replies = channel.connection, []
    with contextlib.suppress(Exception):
        channel.wait([spec.Basic.Ack, spec.Basic.Nack], callback=lambda method, *_: replies.append(method))
        if replies == [spec.Basic.Ack]:
            withdraw_deferred(in_flight, entry)
    with contextlib.suppress(Exception):
        connection.collect()
