"""RabbitMQ 4 refuses queues for remote control that any connection may use, as old releases of Celery make them.

Their workers would never take a task. This is what new releases do instead.
"""

from __future__ import annotations

from typing import Any, Callable

from kombu import Queue


def make_exclusive(get_queue: Callable[..., Queue], *args: Any, **kwargs: Any) -> Queue:
    queue = get_queue(*args, **kwargs)
    queue.exclusive, queue.durable = True, False
    return queue
