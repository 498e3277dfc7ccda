"""RabbitMQ 4 refuses two habits of old releases of Celery, whose workers would never take a task.

They are queues for remote control that any connection may use, and one prefetch count for all queues together. This is
what new releases do instead.
"""

from __future__ import annotations

from typing import Any, Callable

from kombu import Queue
from kombu.transport.pyamqp import Connection, Transport


def make_exclusive(get_queue: Callable[..., Queue], *args: Any, **kwargs: Any) -> Queue:
    queue = get_queue(*args, **kwargs)
    queue.exclusive, queue.durable = True, False
    return queue


def counts_by_queue(_original: object, _transport: Transport, connection: Connection) -> bool:
    version = str(connection.server_properties.get('version') or '')
    return tuple(int(part) if part.isdigit() else 0 for part in version.split('.')[:2]) >= (4, 0)
