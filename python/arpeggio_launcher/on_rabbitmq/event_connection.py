"""Keeps Celery's loop from reading RabbitMQ's replies to a greenlet that publishes an event.

With gevent or eventlet, the loop of Celery 5.7 drains the event dispatcher's connection without the dispatcher's lock.
A publisher whose confirmation it reads waits forever, and holds that lock. The worker then sends no heartbeats, so its
lease expires, and the loop blocks as soon as it sends an event itself, as it does when it reconnects.
"""

from __future__ import annotations

from typing import Any, Callable

from celery.worker.consumer import Consumer
from celery.worker.consumer.tasks import Tasks
from kombu import Connection


class EventConnection:
    _consumer: Consumer = None

    def remember_consumer(self, start: Callable[..., None], step: Tasks, consumer: Consumer) -> None:
        self._consumer = consumer
        start(step, consumer)

    def drain_if_idle(self, drain: Callable[..., None], connection: Connection, *args: Any, **kwargs: Any) -> None:
        """Draining a broken connection would reconnect it, and a publisher could begin in the meantime."""
        events = self._consumer and self._consumer.event_dispatcher
        is_for_events = events is not None and connection is events.connection
        if not is_for_events or (connection.connected and not events.mutex.locked()):
            drain(connection, *args, **kwargs)
