"""Tracks which requests a worker is still running. Celery forgets some of them when it loses its broker connection."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Callable, Collection, Iterable
from weakref import WeakSet

from celery.worker import state
from celery.worker.request import Request

from ..shared_with_operator import MERGED_HEADER
from .batch_load import batch_load
from .call_state import state_of

if TYPE_CHECKING:
    from celery.concurrency.asynpool import AsynPool

# Requests that Celery does not count as active, although their messages must not go back to their queues: they wait
# for a thread or process of the pool, or their tasks are ending.
unsettled_requests: WeakSet[Request] = WeakSet()
# The names of the tasks whose calls go to the buffers of celery-batches (`batching/buffers.py`).
batched_tasks: set[str] = set()


def keep_running_jobs(flush: Callable[..., None], pool: AsynPool) -> None:
    """Wraps the prefork pool's `flush`, so that the pool still knows its running jobs afterwards.

    Without this, Celery 5.3 and 5.4 would miss the ends of those jobs. Up to 5.6, Celery would also give more tasks to
    the processes that run them. And all releases would forget a job whose process has not reported the start yet.
    """
    kept = {key: job for key, job in pool._cache.items() if _is_kept(job)}
    if not all(job._accepted for job in kept.values()):
        pool.maintain_pool()  # The job of a dead process then waits again, and its pipe is replaced.
    waiting = [job for job in pool.outbound_buffer if job._job in kept]
    flush(pool)
    pool._cache.update(kept)
    pool.outbound_buffer.extend(waiting)
    for job in kept.values():
        job.arpeggio_is_kept = True
    processes = {job._worker_pid or job._write_to.pid for job in kept.values() if not (job.ready() or job in waiting)}
    pool._busy_workers.update(each.inqW_fd for each in pool._pool if each.pid in processes)


def keep_waiting_jobs_unsent(create_process: Callable[..., Any], pool: AsynPool, index: int) -> Any:
    """Celery marks a dead process's job as written to its replacement, although the job waits in the pool again."""
    for job in pool.outbound_buffer:
        job._write_to = None
    return create_process(pool, index)


def skip_exiting_process(track: Callable[..., None], pool: AsynPool, process: Any, hub: Any) -> None:
    """Keeps a reconnect from crashing the worker while a process is exiting but is not yet reaped.

    Celery has set its copy of the process's sentinel descriptor to None, and would add that to the event loop. The
    pool's `maintain_pool` timer reaps the process.
    """
    if getattr(process, '_sentinel_poll', True) is not None:
        track(pool, process, hub)


def unreported_requests() -> list[Request]:
    """The requests that a prefork process has been sent and will run, but whose start it has not reported yet."""
    reserved = snapshot_of(state.reserved_requests)
    return [each for each in reserved if each._apply_result and _is_unreported(each._apply_result())]


def _is_kept(job: Any) -> bool:
    """A job that was kept once is kept even if its process has died since, because nothing requeues its message."""
    return getattr(job, '_accepted', False) or _is_unreported(job) or hasattr(job, 'arpeggio_is_kept')


def _is_unreported(job: Any) -> bool:
    process = getattr(job, '_write_to', None)
    return bool(process and not job._accepted and process._is_alive())


def requests_in_work() -> list[Request]:
    """The requests that the worker will finish even if its connection breaks. A shutdown drops unstarted ones."""
    goes_on = state.should_stop is None
    active = snapshot_of(state.active_requests)
    unsettled = {*snapshot_of(unsettled_requests), *unreported_requests()}
    return active + [each for each in unsettled if goes_on or each.time_start]


def running_requests() -> set[Request]:
    """The active requests, and the terminated ones that still clean up, which Celery no longer counts."""
    ending = [(each, state_of(each).ending) for each in snapshot_of(unsettled_requests)]
    return {*snapshot_of(state.active_requests), *(each for each, end in ending if end and end.is_early)}


def is_merged(request: Request) -> bool:
    """Whether the request is a duplicate of a `unique` call, which runs no task (`unique/merged_calls.py`)."""
    return MERGED_HEADER in request.request_dict


def is_batched(request: Request) -> bool:
    return bool(batched_tasks) and request.task.name in batched_tasks and not is_merged(request)


def slots_taken_by(requests: Collection[Request]) -> float:
    """A call of celery-batches takes no slot, or no batch could be larger than the pod's concurrency."""
    count = sum(not is_batched(each) for each in snapshot_of(requests)) if batched_tasks else len(requests)
    return count - batch_load.excess() if batch_load.calls else count


def has_task() -> bool:
    """With its connection, Celery may forget the reserved requests and keep the active ones."""
    return bool(state.reserved_requests or state.active_requests)


def snapshot_of(requests: Iterable[Request]) -> list[Request]:
    while True:
        try:
            return list(requests)
        except RuntimeError:
            pass  # Another thread changed the set while it was read.
