"""Publishes messages whose eta has come from the schedule in Redis to RabbitMQ, for `schedule.py`.

It uses a separate connection with publisher confirms.
"""

from __future__ import annotations

import contextlib
import json
import time
from base64 import b64decode
from typing import Sequence

from amqp import Message
from amqp.exceptions import ChannelError, MessageNacked
from celery import Celery
from kombu import Connection

from ..pod_status import log

REPLY_TIMEOUT_SECONDS = 10
# No further message is sent after this time, so that all are confirmed before their lease in the schedule ends.
BATCH_SECONDS = 10
OPTIONS = {'confirm_publish': True, 'read_timeout': REPLY_TIMEOUT_SECONDS, 'write_timeout': REPLY_TIMEOUT_SECONDS}
PROPERTIES = ('correlation_id', 'reply_to', 'priority', 'delivery_mode', 'expiration')


class DueSender:
    def __init__(self, app: Celery) -> None:
        self._app = app
        self._connection: Connection = None

    def send(self, messages: Sequence[tuple[str, bytes]]) -> list[bool | None]:
        """See `SendDue`. Never raises."""
        outcomes: list[bool | None] = [False] * len(messages)
        ends_at = time.monotonic() + BATCH_SECONDS
        try:
            self._connect()
            for at, (queue, text) in enumerate(messages):
                if time.monotonic() > ends_at:
                    break
                message = _message_of(text)
                outcomes[at] = None
                outcomes[at] = self._publish(queue, message)
        except Exception as error:
            log(f'messages whose eta has passed could not be sent to RabbitMQ; retrying: {error!r}')
            self._disconnect()
        return outcomes

    def _publish(self, queue: str, message: Message) -> bool:
        channel = self._connection.default_channel
        try:
            channel.basic_publish(
                message, exchange='', routing_key=queue, mandatory=True, timeout=REPLY_TIMEOUT_SECONDS
            )
        except MessageNacked:
            return False  # The queue is full.
        except ChannelError:
            # The queue is missing. A confirmation follows all the same, and must not count for the next message.
            self._disconnect()
            self._connect()
            return False
        return True

    def _connect(self) -> None:
        """Tests the connection first. With a stale one, the delivery of the first message would be in doubt."""
        if self._connection is not None:
            try:
                self._connection.default_channel.basic_qos(0, 0, False)
            except Exception:
                self._disconnect()
        if self._connection is None:
            self._connection = self._app.connection_for_write(transport_options=OPTIONS)
            self._connection.connect()

    def _disconnect(self) -> None:
        connection, self._connection = self._connection, None
        with contextlib.suppress(Exception):
            connection.collect()


def _message_of(text: bytes) -> Message:
    payload = json.loads(text)
    properties = {name: payload['properties'].get(name) for name in PROPERTIES}
    return Message(
        b64decode(payload['body']),
        content_type=payload.get('content-type'),
        content_encoding=payload.get('content-encoding'),
        application_headers=payload['headers'],
        **properties,
    )
