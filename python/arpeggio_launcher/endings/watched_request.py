"""A subclass of Celery's `Request` that funnels every way in which a task can end into one call of `Conclusion`.

Celery may report two ends for one task; only the first counts. While Celery handles it, a call to acknowledge or reject
the message is only recorded, as are the events that Celery sends. `Conclusion` then settles the message.
"""

from __future__ import annotations

import contextlib
from threading import get_ident
from typing import Any, Callable, ClassVar, Iterator

from billiard.einfo import ExceptionInfo
from celery.app import trace
from celery.exceptions import TaskRevokedError, TimeLimitExceeded, WorkerLostError
from celery.worker import state as worker_state
from celery.worker.request import Request

from ..cluster_clock import cluster_clock
from ..consuming.call_state import state_of
from ..consuming.running_tasks import snapshot_of
from ..ending import Ending, Settlement, ending_by, error_in, storable
from ..pod_status import log
from ..raised_errors import with_facts
from ..shared_with_operator import NO_SECOND_RUN
from ..step_ids import LOST_ERRORS, is_of_workflow, step_id_of
from .conclusion import Conclusion

# Later releases store a result if the message asks for it.
OBEYS_MESSAGE = hasattr(trace, 'get_actual_ignore_result')


class WatchedRequest(Request):
    """Mixed in above the application's own request class. The prefix `arpeggio_` avoids name clashes."""

    arpeggio_conclusion: ClassVar[Conclusion]

    def maybe_expire(self) -> Any:
        is_step_on_fast_clock = cluster_clock.offset_ms() > 0 and step_id_of(self.id, self.request_dict)
        if is_step_on_fast_clock and self.expires and cluster_clock.expiry_now_ms() <= self.expires.timestamp() * 1000:
            return None
        return super().maybe_expire()

    def on_accepted(self, *args: Any, **kwargs: Any) -> None:
        conclusion, call = self.arpeggio_conclusion, state_of(self)
        if conclusion.intake.has_stopped:  # It was prefetched, and returns to its queue.
            raise TaskRevokedError('the task is not started, because its worker restarts')
        call.thread = get_ident()
        if not call.has_ended:
            conclusion.attempts.on_start(self)
            if conclusion.primary_calls:
                conclusion.primary_calls.watcher.on_start(self)
            call.kills_before = conclusion.kills.so_far()
        try:
            super().on_accepted(*args, **kwargs)
        except NotImplementedError:  # It was terminated while it waited for a thread, and will not begin.
            self._announce_revoked('terminated', True, None, False)
            raise
        if call.has_ended:  # With prefork, the end of a short task may arrive before its start.
            conclusion.free_slot(self)
        if call.overlap:
            call.overlap.on_start(self)

    def on_success(self, outcome: tuple[Any, Any, Any], **kwargs: Any) -> Any:
        overlap = state_of(self).overlap
        if overlap and overlap.defers_end(self, outcome):
            return None
        if outcome[0]:
            return super().on_success(outcome, **kwargs)  # It calls `on_failure`.
        return _end(self, Ending(_state_of_success(self)), super().on_success, outcome, **kwargs)

    def on_failure(self, exc_info: ExceptionInfo, *args: Any, **kwargs: Any) -> Any:
        call = state_of(self)
        if not call.stopped_as:  # Otherwise an exit is that of the process which the worker has ended.
            if _conclude_if_lost_after_raising(self, error_in(exc_info)):
                return None
            exc_info = storable(exc_info)
            if not call.has_ended:
                self.arpeggio_conclusion.kills.explain(exc_info, error_in(exc_info), call.kills_before)
                _forbid_second_run(self, error_in(exc_info))
        ending = ending_by(exc_info, was_traced=kwargs.get('return_ok', False))
        # For a task that has raised this error, Celery would end the whole worker, with the message unsettled.
        with contextlib.suppress(*([MemoryError] if isinstance(ending.error, MemoryError) else [])):
            return _end(self, ending, super().on_failure, exc_info, *args, **kwargs)

    def on_timeout(self, soft: bool, timeout: float) -> Any:
        if soft:
            return super().on_timeout(soft, timeout)
        ending = Ending('Raised', {'error': f'TimeLimitExceeded({timeout})'}, TimeLimitExceeded(timeout))
        return _end(self, ending, super().on_timeout, soft, timeout)

    def _announce_revoked(self, reason: str, *args: Any, **kwargs: Any) -> Any:
        ending = Ending('Stopped', {'error': reason}, is_early=state_of(self).runs_code and bool(self.time_start))
        return _end(self, ending, super()._announce_revoked, reason, *args, **kwargs)

    def _announce_cancelled(self, *args: Any, **kwargs: Any) -> Any:
        if state_of(self).is_in_hooks:  # Celery would store RETRY over its outcome.
            return None
        return _end(self, Ending('Requeued'), super()._announce_cancelled, *args, **kwargs)

    def terminate(self, pool: Any, signal: Any = None) -> Any:
        batch = state_of(self).batch
        if batch and batch.withdraw(self, signal):
            return None
        with _stopping(self, 'Stopped'):
            return super().terminate(pool, signal)

    def cancel(self, *args: Any, **kwargs: Any) -> Any:
        _conclude_if_in_hooks(self)
        with _stopping(self, 'Requeued'):
            return super().cancel(*args, **kwargs)

    def acknowledge(self) -> None:
        # An early acknowledgement waits until the call leaves its batch, which may end without an outcome for it.
        call = state_of(self)
        if (not call.batch or call.has_ended) and _is_due(self, Settlement.ACKNOWLEDGE):
            super().acknowledge()

    def reject(self, requeue: bool = False) -> None:
        if _is_due(self, Settlement.REQUEUE if requeue else Settlement.REJECT):
            super().reject(requeue)

    def send_event(self, type: str, **fields: Any) -> Any:
        ending = state_of(self).ending
        if ending:
            ending.events.add(type)
        return super().send_event(type, **fields)


