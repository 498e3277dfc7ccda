"""Delivers the messages that beat has captured for a due entry to the broker, for `sender.py`.

With Redis, the script that advances the entry's cursor also pushes them. With RabbitMQ, it puts them into an outbox,
from which they are sent until RabbitMQ confirms. Workers drop the duplicates that this may cause
(`in-flight/claim.lua`).
"""

from __future__ import annotations

import contextlib
import functools
import uuid
from base64 import b64decode, b64encode
from typing import Any, Callable, Sequence

from amqp.exceptions import PreconditionFailed
from celery import Celery
from kombu import Producer
from kombu.utils.encoding import ensure_bytes
from kombu.utils.json import dumps, loads

from ..connections.redis_errors import REDIS_ERRORS
from ..connections.servers import TIMEOUTS, Servers
from ..sending.deferred_messages import disconnect
from ..sending.retrying_publisher import is_transient
from ..shared_with_operator import BEAT_SENDING_HEADER, SENT_ANEW_HEADER
from .capture import Captured
from .state_store import MessageBatch

REPLY_TIMEOUT_SECONDS = 5


class Publisher:
    def __init__(self, app: Celery, servers: Servers) -> None:
        self._servers = servers
        self._event_exchange = app.conf.event_exchange
        on_rabbitmq = {'read_timeout': REPLY_TIMEOUT_SECONDS, 'write_timeout': REPLY_TIMEOUT_SECONDS}
        connection = app.connection_for_write(transport_options=on_rabbitmq if servers.is_rabbitmq else TIMEOUTS)
        # It connects when it is first used.
        self.producer = Producer(connection, auto_declare=False)
        # Events and broadcasts of the latest batch. Redis stores neither, so they are sent once,
        # after the cursor moves.
        self._afterwards: list[Callable[[], None]] = []

    def pack(self, messages: Sequence[Captured]) -> MessageBatch:
        """Declares the queues and finds the lists, as a publisher does. It sends nothing."""
        events = [each for each in messages if each.exchange == self._event_exchange]
        tasks = [each for each in messages if each.exchange != self._event_exchange]
        self._afterwards = [functools.partial(self._publish, each) for each in events]
        for message in tasks:
            self._declare(message)
        if self._servers.is_rabbitmq:
            return MessageBatch(outbox=dumps([_stored(each) for each in tasks]) if tasks else '')
        return MessageBatch(pushes=self._route(tasks))

    def send_afterwards(self) -> None:
        for send in self._afterwards:
            with contextlib.suppress(Exception):
                send()

    def send_stored(self, message: Captured, may_be_copy: bool) -> None:
        marks = {BEAT_SENDING_HEADER: uuid.uuid4().hex, **({SENT_ANEW_HEADER: True} if may_be_copy else {})}
        message._replace(headers={**message.headers, **marks}).publish_on(
            self._channel(), timeout=REPLY_TIMEOUT_SECONDS
        )

    def recover_from(self, error: Exception) -> bool:
        """Whether another attempt may succeed."""
        disconnect(self.producer)
        is_redis_unreachable = isinstance(error, REDIS_ERRORS) and 'WRONGTYPE' not in str(error)
        return is_redis_unreachable or is_transient(error, self.producer)

    def _channel(self) -> Any:
        self.producer.connection.ensure_connection(max_retries=0)
        return self.producer.connection.default_channel

    def _publish(self, message: Captured) -> None:
        self._declare(message)
        message.publish_on(self._channel())

    def _declare(self, message: Captured) -> None:
        """Declares on every send, so that a stale connection fails here, before any delivery is in doubt."""
        for entity in message.declare or ():
            try:
                entity(self._channel()).declare()
            except PreconditionFailed:  # RabbitMQ has the queue with other arguments, and takes messages for it.
                disconnect(self.producer)

    def _route(self, messages: Sequence[Captured]) -> list[tuple[str, str]]:
        """kombu routes each message through its exchange, and would push it with `_put`."""
        channel, pushes = self._channel(), []
        broadcast = channel._put_fanout

        def capture_push(queue: str, message: dict[str, Any], **_: object) -> None:
            name = channel._q_for_pri(queue, channel._get_message_priority(message, reverse=False))
            pushes.append((self._servers.broker_prefix + name, dumps(message)))

        def capture_broadcast(*args: Any, **kwargs: Any) -> None:
            self._afterwards.append(functools.partial(broadcast, *args, **kwargs))

        channel._put, channel._put_fanout = capture_push, capture_broadcast
        try:
            for message in messages:
                message.publish_on(channel)
        finally:
            del channel._put, channel._put_fanout
        return pushes


def messages_in(outbox_text: str) -> list[Captured]:
    return [Captured(**{**each, 'body': b64decode(each['body'])}) for each in loads(outbox_text)]


def _stored(message: Captured) -> dict[str, Any]:
    return {**message._asdict(), 'body': b64encode(ensure_bytes(message.body)).decode(), 'declare': None}
