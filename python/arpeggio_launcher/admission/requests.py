"""Admission control: decides for each received task whether it runs now, waits or fails, before Celery's pool gets it.

A suspect (a task that may have killed a worker) runs alone. A task that has killed too many workers fails, with its
errbacks and its chord, and becomes a dead letter. A task that was cancelled while its message waited does not run, nor
does a redelivered step that has ended. A task with a `rate_limit` waits for a token. Arpeggio's own workers have the
same rules.
"""

from __future__ import annotations

import contextlib
import time
from dataclasses import dataclass
from typing import Any, Callable, NoReturn

from celery.exceptions import TaskRevokedError
from celery.worker import state
from celery.worker.request import Request
from celery.worker.worker import WorkController

from .. import shared_with_operator as shared
from ..attempts.observer import AttemptObserver
from ..attempts.stopping import Withdrawals
from ..batching.batcher import Batcher
from ..batching.buffers import Buffers
from ..connections.redis_errors import REDIS_ERRORS
from ..consuming.call_state import state_of
from ..consuming.in_flight_record import InFlightRecord
from ..consuming.intake import Intake
from ..consuming.message_origin import origin_of
from ..consuming.running_tasks import is_batched
from ..consuming.throttle import Throttle
from ..dead_letters.writer import encode_dead_letter, keep_dead_letter, message_in
from ..ending import Ending
from ..endings.request_hook import RequestHook
from ..pod_status import log
from ..raised_errors import brief, with_facts
from ..suspects.causes import lost_workers_in, read_cause
from ..suspects.isolation import Isolation
from ..suspects.losses import PoisonMessage, deaths_in, why_not_run
from ..unique.primary_calls import PrimaryCalls
from .ended_steps import EndedSteps

RECHECK_SECONDS = 0.2


class NotRun:
    """A placeholder for a request that does not run now. It makes Celery free the slot that it had reserved."""

    def execute_using_pool(self, _pool: object) -> NoReturn:
        raise TaskRevokedError()


