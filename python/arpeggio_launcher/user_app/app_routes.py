"""Calls the app's own router once for each task, to learn the queue to which clients send it. Nothing is sent.

The operator reads the routes from `app_reports/`. `kubectl arpeggio init` and `arpeggio check` use them too.
"""

from __future__ import annotations

import json
import threading
from typing import Any, Iterator, Mapping

from celery import Celery, Task
from kombu import Queue
from kombu.common import Broadcast

from arpeggio_celery.destination import NoSingleQueue, queue_of

from ..shared_with_operator import ROUTE_ATTRIBUTE

# How long the worker waits for all routes before it starts. A router may query a server for each task.
MAX_SECONDS = 10


class AppRoutes:
    def __init__(self, app: Celery) -> None:
        self._app = app
        # A separate table, because the router adds each queue that it sees, and the worker could then consume from it.
        self.queues: Mapping[str, Queue] = app.amqp.Queues(app.conf.task_queues)
        self._router = app.amqp.Router(self.queues)
        self._listed = list(self.queues) if app.conf.task_queues else []
        self.default_queue: str = app.conf.task_default_queue
        tasks = {name: task for name, task in sorted(app.tasks.items()) if not name.startswith('celery.')}
        routes: dict[str, dict[str, Any]] = {}
        is_late, has_ended = threading.Event(), threading.Event()

        def route_all() -> None:
            try:
                app.set_current()
                for name, task in tasks.items():
                    if not is_late.is_set():
                        routes[name] = self._route(task)
            finally:
                has_ended.set()

        threading.Thread(target=route_all, daemon=True).start()
        has_ended.wait(MAX_SECONDS)  # From Python 3.13 on, eventlet's `Thread.join` raises if its timeout passes.
        is_late.set()
        # By the name of the task: the fields of `ReportedRoute` in `core/runs/from-celery/app/declared-options.ts`.
        self.tasks = {name: routes.get(name, {'doubt': 'the router timed out'}) for name in tasks}

    def queue_names(self) -> set[str]:
        """Every queue that the application lists or sends to, also for tasks that only other programs have."""
        routed = [route['queue'] for route in self.tasks.values() if 'queue' in route]
        scheduled = [_queue_in(_options_of(entry)) for entry in (self._app.conf.beat_schedule or {}).values()]
        names = [*self._listed, *routed, *queues_in(self._app.conf.task_routes), *(n for ns in scheduled for n in ns)]
        known = [(name, self.queue_named(name)) for name in names]
        return {queue.name if queue else name for name, queue in known if not isinstance(queue, Broadcast)}

    def dead_letter_queues(self) -> set[str]:
        """The queues to which RabbitMQ moves messages from another queue of the app, and the app routes no task."""
        arguments = {name: self.queues[name].queue_arguments or {} for name in self._listed}
        targets = {
            (each['x-dead-letter-exchange'], each.get('x-dead-letter-routing-key'))
            for each in arguments.values()
            if 'x-dead-letter-exchange' in each
        }
        routed = {route.get('queue') for route in self.tasks.values()} | {*queues_in(self._app.conf.task_routes)}
        return {
            name
            for name, own in arguments.items()
            if name not in routed and any(_receives(self.queues[name], *target) for target in targets)
            # A queue that passes rejected messages on has consumers, unless it only delays messages.
            if 'x-dead-letter-exchange' not in own or 'x-message-ttl' in own
        }

    def in_listed_order(self, names: set[str]) -> list[str]:
        """The queues of `task_queues` in their order, and then the others by name."""
        return [*(name for name in self._listed if name in names), *sorted(names.difference(self._listed))]

    def routed_away_from(self, served: list[str]) -> list[str]:
        """`TASK to QUEUE` for each task that the application routes to a queue that is not among these."""
        return [
            f'{name} to {route["queue"]}'
            for name, route in self.tasks.items()
            if 'doubt' not in route and not route.get('isDefault') and route['queue'] not in served
        ]

    def queue_named(self, name: str) -> Queue | None:
        """The queue as the application declares it. None if the application refuses this name."""
        try:
            return self.queues[name]
        except KeyError:
            return None

    def show_to_inspect(self) -> None:
        """`inspect registered` shows any attribute of the tasks on request. The operator asks for this one."""
        for name, route in self.tasks.items():
            setattr(self._app.tasks[name], ROUTE_ATTRIBUTE, json.dumps(route))

    def _route(self, task: Task) -> dict[str, Any]:
        args, kwargs = _NoArguments(), _NoKeywords()
        own = {key: getattr(task, key, None) for key in ('queue', 'exchange', 'routing_key', 'priority')}
        try:
            options = self._router.route(dict(own), task.name, args, kwargs, task)
            route = self._destination(options)
            if route.get('queue') == self.default_queue and not own['queue']:
                route['isDefault'] = not self._router.lookup_route(task.name, args, kwargs, dict(own), task)
            if isinstance(options.get('priority'), int):
                route['priority'] = options['priority']
        except Exception as error:
            route = {'doubt': f'the router raises {type(error).__name__}: {error}'[:200]}
        if (args.is_read or kwargs.is_read) and not own['queue']:
            route['doubt'] = 'the router reads the arguments of each call'
        return route

    def _destination(self, options: Mapping[str, Any]) -> dict[str, Any]:
        try:
            return {'queue': queue_of(options, self.queues, self.default_queue)}
        except NoSingleQueue as reason:
            return {'doubt': str(reason)}


def _receives(queue: Queue, exchange: str, key: str | None) -> bool:
    """Without a `key`, a dead letter keeps the routing key with which it was sent."""
    if not exchange:
        return bool(queue.name == key)
    return any(
        each.exchange is not None
        and each.exchange.name == exchange
        and (key is None or each.exchange.type != 'direct' or each.routing_key == key)
        for each in queue.bindings or [queue]
    )


class _RecordsReads:
    """Empty arguments that record when a router reads them. Its route then applies to some calls only."""

    is_read = False

    def __len__(self) -> int:
        self.is_read = True
        return 0

    def __iter__(self) -> Iterator[Any]:
        self.is_read = True
        return iter(())

    def __contains__(self, _value: object) -> bool:
        self.is_read = True
        return False


class _NoArguments(_RecordsReads, tuple):  # type: ignore[type-arg]
    def __getitem__(self, at: Any) -> Any:
        self.is_read = True
        return super().__getitem__(at)


class _NoKeywords(_RecordsReads, Mapping[str, Any]):
    def __bool__(self) -> bool:
        return True  # Celery would replace a falsy value with a plain dictionary.

    def __getitem__(self, key: str) -> Any:
        self.is_read = True
        raise KeyError(key)


def _options_of(entry: object) -> object:
    return entry.get('options') if isinstance(entry, dict) else getattr(entry, 'options', None)


def queues_in(routes: object) -> list[str]:
    """The queues that task_routes names. It is a dictionary, a list of pairs, or a list of both and of functions."""
    routers = routes if isinstance(routes, (list, tuple)) else [routes]
    tables = [list(each.items()) if isinstance(each, Mapping) else each for each in routers]
    lines = [line for table in tables if isinstance(table, (list, tuple)) for line in table]
    return [name for line in lines if isinstance(line, (list, tuple)) for name in _queue_in(line[-1])]


def _queue_in(route: object) -> list[str]:
    queue = route.get('queue') if isinstance(route, dict) else route
    name = getattr(queue, 'name', queue)
    return [name] if isinstance(name, str) and not isinstance(queue, Broadcast) else []
