"""Logs a warning at startup: on RabbitMQ, a task that expires in its queue stays PENDING instead of REVOKED.

Celery's client passes a task's `expires` to RabbitMQ, which deletes the message at that time. Only a worker that has
prefetched it stores REVOKED, and a pool leaves waiting tasks in the queue. Any call may have an `expires`, so no
setting shows whether an app is affected.
"""

from __future__ import annotations

from ..pod_status import log


def warn_of_expiring_tasks(**_: object) -> None:
    log(
        'RabbitMQ deletes a task that expires while it is queued: the task stays PENDING, and its chord may hang. '
        'A plain celery worker stores REVOKED for the few tasks it has prefetched, but a pool leaves waiting tasks in '
        "the queue. Pass a timeout to get() for such tasks, and set spec.prefetch to 5 if a chord's members expire"
    )
