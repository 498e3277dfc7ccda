"""Reports the outcome of a `unique` task to Redis, which passes it on to the equal calls that were merged into it.

The report (`io/brokers/keyed-queues/end-unique.lua`) comes before the result is stored and the callbacks are sent.
Otherwise a client could see the result, call the task again, and be merged into the finished call. A task that calls
`self.replace` ends when its replacement does (`awaiting_calls.py`). The process that runs the task reports the ends
that Celery's tracer sees. The worker's main process reports the ends that the tracer does not see.
"""

from __future__ import annotations

import contextlib
import sys
import traceback
from typing import Any, Callable, Iterator, Mapping

from billiard.exceptions import TimeLimitExceeded, WorkerLostError
from celery import Task, states
from celery.app.task import Context
from celery.app.trace import TraceInfo
from celery.backends.base import Backend
from celery.canvas import Signature
from celery.exceptions import NotRegistered
from celery.worker import state
from celery.worker.consumer import Consumer
from celery.worker.request import Request
from kombu.message import Message

from ..connections.redis_errors import is_temporary_refusal
from ..connections.refused_writes import refused_writes
from ..consuming.in_flight_record import InFlightRecord
from ..context_state import edit_state, read_state
from ..ending import Ending, replacement_in
from ..large_values.results import ValueNotStored
from ..large_values.sources import ValueUnavailable
from ..pod_status import log
from ..replacing import Wrapper
from ..shared_with_operator import BINARY_HEADER, END_UNIQUE_LUA, UNIQUE_HEADER
from .awaiting_calls import (
    LAST,
    MEMBER,
    AwaitingCall,
    awaiting_calls_of,
    calls_awaiting_body,
    hide_replaced_calls,
    is_awaited,
    marked_replacement,
    replaced_calls_of,
)
from .outcome import NotShared, Outcome, text_of, text_of_unshared
from .watcher import Watcher

# Unique tasks may replace each other without end, and every message of a replacement lists the calls that wait for it.
MAX_NESTED_CALLS = 32
# Its settings encode an outcome that belongs to no task of the app.
BUILT_IN_TASK = 'celery.accumulate'


