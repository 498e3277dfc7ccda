"""Collects the admitted calls of `BatchTask`s in the worker's main process, and gives each free slot a batch of them.

Each call stays a request of its own, which the pool's callbacks reach through `RunningBatch`. A batch of one runs as
any other task does. `consuming/batch_load.py` says how many calls the worker may hold.
"""

from __future__ import annotations

import threading
import time
import traceback
import weakref
from typing import TYPE_CHECKING, Any, Callable, Hashable

from celery.exceptions import Reject, TaskRevokedError, TimeLimitExceeded, WorkerLostError
from celery.worker import state
from celery.worker.consumer import Consumer
from celery.worker.request import Request
from celery.worker.worker import WorkController

from ..consuming.batch_load import batch_load
from ..consuming.intake import is_shutting_down
from ..consuming.running_tasks import unsettled_requests
from ..endings.ending import Ending, error_in
from ..endings.watched_request import conclude_if_ended
from ..pod_status import log
from ..user_app.batched_tasks import is_batch_task
from .batch_keys import batch_key_of
from .outcomes import info_of
from .shared_runs import run_calls

if TYPE_CHECKING:
    from ..worker_parts import WorkerParts

# How long a free slot may wait for calls that are in their queue already.
FILL_SECONDS = 0.05
MIN_POLL_SECONDS, MAX_POLL_SECONDS = 0.001, 0.1
LOST = 'the process of its batch has ended'


class Batcher:
    """It also stands in for a request while it waits for a slot, behind the other tasks that wait."""

    def __init__(self, parts: WorkerParts) -> None:
        self._parts = parts
        self._worker: WorkController = None
        self._waiting: dict[Hashable, list[Request]] = {}
        self._running: set[RunningBatch] = set()
        self._awaits_slot = False
        # By the monotonic clock, when `_start_due` runs next.
        self._check_at = float('inf')
        self._ended_at = 0.0
        # A pool of threads ends a batch outside Celery's loop.
        self._lock = threading.RLock()

    def takes(self, request: Request) -> bool:
        if not hasattr(request, 'arpeggio_batch_key'):
            request.arpeggio_batch_key = batch_key_of(request) if is_batch_task(request.task) else None
            batch_load.see(request)
        return request.arpeggio_batch_key is not None

    def add(self, worker: WorkController, request: Request) -> None:
        self._worker = worker
        self._parts.intake.expect_batches(request)
        self._enqueue(request, request.arpeggio_batch_key)

    def _enqueue(self, request: Request, key: Hashable) -> None:
        request.arpeggio_waits_since = time.monotonic()
        with self._lock:
            batch_load.add(request)
            self._waiting.setdefault(key, []).append(request)
        self._check_after(0)

    def execute_using_pool(self, pool: Any) -> None:
        """Celery calls this with a free slot, and frees it again for TaskRevokedError."""
        self._awaits_slot = False
        self._check_after(0)
        requests = [each for each in self._take() if not each.revoked()]
        if not requests:
            raise TaskRevokedError()
        if len(requests) == 1:
            requests[0].execute_using_pool(pool)
            return
        batch = RunningBatch(requests, self)
        with self._lock:
            self._running.add(batch)
            batch_load.start(requests)
        events = self._worker.consumer.event_dispatcher
        batch.submit(pool, wants_reprs=bool(events and events.enabled and 'task' in (events.groups or {'task'})))

    def forget_waiting(self, on_close: Callable[..., Any], consumer: Consumer) -> Any:
        """The messages return to their queues when the connection ends, and Celery drops its timers and queued jobs."""
        with self._lock:
            waiting, self._waiting = self._waiting, {}
            for requests in waiting.values():
                batch_load.remove(requests)
                for request in requests:
                    self._abandon(request)
        closed = on_close(consumer)
        self._awaits_slot, self._check_at = False, float('inf')
        for batch in list(self._running):
            if not any(each in state.reserved_requests for each in batch.requests):
                self.on_end(batch)
        return closed

    def _abandon(self, request: Request) -> None:
        if request.acknowledged:  # It was to run again, and the broker no longer has it.
            request.on_failure(info_of(WorkerLostError(LOST)))
        else:
            state.task_ready(request)
            self._parts.intake.abandon(request)

    def _check_after(self, seconds: float) -> None:
        """Even 0 lets the loop deliver the other messages of a claim first."""
        due_at = time.monotonic() + seconds
        if due_at < self._check_at and self._waiting and not self._awaits_slot:
            self._check_at = due_at
            self._worker.consumer.timer.call_after(seconds, self._start_due, (due_at,))

    def _start_due(self, check_at: float) -> None:
        if check_at != self._check_at:  # An earlier check has replaced this one.
            return
        self._check_at, worker = float('inf'), self._worker
        if self._awaits_slot or not self._waiting or is_shutting_down():
            return
        with self._lock:
            due_at = min(map(self._due_at, self._waiting.values()), default=0.0)
        seconds, slots = due_at - time.monotonic(), self._parts.intake.slots()
        # Only prefork makes a request wait for its slot, and the end of a task does not wake the loop of other pools.
        if seconds <= 0 and not (slots and (worker.pool.uses_semaphore or batch_load.busy_slots() < slots)):
            seconds = min(MAX_POLL_SECONDS, max(MIN_POLL_SECONDS, (time.monotonic() - self._ended_at) / 10))
        if seconds > 0:
            self._check_after(seconds)
        else:
            self._awaits_slot = True
            worker.process_task(self)

    def _due_at(self, requests: list[Request]) -> float:
        first = requests[0]
        since: float = first.arpeggio_waits_since
        # With calls of several keys, the worker may hold all that it can although no batch is full.
        is_full = len(requests) >= first.task.batch_size or batch_load.waiting_batches() >= self._parts.intake.slots()
        if is_full or first.arpeggio_batch_key is None:
            return since
        due_at: float = since + first.task.batch_wait
        if time.monotonic() < max(since, self._ended_at) + FILL_SECONDS and self._parts.intake.is_filling():
            return max(due_at, time.monotonic() + MIN_POLL_SECONDS)
        return due_at

    def _take(self) -> list[Request]:
        with self._lock:
            due = {key: self._due_at(requests) for key, requests in self._waiting.items()}
            key = min(due, key=due.__getitem__, default=None)
            if not due or due[key] > time.monotonic() or is_shutting_down():
                return []
            requests = self._waiting[key]
            taken = requests[: requests[0].task.batch_size]
            del requests[: len(taken)]
            if not requests:
                del self._waiting[key]
            batch_load.remove(taken)
        return taken

    def on_end(self, batch: RunningBatch) -> None:
        with self._lock:
            if batch in self._running:
                self._running.remove(batch)
                self._ended_at = time.monotonic()
                batch_load.end(batch.requests)

    def run_alone(self, request: Request) -> None:
        """Nobody knows which call has ended the process. Alone, that one fails as any other task does."""
        if self._parts.intake.has_stopped:  # The worker restarts, and the operator makes the call a suspect.
            return
        if is_shutting_down() or request.message.channel.connection is None:
            request.on_failure(info_of(WorkerLostError(LOST) if request.acknowledged else Reject(LOST, requeue=True)))
            return
        self._parts.attempts.on_end(request, Ending('Requeued', {'error': LOST}))
        for name in ('attempt', 'batch_index', 'batch_size', 'runs_code'):
            vars(request).pop(f'arpeggio_{name}', None)
        state.active_requests.discard(request)
        unsettled_requests.discard(request)
        request.time_start = request.worker_pid = request._apply_result = request.arpeggio_batch_key = None
        self._enqueue(request, key=request)


