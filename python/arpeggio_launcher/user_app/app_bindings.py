"""Lists the RabbitMQ bindings of a pool's queues, so that the operator can declare them while the pool has no pod.

`core/celery/wire-format.ts` reads them.
"""

from __future__ import annotations

from typing import Any, Collection, Iterator

from celery import Celery
from kombu import Queue

from .app_routes import AppRoutes


def bindings_of(app: Celery, routes: AppRoutes, served: Collection[str]) -> dict[str, list[dict[str, Any]]]:
    """Includes the queues behind dead-letter exchanges, which no pool serves and no client declares."""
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