@dataclass(eq=False)
class Admission:
    slots: int
    in_flight: InFlightRecord
    withdrawals: Withdrawals
    intake: Intake
    isolation: Isolation
    requests: RequestHook
    attempts: AttemptObserver
    primary_calls: PrimaryCalls
    buffers: Buffers
    batcher: Batcher
    ended_steps: EndedSteps
    throttle: Throttle
    _unused_slots: int = 0

    def admit_to_batch(self, await_slot: Callable[..., Any], worker: WorkController, request: Request) -> Any:
        """With prefork, other requests wait for a slot before they are admitted."""
        if request is self.batcher or not self.batcher.takes(request):
            return await_slot(worker, request)
        return self.batcher.add(worker, request) if self._decide(worker, request) else None

    def admit(self, process_task: Callable[..., Any], worker: WorkController, request: Request) -> Any:
        if request is self.batcher:
            return process_task(worker, request)
        may_run = self._decide(worker, request)
        if may_run and self.batcher.takes(request):
            self.batcher.add(worker, request)
            return self._free_slot(process_task, worker)
        if may_run and is_batched(request):
            self.buffers.add(request, runs_alone=bool(self.isolation.running))
            return self._free_slot(process_task, worker)
        return process_task(worker, request) if may_run else self._free_slot(process_task, worker)

    def _decide(self, worker: WorkController, request: Request) -> bool:
        self.requests.watch(request)  # A task's own Strategy need not make its requests through the hook.
        self.throttle.mark(request)
        try:
            return self._may_run(worker, request)
        except REDIS_ERRORS as error:
            return self._may_run_without_redis(worker, request, error)

    def _free_slot(self, process_task: Callable[..., Any], worker: WorkController) -> None:
        """Loops instead of recursing: Celery passes the slot on within the call, and hundreds in a row may not run."""
        self._unused_slots += 1
        if self._unused_slots > 1:
            return
        try:
            while self._unused_slots > 0:
                process_task(worker, NotRun())
                self._unused_slots -= 1
        finally:
            self._unused_slots = 0

    def _may_run(self, worker: WorkController, request: Request) -> bool:
        headers, isolation = request.message.headers or {}, self.isolation
        if state_of(request).is_ahead:  # See `batching/overlap.py`.
            self.in_flight.mark_begun(self.intake.tag_of(request))
        if self.ended_steps.includes(request):
            self._drop(request)
            return False
        error = why_not_run(headers)
        if error:
            self._give_up(worker, request, error)
            return False
        if self.withdrawals.includes(request):
            state.revoked.add(request.id)  # So Celery does not run it.
        if not self._has_rate(worker, request):
            return False
        suspicion = isolation.suspicion_in(headers)
        if suspicion or isolation.running or isolation.waiting:
            isolation.acquit_ended()
            if self._others_beside(request) >= isolation.max_concurrency(
                suspicion.concurrency if suspicion else self.slots
            ):
                self._wait_for_others(worker, request)
                return False
            self.in_flight.mark_begun(self.intake.tag_of(request))
        if suspicion:
            isolation.running[request] = suspicion
        return True

    def _drop(self, request: Request) -> None:
        log(f'{request.name}[{request.id}] was redelivered and is not run again: the step has already ended')
        self.primary_calls.report_dropped(request.request_dict)
        request.acknowledge()
        state.task_ready(request)

    def _has_rate(self, worker: WorkController, request: Request) -> bool:
        """A task that waits for a token is no suspect if the worker dies.

        The limit also applies while Redis is down.
        """
        limits = self.intake.rate_limits
        may_begin = limits.may_begin(worker, request)
        with contextlib.suppress(*REDIS_ERRORS):
            if not may_begin:
                self.in_flight.mark_waiting(self.intake.tag_of(request))
            elif state_of(request).has_waited_for_token:
                self.in_flight.mark_begun(self.intake.tag_of(request))
        if not may_begin:
            limits.keep(worker, request)
        return may_begin

    def _may_run_without_redis(self, worker: WorkController, request: Request, error: Exception) -> bool:
        """A task waits if it or another task here is a suspect: nobody could tell later which one killed the worker."""
        headers, isolation = request.message.headers or {}, self.isolation
        call = state_of(request)
        is_marked = shared.SUSPECT_HEADER in headers or why_not_run(headers)
        if call.has_waited or is_marked or isolation.running or isolation.waiting:
            if not call.has_logged_wait:
                call.has_logged_wait = True
                why = 'a task on this worker is suspected of having crashed an earlier worker'
                log(f'{request.name}[{request.id}] waits for Redis, because {why}: {error}')
            self._wait_for_others(worker, request)
            return False
        log(f'starting a task without checking whether it was cancelled, because Redis is unavailable: {error}')
        return self._has_rate(worker, request)

    def _others_beside(self, request: Request) -> int:
        return sum(
            each is not request and each not in self.isolation.waiting and self.intake.is_dispatched(each)
            for each in list(state.reserved_requests)
        )

    def _wait_for_others(self, worker: WorkController, request: Request) -> None:
        state_of(request).has_waited = True
        with contextlib.suppress(*REDIS_ERRORS):
            self.in_flight.mark_waiting(self.intake.tag_of(request))
        if not self.isolation.waiting:
            worker.consumer.timer.call_after(RECHECK_SECONDS, self._try_again, (worker,))
        self.isolation.waiting.append(request)

    def _try_again(self, worker: WorkController) -> None:
        requests, self.isolation.waiting = self.isolation.waiting, []
        for request in requests:
            worker.process_task(request)

    def _give_up(self, worker: WorkController, request: Request, error: Exception) -> None:
        """Fails the task, after waiting for the cause of the last death: a container may restart
        before it is recorded.
        """
        headers = request.message.headers
        workers = lost_workers_in(headers, deaths_in(headers) if isinstance(error, PoisonMessage) else 1)
        cause, is_awaited = read_cause(self.in_flight.client, self.in_flight.prefix, workers)
        call = state_of(request)
        call.awaits_cause_until = call.awaits_cause_until or time.monotonic() + shared.CAUSE_WAIT_MS / 1000
        if is_awaited and time.monotonic() < call.awaits_cause_until:
            self._wait_for_others(worker, request)
        else:
            self._fail(request, type(error)(f'{cause}: {error}'))

    def _fail(self, request: Request, error: Exception) -> None:
        is_poison = isinstance(error, PoisonMessage) and shared.MAX_DEATHS_HEADER not in request.message.headers
        log(f'{request.name}[{request.id}] is not run: {error}')
        backend, ending = request.task.backend, Ending('Raised', {'error': brief(error)}, error)
        if is_poison:
            self._keep_dead_letter(request, error)
            self.primary_calls.report_end(request, ending)
        else:  # Its Workflow decides what follows, which says nothing about an equal call.
            self.primary_calls.report_dropped(request.request_dict)
        if not isinstance(error, PoisonMessage):
            with_facts(error, exc_forbidden_by='onLost')
        backend.mark_as_failure(request.id, error, request=request._context, store_result=request.store_errors)
        request.acknowledge()
        state.task_ready(request)
        self.attempts.on_end(request, ending)

    def _keep_dead_letter(self, request: Request, error: Exception) -> None:
        entry = self.in_flight.entry_of(self.intake.tag_of(request)).decode()
        if entry:
            letter = encode_dead_letter('Poison', str(error), message_in(entry), request)
            keep_dead_letter(self.in_flight, origin_of(request.message), letter)
