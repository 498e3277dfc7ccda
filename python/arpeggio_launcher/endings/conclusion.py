"""Finalizes a task after any kind of end. `WatchedRequest` calls it once for each request, in the main process.

The order is fixed: store the result, write the dead letter, acknowledge or requeue the message, free the slot, record
the attempt event. So a worker that dies in between loses nothing, and whoever sees the end finds the result.

Celery stores REVOKED and frees the slot as soon as it has signalled a terminated task. The other steps wait until its
code has stopped.
"""

from __future__ import annotations

import time
from dataclasses import dataclass, field
from datetime import datetime, timedelta, timezone
from typing import TYPE_CHECKING

from celery import signals, uuid
from celery.exceptions import Reject, WorkerLostError
from celery.worker import state
from celery.worker.request import Request

from ..consuming.call_state import state_of
from ..consuming.message_origin import origin_of
from ..consuming.running_tasks import is_merged, unsettled_requests
from ..consuming.throttle import Refused
from ..ending import Ending, Settlement
from ..pod_status import log
from ..raised_errors import brief
from ..shared_with_operator import INTERRUPTED_ERROR, SENT_AGAIN_HEADER, STOP_WAIT_SECONDS
from ..suspects.losses import PoisonMessage
from .killed_child import MemoryKills

if TYPE_CHECKING:
    from ..attempts.observer import AttemptObserver
    from ..consuming.early_ack_permits import EarlyAckPermits
    from ..consuming.intake import Intake
    from ..dead_letters.failed_messages import FailedMessages
    from ..kept_logs.manager import LogManager
    from ..liveness.ejection import Ejection
    from ..liveness.work_done import WorkDone
    from ..sidecars.lost_attempts import LostAttempts
    from ..unique.primary_calls import PrimaryCalls
    from ..worker_driven_runs.step_endings import StepEndings
    from .final_hooks import FinalHooks
    from .requeues import Requeues