class RunningBatch:
    def __init__(self, requests: list[Request], batcher: Batcher) -> None:
        self.requests = requests
        self._batcher = batcher

    def submit(self, pool: Any, wants_reprs: bool) -> None:
        requests, task = self.requests, self.requests[0].task
        for index, request in enumerate(requests):
            request.arpeggio_batch_index, request.arpeggio_batch_size = index, len(requests)
            request.arpeggio_runs_code = True
        if not pool.uses_semaphore:  # Only prefork drops the jobs that have not begun when a connection ends.
            unsettled_requests.update(requests)
        messages = [(each.request_dict, each._payload[2]) for each in requests]
        hard, soft = requests[0].time_limits
        job = pool.apply_async(
            run_calls,
            args=(task.name, requests[0].id, messages, task.app.use_fast_trace_task, wants_reprs),
            accept_callback=self._on_accepted,
            timeout_callback=self._on_timeout,
            error_callback=self._on_failure,
            callback=self._on_return,
            soft_timeout=soft or task.soft_time_limit,
            timeout=hard or task.time_limit,
        )
        reference = None if job is None else weakref.ref(job)
        for request in requests:
            request._apply_result = reference

    def _on_accepted(self, *args: Any, **kwargs: Any) -> None:
        for request in self.requests:
            request.on_accepted(*args, **kwargs)

    def _on_return(self, ends: Any) -> None:
        if isinstance(ends, tuple):  # See `endings/escaped_errors.py`.
            self._on_failure(ends[1])
            return
        self._batcher.on_end(self)
        for request, end in zip(self.requests, ends):
            if end is not None:
                _tell(request.on_success, end)
            elif not request.arpeggio_has_ended:
                self._batcher.run_alone(request)

    def _on_timeout(self, soft: bool, timeout: float) -> None:
        for request in self.requests[:1] if soft else self._cut_off():
            _tell(request.on_timeout, soft, timeout)

    def _on_failure(self, info: Any) -> None:
        """The process has died, or was ended for a time limit or for one of the calls."""
        is_final = isinstance(error_in(info), TimeLimitExceeded)
        for request in self._cut_off():
            if is_final or request.arpeggio_has_ended or request.arpeggio_stopped_as:
                _tell(request.on_failure, info)
            else:
                self._batcher.run_alone(request)

    def _cut_off(self) -> list[Request]:
        """Concludes the calls that had ended in the process, and returns the others."""
        self._batcher.on_end(self)
        return [each for each in self.requests if not (each.arpeggio_is_in_hooks or conclude_if_ended(each))]


def _tell(callback: Callable[..., Any], *args: Any) -> None:
    """An error in the handling of one call's end must not keep the others from ending."""
    try:
        callback(*args)
    except Exception:
        log(f'Celery could not handle the end of a call in a batch: {traceback.format_exc()}')
