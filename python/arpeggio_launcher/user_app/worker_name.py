"""Names an attached worker `celery@POD` in its mailbox, its events and its results, by which the operator finds it.

To Celery and the app, the worker has the name that its command gave it. All pods may share that one.
"""

from __future__ import annotations

import copy
from typing import Any, Callable

from celery import states
from celery.events.dispatcher import EventDispatcher
from celery.worker.pidbox import Pidbox
from kombu.matcher import match
from kombu.pidbox import Node

from ..pod import Pod


def name_mailbox(pod: Pod, init: Callable[..., None], pidbox: Pidbox, consumer: object) -> None:
    init(pidbox, consumer)
    pidbox.node.hostname = pidbox.node.state.hostname = pod.node_name


def answer_to_both(pod: Pod, handle: Callable[..., Any], node: Node, body: dict[str, Any], message: Any = None) -> Any:
    """A liveness script, or a task with its `request.hostname`, addresses the command's name."""
    names, pattern, matcher = body.get('destination'), body.get('pattern'), body.get('matcher')
    if pod.command_name in names if names else pattern and matcher and match(pod.command_name, pattern, matcher):
        node = copy.copy(node)
        node.hostname = pod.command_name
    return handle(node, body, message)


def name_events(pod: Pod, init: Callable[..., None], events: EventDispatcher, *args: Any, **kwargs: Any) -> None:
    init(events, *args, **kwargs)
    if events.hostname == pod.command_name:
        events.hostname = events.headers['hostname'] = pod.node_name


def name_result(pod: Pod, get_meta: Callable[..., Any], *args: Any, **kwargs: Any) -> Any:
    meta = get_meta(*args, **kwargs)
    if meta.get('worker') == pod.command_name:
        meta['worker'] = pod.node_name
    result = meta['result']
    if meta['status'] == states.STARTED and isinstance(result, dict) and result.get('hostname') == pod.command_name:
        meta['result'] = {**result, 'hostname': pod.node_name}
    return meta