class PrimaryCalls:
    def __init__(self, in_flight: InFlightRecord) -> None:
        self._prefix = in_flight.prefix
        self._end_unique = in_flight.client.register_script(END_UNIQUE_LUA)
        self.watcher = Watcher(in_flight, self._send)

    def call_and_report(self, call: Wrapper, task: Task, request: Context, args: Any, kwargs: Any) -> Any:
        # A task that calls its own function does so with the same request.
        if not is_awaited(request) or read_state(request).is_in_primary_call:
            return call(task, request, args, kwargs)
        edit_state(request).is_in_primary_call, had_chain = True, bool(request.chain)
        hide_replaced_calls(request)
        try:
            value = call(task, request, args, kwargs)
        finally:
            edit_state(request).is_in_primary_call = False
        self.report(task, request, Outcome(request.id, states.SUCCESS, value), had_chain and not request.chain)
        return value

    def report_raised(
        self, handle: Callable[..., Any], info: TraceInfo, task: Task, request: Context, *args: Any, **kwargs: Any
    ) -> Any:
        if info.state == states.FAILURE and is_awaited(request):
            error = info.retval
            trace = ''.join(traceback.format_exception(type(error), error, error.__traceback__))
            # The merged calls have their own arguments, and their own location for a result.
            if isinstance(error, ValueUnavailable):
                self.report(task, request, None)
            elif isinstance(error, ValueNotStored):
                self.report(task, request, NotShared('the result was not stored'))
            else:
                self.report(task, request, Outcome(request.id, states.FAILURE, error, trace))
        return handle(info, task, request, *args, **kwargs)

    def report_ignored(
        self, handle: Callable[..., Any], info: TraceInfo, task: Task, request: Context, *args: Any, **kwargs: Any
    ) -> Any:
        if is_awaited(request) and replacement_in(info.retval) is None:
            stored_state, meta = read_state(request).last_update or (None, None)
            self.report(task, request, Outcome(request.id, states.IGNORED, meta, stored_state=stored_state))
        return handle(info, task, request, *args, **kwargs)

    def follow_replacement(self, replace: Callable[..., Any], task: Task, sig: Signature) -> Any:
        """The queue learns of the replacement before it is sent, since it may end at once or be an equal call."""
        request = task.request
        if request.is_eager or not is_awaited(request):
            return replace(task, sig)
        calls = awaiting_calls_of(request)
        marked = marked_replacement(task.app, sig, calls[:MAX_NESTED_CALLS])
        for call in calls[MAX_NESTED_CALLS:]:
            self._send(task, call, NotShared(f'more than {MAX_NESTED_CALLS} unique tasks have replaced each other'))
        for call in calls[:MAX_NESTED_CALLS]:
            if call[:2] == (request.get(UNIQUE_HEADER), request.id):
                with _logging_errors(call):
                    self._call_script(call, 'Replaced')
        return replace(task, marked)

    def report_failed_chord(
        self, fail: Callable[..., Any], backend: Backend, callback: Any, exc: BaseException | None = None
    ) -> Any:
        """Celery fails the body of a chord when all its members have ended."""
        error = exc or sys.exc_info()[1]
        for call in calls_awaiting_body(backend.app, callback):
            self._send(backend.app.tasks[BUILT_IN_TASK], call, Outcome(call.id, states.FAILURE, error))
        return fail(backend, callback, exc)

    def report_if_final(self, request: Request, ending: Ending) -> None:
        """Runs in the main process, before Celery handles an end."""
        if is_awaited(request.request_dict) and not _may_run_again(request.task, ending):
            self.report_end(request, ending)

    def report_end(self, request: Request, ending: Ending) -> None:
        """Runs in the main process, once it is known whether the task will run again."""
        if not is_awaited(request.request_dict) or state.should_terminate is not None:
            return
        self.watcher.on_end(request, ending)
        if ending.state == 'Stopped':
            self.report(request.task, request._context, None)
        elif ending.has_failed() and not ending.was_traced:
            outcome = Outcome(request.id, states.FAILURE, ending.error, ending.traceback)
            self.report(request.task, request._context, outcome)

    def report_unknown(
        self, on_unknown: Callable[..., Any], consumer: Consumer, body: Any, message: Message, error: Exception
    ) -> Any:
        headers = message.headers if isinstance(message.headers, Mapping) else {}
        replaced = replaced_calls_of(headers)
        for call in awaiting_calls_of(headers):
            if call.role != MEMBER:
                # An equal call would only send the same replacement again.
                failure = Outcome(call.id, states.FAILURE, NotRegistered(headers.get('task')))
                self._send(consumer.app.tasks[BUILT_IN_TASK], call, failure if call in replaced else None)
        return on_unknown(consumer, body, message, error)

    def report_dropped(self, headers: Mapping[str, Any] | None) -> None:
        """For a message whose task does not run here, and leaves no outcome."""
        for call in awaiting_calls_of(headers) if isinstance(headers, Mapping) else ():
            self._send_gone(call)

    def report(
        self, task: Task, request: Context, outcome: Outcome | NotShared | None, has_cleared_chain: bool = False
    ) -> None:
        """Reports only once: by the time of a second report, a new call may run under the same id."""
        if read_state(request).is_reported:
            return
        edit_state(request).is_reported = True
        goes_on = isinstance(outcome, Outcome) and outcome.status == states.SUCCESS and not has_cleared_chain
        for call in awaiting_calls_of(request):
            if outcome is None or call.role == LAST or (call.role != MEMBER and not goes_on):
                self._send(task, call, outcome, bool(request.get(BINARY_HEADER)))

    def _send(
        self, task: Task, call: AwaitingCall, outcome: Outcome | NotShared | None, is_binary_step: bool = False
    ) -> None:
        if outcome is None:
            self._send_gone(call)
            return
        with _logging_errors(call):
            if self._call_script(call, 'Ended') == b'Wanted':
                self._call_script(call, *_script_args_for(outcome, task, call.id, is_binary_step))

    def _send_gone(self, call: AwaitingCall) -> None:
        with _logging_errors(call):
            self._call_script(call, 'Cancelled' if call.role == MEMBER else 'Gone')

    def _call_script(self, call: AwaitingCall, *how: str) -> Any:
        """A lasting refusal costs no outcome, because a duplicate then runs in place of this call."""
        args = [self._prefix, call.header, call.id, *how]
        return refused_writes.repeat(lambda: self._end_unique(args=args), is_temporary_refusal)


@contextlib.contextmanager
def _logging_errors(call: AwaitingCall) -> Iterator[None]:
    """A report must not fail the task."""
    try:
        yield
    except Exception as error:
        log(f'the outcome of the unique task {call.id} could not be reported, so a duplicate may run: {error!r}')


def record_own_end(
    update: Callable[..., None], task: Task, task_id: Any = None, state: Any = None, meta: Any = None, **kwargs: Any
) -> None:
    """A task may store its end by itself and then raise Ignore. The merged calls must not stay pending."""
    request = task.request
    if is_awaited(request) and task_id in (None, request.id):
        edit_state(request).last_update = (state, meta) if state else None
    update(task, task_id, state, meta, **kwargs)


def _script_args_for(outcome: Outcome | NotShared, task: Task, into: str, is_binary_step: bool) -> tuple[str, str]:
    try:
        if isinstance(outcome, NotShared):
            raise outcome
        return 'Outcome', text_of(outcome._replace(into=into), task, is_binary_step)
    except Exception as reason:  # Without a report, an older call would run after this one.
        return 'Unshared', text_of_unshared(into, reason, task)


def _may_run_again(task: Task, ending: Ending) -> bool:
    """By the task's settings, in any release of Celery."""
    if isinstance(ending.error, WorkerLostError):
        return bool(task.reject_on_worker_lost or getattr(task, 'retry_on_worker_lost', False))
    if isinstance(ending.error, TimeLimitExceeded):
        return bool(task.acks_late and not getattr(task, 'acks_on_timeout', task.acks_on_failure_or_timeout))
    return False
