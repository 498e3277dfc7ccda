"""Makes Celery's remote-control queues exclusive, as new releases of Celery do.

RabbitMQ 4 rejects the non-exclusive queues that old releases declare, and their workers would never take a task.
"""

from __future__ import annotations

from typing import Any, Callable

from kombu import Queue


def make_exclusive(get_queue: Callable[..., Queue], *args: Any, **kwargs: Any) -> Queue:
    queue = get_queue(*args, **kwargs)
    queue.exclusive, queue.durable = True, False
    return queue
