"""Keeps Celery from forgetting the tasks that run when it loses its connection."""

from __future__ import annotations

from typing import TYPE_CHECKING, Callable, Iterable

from celery.worker import state
from celery.worker.consumer import Consumer
from celery.worker.request import Request

if TYPE_CHECKING:
    from celery.concurrency.asynpool import AsynPool


def keep_running_jobs(flush: Callable[..., None], pool: AsynPool) -> None:
    """Celery 5.3 and 5.4 would never hear of the end of these tasks."""
    running = {key: job for key, job in pool._cache.items() if getattr(job, '_accepted', False)}
    flush(pool)
    pool._cache.update(running)


def keep_running_requests(on_close: Callable[..., None], consumer: Consumer) -> None:
    """Celery before 5.7 would run the copies of these tasks that RabbitMQ sends."""
    running = snapshot_of(state.active_requests)
    on_close(consumer)
    state.reserved_requests.update(running)


def has_task() -> bool:
    """With its connection, Celery may forget the reserved requests and keep the active ones."""
    return bool(state.reserved_requests or state.active_requests)


def snapshot_of(requests: Iterable[Request]) -> list[Request]:
    while True:
        try:
            return list(requests)
        except RuntimeError:
            pass  # Another thread changed the set while it was read.
