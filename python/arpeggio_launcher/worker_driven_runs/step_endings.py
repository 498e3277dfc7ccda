"""Wraps the end of each step of a worker-driven run, a small canvas whose workers send each next step.

The operator may take such a run over at any time, and no step may be sent twice. So before Celery sends the next steps
or stores the result, the worker claims the sole right to continue (`results/step_claims.py`). If the claim is granted,
Celery continues the canvas as usual. Otherwise the next steps are removed from the request, and the operator's engine
sends them. The engine also takes over if a task does something that the run's record in Redis cannot express.

Most successes are claimed later, by the script that also sends the next steps (`one_trip_steps.py`).
"""

from __future__ import annotations

from operator import length_hint
from traceback import format_exc
from typing import Any, Callable, Mapping

from billiard.exceptions import Terminated, WorkerLostError
from celery import Task, states
from celery.app import trace
from celery.app.routes import MapRoute
from celery.app.task import Context
from celery.backends.base import Backend
from celery.canvas import Signature
from celery.exceptions import ChordError, NotRegistered, Reject
from celery.worker.consumer import Consumer
from celery.worker.request import Request
from kombu.exceptions import EncodeError
from kombu.message import Message

from ..context_state import edit_state, read_state
from ..ending import Ending
from ..replacing import Wrapper
from ..request_placeholders import placeholders
from ..request_placeholders.children import add_children
from ..request_placeholders.successors import (
    drop_successors,
    has_changed_successors,
    pass_to_engine,
    remember_successors,
)
from ..results.ignored_results import is_unread
from ..results.step_claims import (
    DUPLICATE,
    FAILED,
    GRANTED,
    STOPPED,
    SUCCEEDED,
    UNRECORDED,
    CanvasStep,
    Claims,
    canvas_step_of,
    request_of_run,
)
from ..shared_with_operator import CANVAS_HEADER, KEY_HEADER, STEP_ID_HEADER
from .one_trip_steps import OneTripSteps, PendingEnd

STEP_HEADERS = (KEY_HEADER, CANVAS_HEADER, STEP_ID_HEADER)
# Only the engine knows what follows these errors. For example, it repeats an attempt whose process was lost.
STOPPING_ERRORS = (WorkerLostError, Terminated, Reject, NotRegistered)
ALWAYS_STORABLE = (type(None), str, int, float)
STOPPED_STATES = ('Stopped', 'Ignored', 'Rejected')
# How Celery begins the ChordError for a body that it could not send, although no member has failed.
UNSENT_BODY_ERRORS = ('Callback error', 'Join error')


