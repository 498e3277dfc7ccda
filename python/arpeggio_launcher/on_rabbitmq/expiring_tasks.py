"""Names a difference from `celery worker` that follows from leaving waiting tasks in their queue.

Celery's client gives RabbitMQ the `expires` of a task, and RabbitMQ deletes the message then. Only a worker that has
the message by then stores REVOKED. Any call may have an `expires`, so no setting tells whether an app is concerned.
"""

from __future__ import annotations

from ..pod_status import log


def warn_of_expiring_tasks(**_: object) -> None:
    log(
        'RabbitMQ deletes a task whose expires passes in its queue: it stays PENDING, and its chord never ends. '
        'celery worker stores REVOKED for the few that it has prefetched, but a pool leaves waiting tasks in the '
        'queue: give get() of such a task a timeout, and give no expires to the members of a chord'
    )
