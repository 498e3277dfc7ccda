"""Extends Celery's remote control to the messages that wait for their eta in the schedule in Redis.

Revokes that this worker receives are stored there, and `inspect scheduled` lists those messages too.
"""

from __future__ import annotations

import contextlib
import json
from base64 import b64decode
from typing import Any, Callable

from celery import current_app
from kombu.message import Message
from kombu.pidbox import Node
from kombu.serialization import prepare_accept_content

from ..connections.redis_errors import REDIS_ERRORS
from ..pod_status import log
from ..shared_with_operator import HELD_ONLY_ARGUMENT
from .schedule import Schedule

# Celery gives its timers for an eta this priority.
TIMER_PRIORITY = 6


def include_schedule(
    schedule: Schedule, handle: Callable[..., Any], node: Node, method: str, arguments: dict[str, Any] | None = None
) -> Any:
    reply, given = handle(node, method, arguments), arguments or {}
    if method in ('revoke', 'terminate', 'revoke_by_stamped_headers'):
        _store_revoke(schedule, method, given)
    if method in ('scheduled', 'dump_schedule') and not given.get(HELD_ONLY_ARGUMENT):
        return [*reply, *(_shown(text, node.hostname) for text in schedule.texts_for(node.hostname))]
    return reply


def _store_revoke(schedule: Schedule, method: str, arguments: dict[str, Any]) -> None:
    """The operator does the same. Either is enough."""
    ids = arguments.get('task_id') or []
    try:
        if method == 'revoke_by_stamped_headers':
            schedule.revoke_stamps(arguments.get('headers'))
        else:
            schedule.revoke([ids] if isinstance(ids, str) else ids)
        if method == 'terminate' or arguments.get('terminate'):
            schedule.store_termination(arguments)
    except REDIS_ERRORS as error:
        log(f'a revoke could not be stored; a worker that starts later may run the task: {error}')


def _shown(text: bytes, node_name: str) -> dict[str, Any]:
    """Formats a message as in Celery's own reply to `inspect scheduled`."""
    payload = json.loads(text)
    properties = payload['properties']
    fields = {**(payload.get('headers') or {}), **_body_of(payload)}
    request = {
        'id': fields.get('id'),
        'name': fields.get('task'),
        'args': fields.get('args', fields.get('argsrepr')),
        'kwargs': fields.get('kwargs', fields.get('kwargsrepr')),
        'type': fields.get('task'),
        'hostname': node_name,
        'time_start': None,
        'acknowledged': False,
        'delivery_info': {'redelivered': False, **properties['delivery_info'], 'priority': properties.get('priority')},
        'worker_pid': None,
    }
    return {'eta': fields.get('eta'), 'priority': TIMER_PRIORITY, 'request': request}


def _body_of(payload: dict[str, Any]) -> dict[str, Any]:
    """The arguments, and with protocol 1 all other fields. Empty if the application does not accept the body."""
    with contextlib.suppress(Exception):
        body = Message(
            b64decode(payload['body']),
            content_type=payload['content-type'],
            content_encoding=payload.get('content-encoding'),
            headers=payload.get('headers'),
            accept=prepare_accept_content(current_app.conf.accept_content),
        ).decode()
        return body if isinstance(body, dict) else {'args': body[0], 'kwargs': body[1]}
    return {}