class StepEndings:
    def __init__(self, claims: Claims, one_trip: OneTripSteps) -> None:
        self._claims = claims
        self._one_trip = one_trip

    def call_before_start(self, call: Wrapper, task: Task, request: Context, args: Any, kwargs: Any) -> Any:
        if request.get(CANVAS_HEADER):
            remember_successors(request)
        return call(task, request, args, kwargs)

    def call_and_claim(self, call: Wrapper, task: Task, request: Context, args: Any, kwargs: Any) -> Any:
        # A task that calls its own function does so with the same request.
        if read_state(request).is_in_claim:
            return call(task, request, args, kwargs)
        is_step = request.get(CANVAS_HEADER)
        if is_step:
            edit_state(request).is_in_claim = True
            remember_successors(request)
        try:
            value = call(task, request, args, kwargs)
        finally:
            edit_state(request).has_returned = True
        if is_step:
            self.claim_success(task, _size_if_encodable(task, request, value))
        return value

    def claim_success(self, task: Task, value_bytes: int = 0) -> None:
        request = task.request
        step = _step_of(request)
        if not step:
            return
        # The audit would take a successor that the task has removed for lost, and send it.
        outcome = STOPPED if has_changed_successors(request) else SUCCEEDED
        if self._one_trip.can_end(task, request, outcome, value_bytes):
            edit_state(request).pending_end = PendingEnd(task, request, step)
        elif not self._may_continue(step, request, outcome):
            pass_to_engine(request)
            add_children(task)

    def _claim_and_send(self, pending: PendingEnd, request: Context) -> None:
        if self._may_continue(pending.step, request, SUCCEEDED):
            for message in pending.messages:
                message.send()
        else:
            request.chain, request.children[:] = pending.chain, pending.children
            pass_to_engine(request)
            add_children(pending.task)

    def mark_as_done(
        self,
        mark: Callable[..., None],
        backend: Backend,
        task_id: str,
        result: object,
        request: Context | None = None,
        *args: Any,
        **kwargs: Any,
    ) -> None:
        result = None if read_state(request).drops_value else result
        pending = _take_pending_end(request, task_id)
        if pending:
            if self._one_trip.end(pending, backend, request, result):
                return
            # The script's reply may be lost, and its run may have finished and lost its record since.
            if self._verdict(pending.step, request, SUCCEEDED) == UNRECORDED and pending.is_stored(backend, task_id):
                return
            self._claim_and_send(pending, request)
        step, verdict = (read_state(request).claims or {}).get(SUCCEEDED, (None, ''))
        # The step's own result comes last: after it, neither the audit nor a redelivery makes up for anything.
        if step and 'children' in step.header and _owns_result(backend, step, verdict, states.SUCCESS):
            of_run = request_of_run(step)
            backend.store_result(of_run.id, result, states.SUCCESS, request=of_run)
        mark(backend, task_id, result, request, *args, **kwargs)
        if step and verdict == GRANTED and step.encoded_id != task_id:
            self._claims.keep_result(step, backend.prepare_expires(None, float))
        for unsent in read_state(request).unsent_steps:
            _propagate_failure(backend, *unsent)

    def mark_as_failure(
        self,
        mark: Callable[..., None],
        backend: Backend,
        task_id: str,
        exc: BaseException,
        traceback: str | None = None,
        request: Context | None = None,
        *args: Any,
        **kwargs: Any,
    ) -> None:
        step = _step_of(request) if isinstance(request, Context) and request.id == task_id else None
        ends_run = False
        if step:
            _take_pending_end(request, task_id)  # Its messages are not sent, and the errbacks must not join them.
            outcome = STOPPED if isinstance(exc, STOPPING_ERRORS) else FAILED
            if not self._may_continue(step, request, outcome):
                drop_successors(request)
            verdict = self._verdict(step, request, outcome)
            is_final = verdict == UNRECORDED or (outcome == FAILED and not step.header.get('defersFailure'))
            ends_run = is_final and _owns_result(backend, step, verdict, states.FAILURE)
        mark(backend, task_id, exc, traceback, request, *args, **kwargs)
        if step and ends_run:
            of_run = Context(id=step.header['resultId'])
            backend.store_result(of_run.id, exc, states.FAILURE, traceback=traceback, request=of_run)

    def mark_as_revoked(self, mark: Callable[..., None], backend: Backend, *args: Any, **kwargs: Any) -> None:
        if isinstance(kwargs.get('request'), Context):
            self._stop(kwargs['request'])
        mark(backend, *args, **kwargs)

    def claim_if_stopped(self, request: Request, ending: Ending) -> None:
        """Runs in the main process. Celery stores nothing for some of these ends."""
        if ending.state in STOPPED_STATES and CANVAS_HEADER in request.request_dict:
            self._stop(request._context)

    def _stop(self, request: Context) -> None:
        step = _step_of(request)
        if step and not self._may_continue(step, request, STOPPED):
            drop_successors(request)

    def on_unknown_task(
        self, on_unknown: Callable[..., Any], consumer: Consumer, body: Any, message: Message, error: Exception
    ) -> Any:
        self.claim_dropped(message.headers)
        return on_unknown(consumer, body, message, error)

    def claim_dropped(self, headers: object) -> None:
        """For a message of which Celery makes no request."""
        step = canvas_step_of(headers.get('id'), headers) if isinstance(headers, Mapping) else None
        if step:
            self._claims.claim(step, STOPPED, is_chord_member=False)

    def fail_unsent(self, parent: Task, request: Context, exc: Exception) -> None:
        """Ends a step that `parent` could not send, so that the operator does not send it either.

        Its errbacks follow when the parent's result is stored, because a takeover waits only briefly for that result.
        """
        traceback = format_exc()
        self.mark_as_failure(_store_failure, parent.backend, request.id, exc, traceback, request)
        edit_state(parent.request).unsent_steps += ((request, exc, traceback),)

    def fail_body(self, fail: Callable[..., Any], backend: Backend, callback: Any, exc: Any = None) -> Any:
        """The record counts a chord's body as sent once all members have succeeded, so it needs an end of its own."""
        is_unsent = isinstance(exc, ChordError) and str(exc).startswith(UNSENT_BODY_ERRORS)
        body = Context(callback.options.get('headers') or {}, id=callback.options.get('task_id'))
        if is_unsent and _step_of(body):
            self.mark_as_failure(_store_failure, backend, body.id, exc, request=body)
            if (read_state(body).claims or {})[FAILED][1] not in (GRANTED, UNRECORDED):
                return None
        return fail(backend, callback, exc)

    def signature_for_retry(
        self, make: Callable[..., Signature], task: Task, request: Context | None = None, *args: Any, **options: Any
    ) -> Signature:
        """Keeps the headers of the step, also if the app gives its own. Celery 5.2 would keep none."""
        request = request or task.request
        if not _step_of(request):
            return make(task, request, *args, **options)
        # The audit expects the step in its recorded queue, and the workers of another queue may not claim steps.
        if options.get('queue') not in (None, _queue_of(request)) or has_changed_successors(request):
            self.request_takeover(request)
        sig = make(task, request, *args, **options)
        sig.options['headers'] = {**(sig.options.get('headers') or {}), **_step_headers_of(request)}
        return sig

    def replace(self, replace: Callable[..., Any], task: Task, sig: Signature) -> Any:
        """One task in the same queue takes over the step and its claim. The engine follows any other replacement."""
        request = task.request
        if not _step_of(request) or has_changed_successors(request) or not _can_be_step(task, sig):
            self.request_takeover(request)
            return replace(task, sig)
        headers = {**(sig.options.get('headers') or {}), **_step_headers_of(request)}
        # Celery would join the rest of the chain with `|`, which moves steps into the bodies of chords.
        chain, request.chain = request.chain, None
        try:
            return replace(task, sig.clone().set(headers=headers, ignore_result=False, chain=chain))
        finally:
            request.chain = chain

    def add_to_chord(self, add: Callable[..., Any], task: Task, *args: Any, **kwargs: Any) -> Any:
        """The record does not list the added member, so the audit would take the body for lost."""
        if task.request.chord:
            self.request_takeover(task.request)
        return add(task, *args, **kwargs)

    def request_takeover(self, request: Context) -> None:
        """For a task that is still running. Without a record no engine follows the run, so Celery keeps it."""
        step = _step_of(request)
        if step and not self._may_continue(step, request, STOPPED):
            pass_to_engine(request)
            placeholders.show(request)

    def _may_continue(self, step: CanvasStep, request: Context, outcome: str) -> bool:
        verdict = self._verdict(step, request, outcome)
        return verdict == UNRECORDED or (verdict == GRANTED and outcome != STOPPED)

    def _verdict(self, step: CanvasStep, request: Context, outcome: str) -> str:
        """Celery may report one end twice. A success becomes a failure if its value cannot be sent or stored."""
        state = edit_state(request)
        claims = state.claims = state.claims or {}
        if outcome not in claims:
            claims[outcome] = step, self._claims.claim(step, outcome, bool(request.chord))
        return claims[outcome][1]


