"""Describes how an app's messages and results look in the broker, for the operator and for `kubectl arpeggio init`."""

from __future__ import annotations

import contextlib
from typing import Any, Collection, Iterator

from celery import Celery
from kombu import Queue
from kombu.transport import get_transport_cls

from ..shared_with_operator import PRIORITY_SEPARATOR, PRIORITY_STEPS
from ..user_app.app_routes import AppRoutes


def wire_format_of(app: Celery, is_rabbitmq: bool) -> dict[str, Any]:
    """`core/celery/wire-format.ts` reads these fields."""
    conf, channel = app.conf, None
    encoding = {
        'accept': accepted_by(app),
        'compression': {'tasks': conf.task_compression, 'results': conf.result_compression},
    }
    if is_rabbitmq:
        return encoding
    with contextlib.suppress(Exception):  # The image has no such transport.
        channel = get_transport_cls(conf.broker_transport or 'redis').Channel

    def option(name: str, default: object) -> Any:
        return (conf.broker_transport_options or {}).get(name, getattr(channel, name, default))

    return {
        **encoding,
        'separator': option('sep', PRIORITY_SEPARATOR),
        'steps': list(option('priority_steps', PRIORITY_STEPS)),
        'queueOrder': str(option('queue_order_strategy', 'round_robin')),
    }


def accepted_by(app: Celery) -> list[str]:
    """The short names in `accept_content`: `json` also stands for `application/json`."""
    return sorted(str(each).rsplit('/')[-1] for each in app.conf.accept_content or [])


def bindings_of(app: Celery, routes: AppRoutes, served: Collection[str]) -> dict[str, list[dict[str, Any]]]:
    """The bindings on RabbitMQ, so that the operator can declare them while the pool has no pod.

    Includes the queues behind dead-letter exchanges, which no pool serves and no client declares.
    """
    queues = {name: app.amqp.queues.get(name) or routes.queue_named(name) for name in served}
    listed = list(routes.queues.values())
    dead_letter_exchanges = {(each.queue_arguments or {}).get('x-dead-letter-exchange') for each in listed}
    for queue in listed:
        if any(each['exchange'] in dead_letter_exchanges for each in _bindings_in(queue)):
            queues.setdefault(queue.name, queue)
    return {name: sorted(_bindings_in(queue), key=repr) if queue else [] for name, queue in queues.items()}


def _bindings_in(queue: Queue) -> Iterator[dict[str, Any]]:
    """Follows `Queue.declare` of kombu."""
    own = [(queue.exchange, queue.routing_key, queue.binding_arguments)]
    others = [(each.exchange, each.routing_key, each.arguments) for each in queue.bindings]
    for exchange, key, arguments in [] if queue.no_declare else [*own, *others]:
        if exchange is None or not exchange.name:
            continue
        binding = {'exchange': exchange.name, 'key': key or '', **({'arguments': arguments} if arguments else {})}
        if exchange._can_declare():
            flags = {'durable': bool(exchange.durable), 'autoDelete': bool(exchange.auto_delete)}
            binding['declare'] = {'type': exchange.type, **flags, 'arguments': exchange.arguments or {}}
        yield binding