@dataclass(eq=False)
class Conclusion:
    intake: Intake
    attempts: AttemptObserver
    failed_messages: FailedMessages
    requeues: Requeues
    work: WorkDone
    logs: LogManager | None = None
    early: EarlyAckPermits | None = None
    primary_calls: PrimaryCalls | None = None
    canvas_steps: StepEndings | None = None
    ejection: Ejection | None = None
    final_hooks: FinalHooks | None = None
    lost_attempts: LostAttempts | None = None
    kills: MemoryKills = field(default_factory=MemoryKills)
    # The terminated tasks whose code still runs, each with the time at which it is completed regardless.
    stopping: dict[Request, float] = field(default_factory=dict)

    def expect_settlement(self, request: Request, returns: bool) -> None:
        if self.early and request.time_start and not state_of(request).has_ended:
            tag = state_of(request).early_tag = self.intake.tag_of(request)
            self.early.mark_acknowledged(tag, origin_of(request.message))
            if not returns:
                self.attempts.on_early_ack(request)
        self.intake.expect_settlement(request, returns)

    def begin(self, request: Request, ending: Ending) -> None:
        """Runs before Celery handles the end and forgets that the task ran."""
        unsettled_requests.add(request)
        self.work.count_end(request)
        if self.lost_attempts and ending.error:
            self.lost_attempts.watch.check_ports(request)
        if ending.is_early:
            self.attempts.on_terminate(request)
        if self.ejection:
            self.ejection.on_end(request, ending)
        if self.primary_calls:
            self.primary_calls.report_if_final(request, ending)
        if self.canvas_steps:
            self.canvas_steps.claim_if_stopped(request, ending)

    def complete_when_stopped(self, request: Request) -> None:
        self.stopping[request] = time.monotonic() + STOP_WAIT_SECONDS
        if not state_of(request).runs_code:  # It has stopped meanwhile, in another thread.
            self.on_code_stopped(request)

    def on_code_stopped(self, request: Request) -> None:
        call = state_of(request)
        call.runs_code = False
        if self.stopping.pop(request, 0.0) and call.ending:
            self.complete(request, call.ending)

    def complete_overdue(self) -> None:
        for request, deadline in self.stopping.copy().items():
            if time.monotonic() > deadline:
                log(
                    f'{request.name}[{request.id}] still runs {STOP_WAIT_SECONDS} s after it was terminated, '
                    'and no longer counts against any limit: keep its finally blocks short'
                )
                self.on_code_stopped(request)

    def complete_at_exit(self) -> None:
        for request in self.stopping.copy():
            self.on_code_stopped(request)

    def complete(self, request: Request, ending: Ending) -> None:
        """Runs after Celery has handled the end, even if Celery raised."""
        state_of(request).conclude()
        try:
            self._decide(request, ending)
        except Exception as failure:
            log(f'the failure of {request.name}[{request.id}] could not be stored: {failure!r}')
        try:
            self._report_primary(request, ending)
            if ending.has_failed() and not is_merged(request):
                self.failed_messages.keep(request, ending)
            self._settle(request, ending)
        finally:
            unsettled_requests.discard(request)
            self.free_slot(request)
            self._release_permit(request)
            self.attempts.on_end(request, ending)
            if self.logs:
                self.logs.on_end(request, ending)

    def free_slot(self, request: Request) -> None:
        # Celery removes a request by its id, which a retry may have by now.
        if request in state.reserved_requests or request in state.active_requests:
            state.task_ready(request)

    def _report_primary(self, request: Request, ending: Ending) -> None:
        if self.primary_calls:
            self.primary_calls.report_end(request, ending)

    def _release_permit(self, request: Request) -> None:
        if self.early and self.early.running and state_of(request).early_tag in self.early.running:
            self.early.leave(state_of(request).early_tag)
            self.intake.on_permit_released()

    def _decide(self, request: Request, ending: Ending) -> None:
        if isinstance(ending.error, Refused):  # `report-call.lua` limits how often that happens.
            ending.state, ending.details, ending.traceback = 'Requeued', {'error': ending.error.reason}, None
            return
        if ending.settlement is Settlement.REQUEUE or (isinstance(ending.error, Reject) and ending.error.requeue):
            self._requeue_or_fail(request, ending)
            return
        self.requeues.forget(request)
        if ending.state != 'Raised':
            return
        if 'task-retried' in ending.events:  # `retry_on_worker_lost`
            until = time.time() + float(request.task.default_retry_delay or 0)
            ending.state, ending.details['untilMs'] = 'Retrying', int(until * 1000)
        elif 'task-succeeded' in ending.events:  # The process was lost after it had stored the result.
            ending.state, ending.details, ending.traceback = 'Returned', {}, None
        elif isinstance(ending.error, MemoryError):
            _report_failure(request, ending)

    def _requeue_or_fail(self, request: Request, ending: Ending) -> None:
        if self.lost_attempts and self.lost_attempts.requeue_if_lost(request, ending):
            return
        if isinstance(ending.error, Reject) and request._context.get('arpeggio_stop_deadline'):
            _requeue_interrupted(request, ending)
            return
        runs = self.requeues.runs_if_last(request, ending.error)
        if runs is None:
            ending.state = 'Requeued'
            return
        if runs > 1:
            ending.abandon_reason = (
                f'it ran {runs} times, and last ended with {brief(ending.error)}; it is not run again'
            )
            log(f'{request.name}[{request.id}] has failed permanently: {ending.abandon_reason}')
            if isinstance(ending.error, WorkerLostError):  # For that error, a Workflow would send the task again.
                ending.error = PoisonMessage(ending.abandon_reason)
        ending.state, ending.settlement = 'Raised', Settlement.ACKNOWLEDGE
        ending.details = {'error': brief(ending.error)}
        self._report_primary(request, ending)
        _report_failure(request, ending)

    def _settle(self, request: Request, ending: Ending) -> None:
        settlement = ending.settlement
        if isinstance(ending.error, Refused):
            delay = timedelta(milliseconds=ending.error.delay_ms)
            self.intake.return_refused(request, (datetime.now(timezone.utc) + delay).isoformat() if delay else None)
        elif settlement is Settlement.REQUEUE:
            request.reject(requeue=True)
        elif settlement and is_merged(request):  # A dead-letter exchange gets only the primary call.
            request.acknowledge()
        elif settlement is Settlement.REJECT and (ending.state == 'Rejected' or self.requeues.is_late(request.task)):
            request.reject(requeue=False)
        # A task that a cold shutdown has interrupted is not acknowledged, so its message is requeued.
        elif settlement or (ending.state != 'Requeued' and state.should_terminate is None):
            request.acknowledge()


def _requeue_interrupted(request: Request, ending: Ending) -> None:
    """A task that gives itself back to a stopping worker counts against no limit, however often that happens."""
    ending.state, ending.details, ending.traceback = 'Requeued', {'error': INTERRUPTED_ERROR}, None
    if request.acknowledged:  # The broker no longer has the message.
        again = request.task.signature_from_request(request._context)
        # Without the header, a worker on RabbitMQ would drop a redelivery as a copy of the call that has just ended.
        # Its first two items say how often, and since when, the task has been a dead letter.
        headers = again.options.get('headers') or {}
        as_dead_letter = (headers.get(SENT_AGAIN_HEADER) or [0, 0])[:2]
        again.apply_async(headers={**headers, SENT_AGAIN_HEADER: [*as_dead_letter, uuid()]})
    else:
        request.message.is_unbegun = True  # See `on_rabbitmq/republish.py`.


def _report_failure(request: Request, ending: Ending) -> None:
    """What Celery does for a task that has failed for good."""
    error, traceback, task = ending.error, ending.traceback, request.task
    if not ending.is_stored:
        context = request._context
        task.backend.mark_as_failure(request.id, error, traceback, request=context, store_result=request.store_errors)
        about = {'task_id': request.id, 'args': request.args, 'kwargs': request.kwargs}
        signals.task_failure.send(sender=task, exception=error, traceback=traceback, einfo=ending.info, **about)
    if 'task-failed' not in ending.events:
        request.send_event('task-failed', exception=brief(error), traceback=traceback)