def _size_if_encodable(task: Task, request: Context, value: object) -> int:
    """About how many bytes the value has. Celery would raise its EncodeError only after the success is claimed."""
    if isinstance(value, ALWAYS_STORABLE) or not _step_of(request):
        return len(value) if isinstance(value, str) else 0
    try:
        return length_hint(task.backend.encode(task.backend.encode_result(value, states.SUCCESS)))
    except EncodeError:
        if not is_unread(task.app, request):
            raise
        edit_state(request).drops_value = True
        return 0


def _take_pending_end(request: Any, task_id: str) -> PendingEnd | None:
    pending: PendingEnd | None = read_state(request).pending_end
    if pending is None or request.id != task_id:
        return None
    edit_state(request).pending_end = None
    return pending


def _step_of(request: Context) -> CanvasStep | None:
    return None if request.is_eager else canvas_step_of(request.id, request)


def _step_headers_of(request: Context) -> dict[str, Any]:
    own = {name: request.get(name) for name in STEP_HEADERS if request.get(name)}
    return {**own, **placeholders.headers_of(request)}


def _queue_of(request: Context) -> Any:
    return (request.delivery_info or {}).get('routing_key')


def _can_be_step(task: Task, sig: Signature) -> bool:
    """Whether a replacement is one task that gets the step's id and queue. No router function is called."""
    app, router, queue = task.app, task.app.amqp.router, _queue_of(task.request)
    if sig.subtask_type or sig.id or not all(isinstance(each, MapRoute) for each in router.routes or ()):
        return False
    declared = app.tasks[sig.task]._get_exec_options() if sig.task in app.tasks else {}
    options = {**declared, **sig.options}
    if options.get('exchange') or options.get('routing_key'):
        return False
    route = router.route({'queue': options.get('queue')}, sig.task)
    return getattr(route.get('queue'), 'name', None) == queue and not route.get('exchange')


def _owns_result(backend: Backend, step: CanvasStep, verdict: str, state: str) -> bool:
    """Whether this worker stores the outcome under the id of the canvas. Ask before the step's own result is stored."""
    if 'resultId' not in step.header:
        return False
    # The first execution may have died before its results, or it may have ended in another way.
    if verdict == DUPLICATE:
        stored = backend.get_task_meta(step.encoded_id, cache=False)['status']
        return stored == state or stored not in states.READY_STATES
    return verdict in (GRANTED, UNRECORDED)


def _store_failure(backend: Backend, task_id: str, exc: BaseException, traceback: str | None, request: Context) -> None:
    backend.store_result(task_id, exc, states.FAILURE, traceback=traceback, request=request)


def _propagate_failure(backend: Backend, request: Context, exc: Exception, traceback: str) -> None:
    """Ends the later ids, reports to the chord and calls the errbacks, unless the claim has left that to the engine."""
    try:
        if request.chain or request.chord or request.errbacks:
            backend.mark_as_failure(request.id, exc, traceback, request)
    except Exception:  # Celery would fail the step before, which has succeeded.
        trace.logger.exception('The failure of task %s[%s] could not be passed on', request.task, request.id)
