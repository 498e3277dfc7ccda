"""Requeues an unstarted message by publishing a copy, if a quorum queue has already redelivered it.

Such a queue deletes a message that exceeds its delivery limit. A policy may set any limit, and a worker cannot query
it. `io/brokers/rabbitmq/amqp/queue-reader.ts` does the same.
"""

from __future__ import annotations

from functools import partial
from typing import Any, Callable

from kombu import Producer
from kombu.message import Message
from kombu.pools import ProducerPool

from ..consuming.message_origin import origin_of
from ..consuming.record_entries import sendable_headers
from ..pod_status import log
from ..sending.alarms import is_alarm_reported
from ..sending.deferred_messages import disconnect
from ..shared_with_operator import SENT_ANEW_HEADER
from .deadlines import has_alarm

CONFIRM_SECONDS = 5
PROPERTIES = ('correlation_id', 'reply_to', 'priority', 'message_id', 'type')


def requeue_or_republish(reject: Callable[..., None], message: Message, requeue: bool = False) -> None:
    # A task that rejects its own message must hit the delivery limit, or it would repeat forever. If the connection is
    # closed, RabbitMQ has requeued the message already.
    if _is_new_call(message) or (hasattr(message, 'is_unbegun') and message.headers.get('x-delivery-count')):
        republish(message)
    if not hasattr(message, 'is_republished'):
        return reject(message, requeue)
    Message.ack(message)  # The method of the base class, which is not replaced.
    return None


def republish(message: Message) -> bool:
    """Publishes a copy, once and from any thread. Rejecting the original then acknowledges it."""
    try:
        if _needs_copy(message):
            _send_copy(message)
            message.is_republished = True
    except Exception as error:
        log(f'a message could not be republished, so it is requeued instead: {error!r}')
    return hasattr(message, 'is_republished')


def republish_batch(messages: list[Message], producers: ProducerPool) -> None:
    """Like `republish`, on a pooled connection and with one wait for all confirms. Sets `is_republished`."""
    try:
        if any(map(_needs_copy, messages)) and not is_alarm_reported():
            with producers.acquire(block=True) as producer:  # A pooled connection may have gone stale.
                producer.connection.ensure(producer, _send_copies, max_retries=1)(producer, messages)
    except Exception as error:
        log(f'messages that wait for their eta could not be republished, so the worker keeps them: {error!r}')


def mark_if_republished(make: Callable[..., None], message: Message, raw: Any, *args: Any, **kwargs: Any) -> None:
    """Marks a republished message as redelivered, since it may be a copy of one that another worker runs."""
    make(message, raw, *args, **kwargs)
    if message.headers.get('compression') and not message.errors:
        message.compressed_body = raw.body  # For `parking.py`.
    if message.headers.pop(SENT_ANEW_HEADER, None):
        message.delivery_info['redelivered'] = True


def _is_new_call(message: Message) -> bool:
    """A first delivery that equals a recent call. Marked as redelivered, it would be dropped as a copy of that."""
    return getattr(message, 'is_new_call', False)


def _needs_copy(message: Message) -> bool:
    return bool(message.channel.connection) and not (hasattr(message, 'is_republished') or has_alarm())


def _send_copies(pooled: Producer, messages: list[Message]) -> None:
    if is_alarm_reported():
        return  # The first attempt has learned of it.
    # RabbitMQ numbers the messages of a new channel from 1.
    unconfirmed = dict(enumerate(filter(_needs_copy, messages), 1))

    def settle(is_taken: bool, tag: int, multiple: bool) -> None:
        for number in [each for each in unconfirmed if each == tag or (multiple and each < tag)]:
            message = unconfirmed.pop(number)
            if is_taken:
                message.is_republished = True

    try:
        channel = pooled.connection.channel()
        channel.basic_publish = channel._basic_publish  # This one does not wait for its confirm.
        channel.events['basic_ack'].add(partial(settle, True))
        channel.events['basic_nack'].add(partial(settle, False))
        channel.confirm_select()
        producer = Producer(channel)
        for message in list(unconfirmed.values()):
            publish_copy(producer, message)
        while unconfirmed:
            channel.connection.drain_events(timeout=CONFIRM_SECONDS)
        channel.close()
    except Exception:
        disconnect(pooled)  # Nothing reads an idle pooled connection, so it would stay marked as blocked.
        raise


def _send_copy(message: Message) -> None:
    # Use a separate connection: the worker's own would deliver further messages while it waits for the confirm.
    connection = message.channel.connection.client.clone()
    try:
        connection.ensure_connection(max_retries=0)
        publish_copy(Producer(connection), message)
    except Exception:
        connection.collect(socket_timeout=CONFIRM_SECONDS)  # A server in alarm would never answer a close.
        raise
    connection.release()


def publish_copy(producer: Producer, message: Message) -> None:
    producer.publish(
        message.body,
        exchange='',
        routing_key=origin_of(message),
        content_type=message.content_type,
        content_encoding=message.content_encoding,
        headers={**sendable_headers(message), **({} if _is_new_call(message) else {SENT_ANEW_HEADER: True})},
        timeout=CONFIRM_SECONDS,
        **{name: message.properties[name] for name in PROPERTIES if message.properties.get(name) is not None},
    )
