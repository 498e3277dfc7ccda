"""Resolves the options that the app's router returned for a task to the one queue that will receive its message.

The sender of canvases and the launcher (`user_app/app_routes.py`) both use it. It sends nothing.
"""

from __future__ import annotations

import re
from typing import Any, Mapping

from kombu import Queue
from kombu.common import Broadcast


class NoSingleQueue(Exception):
    """The message would reach several queues, or none."""


def queue_of(options: Mapping[str, Any], queues: Mapping[str, Queue], default_queue: str) -> str:
    """Follows `send_task_message` of Celery, and then the bindings of the exchange."""
    queue, key = options.get('queue'), options.get('routing_key')
    exchange = getattr(options.get('exchange'), 'name', options.get('exchange'))
    if queue is None and exchange is None:
        queue = queues[default_queue]
    if isinstance(queue, Broadcast):
        raise NoSingleQueue(f'it is broadcast to all workers through {queue.exchange.name}')
    kind = options.get('exchange_type') or getattr(getattr(queue, 'exchange', None), 'type', 'direct')
    if queue is not None and kind == 'direct' and not (exchange and key):
        return str(queue.name)
    if queue is not None and exchange is None:
        exchange, key = queue.exchange.name, key or queue.routing_key
    if not exchange and key:
        return str(key)
    found: list[str] = [each.name for each in queues.values() if _is_bound(each, exchange, key or '')]
    if len(found) == 1:
        return found[0]
    reached = ' and '.join(found) or 'no queue of the app'
    raise NoSingleQueue(f'the exchange {exchange} sends the routing key {key} to {reached}')


def _is_bound(queue: Queue, exchange: str | None, key: str) -> bool:
    for binding in queue.bindings or [queue]:
        if binding.exchange is not None and binding.exchange.name == exchange:
            kind, pattern = binding.exchange.type, binding.routing_key or ''
            if kind == 'fanout' or (_matches_topic(pattern, key) if kind == 'topic' else pattern == key):
                return True
    return False


def _matches_topic(pattern: str, key: str) -> bool:
    """In a binding, `*` stands for one word and `#` for any number of words."""
    wildcards = {'*': r'\.[^.]*', '#': r'(\.[^.]*)*'}
    shape = ''.join(wildcards.get(word, re.escape('.' + word)) for word in pattern.split('.'))
    return re.fullmatch(shape, '.' + key) is not None
