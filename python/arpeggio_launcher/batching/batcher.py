"""Collects the admitted calls of `BatchTask`s in the worker's main process, and gives each free slot a batch of them.

Each call stays a request of its own, which `running_batch.py` concludes. A batch of one runs as any other task does.
`consuming/batch_load.py` says how many calls the worker may fetch, and those that cannot start soon are requeued here.
"""

from __future__ import annotations

import contextlib
import functools
import math
import threading
import time
from typing import Any, Callable, Hashable

from celery.exceptions import Reject, TaskRevokedError
from celery.worker import state
from celery.worker.consumer import Consumer
from celery.worker.request import Request
from celery.worker.worker import WorkController
from kombu.asynchronous import Hub

from ..attempts.observer import AttemptObserver
from ..consuming.batch_load import SOON_SECONDS, batch_load
from ..consuming.call_state import begin_new_attempt, state_of
from ..consuming.intake import Intake, is_shutting_down
from ..consuming.running_tasks import snapshot_of, unsettled_requests
from ..ending import Ending
from ..kept_logs.manager import LogManager
from ..pod import Pod
from ..private_names import JOB_WRITES, allows_speedup
from ..user_app.batched_tasks import is_batch_task
from .batch_keys import batch_key_of
from .call_marks import ALONE, ALONE_AFTER_HOOKS, DUE, CallMarks
from .outcomes import info_of
from .running_batch import RunningBatch

# How long a free slot may wait for calls that are in their queue already.
FILL_SECONDS = 0.05
MIN_POLL_SECONDS, MAX_POLL_SECONDS = 0.001, 0.1
UNDECIDED = 'its batch has ended without an outcome for it'


