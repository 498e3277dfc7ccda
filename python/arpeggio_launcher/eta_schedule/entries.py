"""Converts a received message with a future eta into an entry of the schedule in Redis, with one class for each broker.

Only the queues of the pool have a schedule. Others, such as a broadcast queue, may belong to this one worker.
"""

from __future__ import annotations

import json
import re
from typing import Any

from celery.worker.request import Request
from kombu.message import Message
from kombu.utils.json import dumps

from ..consuming.message_origin import origin_of
from ..consuming.record_entries import entry_of
from ..step_ids import replaced_step_of, wire_id_of
from .schedule import Entry

# Headers to drop: RabbitMQ would misread its own (`core/celery/amqp-message.ts`), and kombu has decompressed the body.
DROPPED_HEADER = re.compile(r'x-(death|delivery-count|acquired-count|(first|last)-death-\w+|opt-.*)|compression')
# `messageId` in `io/brokers/message-text.ts` relies on these coming before the headers of users.
FIRST_HEADERS = ('lang', 'task', 'id')


class EntriesOnRedis:
    def __init__(self, queues: list[str], prefix: str) -> None:
        self._queues = queues
        self._prefix = prefix

    def entry_for(self, request: Request) -> Entry | None:
        message = request.message
        channel, queue = message.channel, origin_of(message)
        if queue not in self._queues or queue in channel._fanout_queues:
            return None
        name = channel._q_for_pri(queue, channel._get_message_priority(message._raw, reverse=False))
        copy = message.properties['delivery_tag']
        return Entry(queue, self._prefix + name, _owner_of(request), copy, message.delivery_tag, dumps(message._raw))


class EntriesOnRabbit:
    def __init__(self, queues: list[str]) -> None:
        self._queues = queues

    def entry_for(self, request: Request) -> Entry | None:
        # Two messages with one id and different etas are no copies: Celery runs both.
        copy = f'{request.id} {request.request_dict.get("retries") or 0} {request.request_dict.get("eta")}'
        queue = origin_of(request.message)
        if queue not in self._queues:
            return None
        return Entry(queue, '', _owner_of(request), copy, '', text_on_rabbit(request.message, queue))


def text_on_rabbit(message: Message, queue: str) -> str:
    """A message of RabbitMQ as Redis keeps it until it is sent again."""
    payload: dict[str, Any] = json.loads(entry_of(message, queue))[0]
    headers = payload['headers']
    names = sorted(headers, key=lambda name: name not in FIRST_HEADERS)
    payload['headers'] = {name: headers[name] for name in names if not DROPPED_HEADER.fullmatch(name)}
    return json.dumps(payload)


def _owner_of(request: Request) -> str:
    """The id by which the message is found and revoked. A cancel knows only the id of the step that was replaced."""
    step_id = replaced_step_of(request)
    return wire_id_of(step_id, request.request_dict) if step_id else str(request.id)