def conclude_before_terminating(terminate: Callable[..., Any], *args: Any, **kwargs: Any) -> Any:
    """Wraps the cold shutdown. Older releases cancel no task before it."""
    for request in snapshot_of(worker_state.active_requests):
        if isinstance(request, WatchedRequest):
            _conclude_if_in_hooks(request)
    return terminate(*args, **kwargs)


def _conclude_if_in_hooks(request: WatchedRequest) -> None:
    conclusion = request.arpeggio_conclusion
    # If the app itself acknowledges late, Celery runs a plain task again whose hooks were killed.
    may_repeat = conclusion.requeues.is_late(request.task) and not step_id_of(request.id, request.request_dict)
    if not may_repeat:
        conclude_if_ended(request)


def _conclude_if_lost_after_raising(request: WatchedRequest, error: BaseException) -> bool:
    """The task has stored its own error or sent its retry. Celery would store another, and call errbacks again."""
    hooks = request.arpeggio_conclusion.final_hooks
    ending = hooks.ending_of(request) if hooks and isinstance(error, WorkerLostError) else None
    if not ending or ending.state == 'Returned' or not conclude_if_ended(request):
        return False
    log(f'{request.name}[{request.id}] keeps its outcome, although its process died afterwards: {error}')
    if 'error' in ending.details:
        event = 'task-retried' if ending.state == 'Retrying' else 'task-failed'
        request.send_event(event, exception=ending.details['error'], traceback='')
    return True


def conclude_if_ended(request: WatchedRequest) -> bool:
    """Concludes a task whose process has noted its end, and has not reported it. Returns whether there is a note."""
    hooks = None if state_of(request).has_ended else request.arpeggio_conclusion.final_hooks
    ending = hooks.ending_of(request) if hooks else None
    if ending:
        state_of(request).is_in_hooks = request._already_cancelled = True
        ending.state = _state_of_success(request) if ending.state == 'Returned' else ending.state
        # An app may want a failed message to go to its dead-letter exchange.
        is_rejected = ending.has_failed() and not _acknowledges_failures(request.task)
        ending.settlement = Settlement.REJECT if is_rejected else Settlement.ACKNOWLEDGE
        _end(request, ending, worker_state.task_ready, request)
    return bool(ending)


def _acknowledges_failures(task: Any) -> bool:
    own = getattr(task, 'acks_on_failure', None)
    return bool(task.acks_on_failure_or_timeout if own is None else own)


def _forbid_second_run(request: WatchedRequest, error: BaseException) -> None:
    """The operator sends a step again after its process has died, unless the error says otherwise."""
    task = request.task
    is_forbidden = not task.acks_late or task.reject_on_worker_lost is False
    if is_forbidden and type(error).__name__ in LOST_ERRORS and is_of_workflow(request.id, request.request_dict):
        error.args = (f'{error} ({NO_SECOND_RUN})',)
        with_facts(error, exc_forbidden_by='app')


def _state_of_success(request: WatchedRequest) -> str:
    fields = request.request_dict
    is_result_requested = OBEYS_MESSAGE and fields.get('ignore_result') is False
    is_ignored = request.task.ignore_result and not (is_result_requested or step_id_of(request.id, fields))
    return 'Unstored' if is_ignored or state_of(request).is_unstored else 'Returned'


def _end(request: WatchedRequest, ending: Ending, celerys_part: Callable[..., Any], *args: Any, **kwargs: Any) -> Any:
    conclusion, call = request.arpeggio_conclusion, state_of(request)
    if call.has_ended:
        if not ending.is_early:
            conclusion.on_code_stopped(request)
        return celerys_part(*args, **kwargs)
    call.end(ending)
    conclusion.begin(request, ending)
    try:
        return celerys_part(*args, **kwargs)
    finally:
        if ending.is_early:
            conclusion.complete_when_stopped(request)
        else:
            conclusion.complete(request, ending)


def _is_due(request: WatchedRequest, settlement: Settlement) -> bool:
    """Whether the message is to be settled now."""
    ending = state_of(request).ending
    if request.acknowledged:
        return False
    if ending:
        ending.settlement = ending.settlement or settlement
        return False
    request.arpeggio_conclusion.expect_settlement(request, returns=settlement is Settlement.REQUEUE)
    return True


@contextlib.contextmanager
def _stopping(request: WatchedRequest, state: str) -> Iterator[None]:
    """With greenlets, the task may end before Celery has announced why."""
    before = state_of(request).stopped_as
    if request.time_start:
        state_of(request).stop_as(state)
    try:
        yield
    except NotImplementedError:  # A pool of threads: the task goes on.
        state_of(request).stopped_as = before
        raise