class Batcher:
    """It also stands in for a request while it waits for a slot, behind the other tasks that wait."""

    def __init__(self, pod: Pod, intake: Intake, marks: CallMarks, attempts: AttemptObserver, logs: LogManager) -> None:
        self._pod = pod
        self._intake = intake
        self._marks = marks
        self._attempts = attempts
        self._logs = logs
        self._worker: WorkController = None
        self._waiting: dict[Hashable, list[Request]] = {}
        # The waiting calls whose marks are not read yet.
        self._arrived: list[Request] = []
        self._running: set[RunningBatch] = set()
        # By task, the size of a batch that has timed out, and the largest size that was allowed then.
        self._timed_out: dict[str, tuple[int, int]] = {}
        # The undecided calls that have started since.
        self._alone: list[Request] = []
        self._awaits_slot = self._is_ticking = False
        # By the monotonic clock, when `_start_due` runs next.
        self._check_at = float('inf')
        self._started_at = self._ended_at = 0.0
        # How long the latest batch was the next to start.
        self._turn_seconds = 0.0
        # A pool of threads ends a batch outside Celery's loop.
        self._lock = threading.RLock()

    def takes(self, request: Request) -> bool:
        call, task = state_of(request), request.task
        if not call.has_batch_key:
            may_share = is_batch_task(task) and not task.arpeggio_shared_runs.blocking_class
            call.has_batch_key, call.batch_key = True, batch_key_of(request) if may_share else None
            batch_load.see(request)
        return call.batch_key is not None

    def add(self, worker: WorkController, request: Request) -> None:
        self._worker = worker
        self._intake.expect_batches(request)
        state_of(request).waits_since = time.monotonic()
        self._arrived.append(request)
        self._enqueue(request, state_of(request).batch_key)

    def _enqueue(self, request: Request, key: Hashable) -> None:
        with self._lock:
            batch_load.add(request)
            self._waiting.setdefault(key, []).append(request)
        self._check_after(0)
        if not self._is_ticking:
            self._is_ticking = True
            self._worker.consumer.timer.call_after(MAX_POLL_SECONDS, self._tick)

    def execute_using_pool(self, pool: Any) -> None:
        """Celery calls this with a free slot, and frees it again for TaskRevokedError."""
        self._awaits_slot = False
        self._check_after(0)
        self._apply_marks()
        requests = [each for each in self._take() if not each.revoked()]
        if not requests:
            raise TaskRevokedError()
        first, now, batch = requests[0], time.monotonic(), None
        # Only the time of a job lets a reduced size grow again.
        is_timed = first.task.name in batch_load.reduced and not state_of(first).is_undecided
        if len(requests) > 1 or state_of(first).has_run_hooks or is_timed:
            with contextlib.suppress(OSError):
                batch = RunningBatch(requests, self._on_end, self._pod.state_folder)
        while not batch and len(requests) > 1:  # The disk is full.
            self._enqueue(requests[-1], key=requests.pop())
        if state_of(first).is_undecided:
            self._marks.delete(first)
            self._alone += [first] if first.task.name in self._timed_out else []
        for request in () if state_of(first).is_undecided else requests:
            seconds = now - state_of(request).waits_since
            self._attempts.on_batch(request, len(requests), seconds, batch_load.reduced.get(first.task.name))
        if not batch:
            first.execute_using_pool(pool)
            return
        self._running.add(batch)
        consumer = self._worker.consumer
        events = consumer.event_dispatcher
        wants_reprs = bool(events and events.enabled and 'task' in (events.groups or {'task'}))
        enforces = self._pod.pool_type in ('prefork', 'gevent') or getattr(first.task, 'arpeggio_is_coroutine', False)
        batch.submit(pool, enforces_limits=enforces, wants_reprs=wants_reprs)
        if pool.uses_semaphore and consumer.hub and _may_write_jobs():
            _write_jobs(consumer.hub, pool._pool)

    def forget_waiting(self, on_close: Callable[..., Any], consumer: Consumer) -> Any:
        """The messages return to their queues when the connection ends, and Celery drops its timers and queued jobs."""
        with self._lock:
            waiting, self._waiting, self._alone = self._waiting, {}, []
            for requests in waiting.values():
                batch_load.remove(requests)
                for request in requests:
                    state.task_ready(request)
                    self._intake.abandon(request)
        closed = on_close(consumer)
        self._awaits_slot, self._is_ticking, self._check_at = False, False, float('inf')
        for batch in list(self._running):
            if not any(each.time_start or each in state.reserved_requests for each in batch.requests):
                self._running.discard(batch)
                batch.close()
        return closed

    def _tick(self) -> None:
        self._is_ticking = bool(self._running or self._waiting or self._alone)
        if self._is_ticking:
            self._worker.consumer.timer.call_after(MAX_POLL_SECONDS, self._tick)
        for batch in list(self._running):
            batch.collect()
        self._apply_marks()
        self._judge_time_outs()
        self._give_back_late()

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
        seconds, slots = due_at - time.monotonic(), self._intake.slots()
        # Only prefork makes a request wait for its slot, and the end of a task does not wake the loop of other pools.
        if seconds <= 0 and not (slots and (worker.pool.uses_semaphore or self._free_slots())):
            seconds = min(MAX_POLL_SECONDS, max(MIN_POLL_SECONDS, (time.monotonic() - self._ended_at) / 10))
        if seconds > 0:
            self._check_after(seconds)
        else:
            self._awaits_slot = True
            self._apply_marks()  # Now, so that a slot that becomes free need not wait for Redis.
            worker.process_task(self)

    def _free_slots(self) -> int:
        """The intake may hold requests back until these calls have left, so those take no slot."""
        held_back = sum(not self._intake.is_dispatched(each) for each in snapshot_of(state.reserved_requests))
        return max(0, self._intake.slots() - batch_load.busy_slots() + held_back)

    def _due_at(self, requests: list[Request]) -> float:
        first, call = requests[0], state_of(requests[0])
        # With calls of several keys, the worker may hold all that it can although no batch is full.
        is_full = len(requests) >= batch_load.size_of(first.task)
        if is_full or call.is_undecided or batch_load.waiting_batches() >= self._intake.slots():
            return call.waits_since
        due_at: float = call.waits_since + first.task.batch_wait
        is_recent = time.monotonic() < max(call.waits_since, self._ended_at) + FILL_SECONDS
        if is_recent and self._intake.is_filling():
            return max(due_at, time.monotonic() + MIN_POLL_SECONDS)
        return due_at

    def _due(self) -> list[tuple[float, Hashable]]:
        """The keys whose batches may start now, in order."""
        due = [(self._due_at(requests), key) for key, requests in self._waiting.items()]
        return sorted((each for each in due if each[0] <= time.monotonic()), key=lambda each: each[0])

    def _take(self) -> list[Request]:
        with self._lock:
            due, now = self._due(), time.monotonic()
            if not due or is_shutting_down():
                return []
            due_at, key = due[0]
            self._started_at, self._turn_seconds = now, now - max(due_at, self._started_at)
            requests = self._waiting[key]
            taken = requests[: batch_load.size_of(requests[0].task)]
            del requests[: len(taken)]
            if not requests:
                del self._waiting[key]
            batch_load.remove(taken)
        return taken

    def _give_back_late(self) -> None:
        """Requeues the batches that would not start soon at the current pace, because another pod may be idle."""
        with self._lock:
            due = self._due()
            if not due or self._intake.prefetches() or is_shutting_down():
                return
            turn_seconds = max(self._turn_seconds, time.monotonic() - max(due[0][0], self._started_at), 1e-6)
            keys = [key for _, key in due[self._free_slots() + int(SOON_SECONDS / turn_seconds) :]]
            late = {key: self._waiting.pop(key) for key in keys if self._may_give_back(self._waiting[key][0])}
            for requests in late.values():
                batch_load.remove(requests)
        if late:
            batch_load.is_quick = False
            returned = [each for requests in late.values() for each in requests]
            self._marks.write([(x, DUE) for x in returned if x.task.batch_wait and not state_of(x).is_undecided])
            kept = self._intake.give_back(returned)
            for key, request in ((key, each) for key, requests in late.items() for each in requests):
                if request in kept:
                    self._enqueue(request, key)
                else:
                    state.task_ready(request)

    def _may_give_back(self, request: Request) -> bool:
        """A call that comes again uses up a rate limit again."""
        return state_of(request).is_undecided or not self._intake.is_limited(request)

    def _on_end(self, batch: RunningBatch, undecided: list[tuple[Request, bool]]) -> None:
        self._running.discard(batch)
        self._ended_at, task = time.monotonic(), batch.requests[0].task
        seconds, size = self._ended_at - batch.began_at, len(batch.requests)
        batch_load.is_quick = seconds < SOON_SECONDS
        if batch.has_timed_out:
            self._timed_out[task.name] = size, batch_load.size_of(task)
        elif not undecided and size >= batch_load.size_of(task) and seconds * 3 < (batch.limit or math.inf):
            self._timed_out.pop(task.name, None)
            batch_load.resize(task, size * 2)
        if not undecided:
            return
        self._started_at = self._ended_at  # The batch's time says nothing about that of its calls.
        self._marks.write([(each, ALONE_AFTER_HOOKS if has_run_hooks else ALONE) for each, has_run_hooks in undecided])
        for request, has_run_hooks in undecided:
            self._run_alone(request, has_run_hooks)

    def _run_alone(self, request: Request, has_run_hooks: bool) -> None:
        if self._intake.has_stopped or is_shutting_down() or request.message.channel.connection is None:
            request.on_failure(info_of(Reject(UNDECIDED, requeue=True)))
            return
        ending = Ending('Requeued', {'error': UNDECIDED})
        self._attempts.on_end(request, ending)
        self._logs.on_end(request, ending)
        state.active_requests.discard(request)
        unsettled_requests.discard(request)
        begin_new_attempt(request, has_run_hooks=has_run_hooks)
        self._enqueue(request, key=request)

    def _apply_marks(self) -> None:
        """One read serves all calls that have arrived since the last."""
        arrived, self._arrived = self._arrived, []
        for request, mark in self._marks.read(arrived):
            call = state_of(request)
            with self._lock:
                others = self._waiting.get(call.batch_key, [])
                if request not in others:
                    continue
                if mark == DUE:
                    call.waits_since -= request.task.batch_wait
                    others.sort(key=lambda each: state_of(each).waits_since)
                    self._check_after(0)
                    continue
                others.remove(request)
                if not others:
                    del self._waiting[call.batch_key]
                batch_load.remove([request])
                begin_new_attempt(request, has_run_hooks=mark == ALONE_AFTER_HOOKS)
                self._enqueue(request, key=request)

    def _judge_time_outs(self) -> None:
        """A batch that has timed out was too large if its calls succeed alone. One that fails later disproves that."""
        if any(each in state.reserved_requests for each in self._alone):
            return
        ended, self._alone = self._alone, []
        for request in ended:
            (size, allowed), attempt = self._timed_out.get(request.task.name, (0, 0)), state_of(request).attempt
            if size and attempt and attempt.event['attempt'] in ('Returned', 'Unstored'):
                batch_load.resize(request.task, size // 2)
            elif size:
                self._timed_out.pop(request.task.name, None)
                batch_load.resize(request.task, allowed)


@functools.lru_cache(maxsize=None)
def _may_write_jobs() -> bool:
    return allows_speedup(JOB_WRITES)


def _write_jobs(hub: Hub, pool: Any) -> None:
    """Sends the waiting jobs to idle processes of the prefork pool, without asking which pipes are writable.

    Celery would first conclude the calls of the batch before, poll, and deliver those of the next batch. The device
    would idle for milliseconds.
    """
    hub.consolidate_callback(list(pool._all_inqueues - pool._busy_workers))
