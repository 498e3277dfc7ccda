"""Derives from a RabbitMQ message the three values that the worker's in-flight record in Redis needs.

- The tag is the message's field in the record. It consists of the task id and the retry count.
- The call is the tag plus a digest of the message. All copies of a message have the same call.
- The entry is the stored value: the whole message, in the format of kombu's Redis transport.
"""

from __future__ import annotations

import hashlib
import json
from base64 import b64encode
from typing import Any

from kombu.message import Message

from ..shared_with_operator import ROUTED_HEADER, SENT_AGAIN_HEADER, TELLING_HEADERS


def tag_of(message: Message) -> str:
    """Celery's retries have the same id, and are messages of their own. In protocol 1 the body has both values."""
    body = message._decoded_cache  # Empty if the body cannot be read.
    fields = {**body, **message.headers} if isinstance(body, dict) else message.headers
    return f'{fields.get("id")}.{fields.get("retries") or 0}'


def call_of(message: Message) -> str:
    """What all copies of a message have in common. The same as in `io/brokers/rabbitmq/in-flight/call-identity.ts`."""
    digest = hashlib.sha256(repr([message.headers.get(name) for name in TELLING_HEADERS]).encode())
    digest.update(_body_of(message))
    if SENT_AGAIN_HEADER in message.headers:  # A dead letter that is sent again is another call.
        digest.update(repr(message.headers[SENT_AGAIN_HEADER]).encode())
    return f'{tag_of(message)}#{digest.hexdigest()[:16]}'


def was_routed(message: Message) -> bool:
    """Whether an exchange may have given the message to other queues too, as in `io/brokers/message-text.ts`."""
    return bool(message.delivery_info.get('exchange')) or ROUTED_HEADER in message.headers


def sendable_headers(message: Message) -> dict[str, Any]:
    """The headers that match `message.body`, which kombu may have decompressed, without RabbitMQ's delivery counts."""
    headers = dict(message.headers)
    for stale in ('x-delivery-count', 'x-acquired-count', *([] if message.errors else ['compression'])):
        headers.pop(stale, None)
    if was_routed(message):
        headers[ROUTED_HEADER] = True
    return headers


def entry_of(message: Message, queue: str) -> str:
    """The message as it would be on Redis, which is what the operator reads."""
    names = ('correlation_id', 'reply_to', 'priority')
    properties = {
        'priority': 0,
        **{name: message.properties[name] for name in names if message.properties.get(name) is not None},
        'delivery_mode': 2,
        'body_encoding': 'base64',
        'delivery_tag': tag_of(message),
        'delivery_info': {'exchange': '', 'routing_key': queue},
    }
    payload = {
        'body': b64encode(_body_of(message)).decode(),
        'content-type': message.content_type,
        'content-encoding': message.content_encoding,
        'headers': sendable_headers(message),
        'properties': properties,
    }
    return json.dumps([payload, '', queue], default=str)


def _body_of(message: Message) -> bytes:
    return message.body.encode() if isinstance(message.body, str) else bytes(message.body)
