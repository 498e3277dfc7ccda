"""Keeps Celery from forgetting the tasks that run when it loses its connection."""

from __future__ import annotations

from typing import TYPE_CHECKING, Callable, Iterable
from weakref import WeakSet

from celery.worker import state
from celery.worker.request import Request

from .shared_with_operator import MERGED_HEADER

if TYPE_CHECKING:
    from celery.concurrency.asynpool import AsynPool

# Requests that Celery does not count as active, although their messages must not go back to their queues: they wait
# for a thread of the pool, or their tasks are ending.
unsettled_requests: WeakSet[Request] = WeakSet()


def keep_running_jobs(flush: Callable[..., None], pool: AsynPool) -> None:
    """Celery 5.3 and 5.4 would never hear of the end of these tasks. Up to 5.6 it would give their processes more."""
    running = {key: job for key, job in pool._cache.items() if getattr(job, '_accepted', False)}
    flush(pool)
    pool._cache.update(running)
    processes = {job._worker_pid for job in running.values() if not job.ready()}
    pool._busy_workers.update(each.inqW_fd for each in pool._pool if each.pid in processes)


def requests_in_work() -> list[Request]:
    """Those that the worker will end, whatever becomes of its connection. A shutdown drops what has not begun."""
    goes_on = state.should_stop is None
    active = snapshot_of(state.active_requests)
    return active + [each for each in snapshot_of(unsettled_requests) if goes_on or each.time_start]


def is_merged(request: Request) -> bool:
    """Such a request calls no task (`unique/merged_calls.py`)."""
    return MERGED_HEADER in request.request_dict


def has_task() -> bool:
    """With its connection, Celery may forget the reserved requests and keep the active ones."""
    return bool(state.reserved_requests or state.active_requests)


def snapshot_of(requests: Iterable[Request]) -> list[Request]:
    while True:
        try:
            return list(requests)
        except RuntimeError:
            pass  # Another thread changed the set while it was read.
