"""Reports the final end of a survivor to the lines of its queue (`io/brokers/key-lines/end-unique.lua`).

That comes before its result is stored and its callbacks are sent: whoever learns of the end and calls the task again
gets a new run. What Celery's tracer sees is reported where the task runs, any other end by the main process.
"""

from __future__ import annotations

import functools
import traceback
from typing import TYPE_CHECKING, Any, Callable, Mapping

from billiard.exceptions import TimeLimitExceeded, WorkerLostError
from celery import Celery, Task, states
from celery.app.task import Context
from celery.app.trace import TraceInfo, task_has_custom
from celery.worker import state
from celery.worker.consumer import Consumer
from celery.worker.request import Request
from kombu.message import Message

from ..endings.ending import Ending, replacement_in
from ..large_values.results import ValueNotStored
from ..large_values.sources import ValueUnavailable
from ..pod_status import log
from ..shared_with_operator import BINARY_HEADER, END_UNIQUE_LUA, MERGED_HEADER, UNIQUE_HEADER
from .outcome import NotShared, Outcome, text_of, text_of_unshared

if TYPE_CHECKING:
    from ..books_of_held_messages import Books

# The attribute of a task's request that has the state and the value of its last `update_state`.
OWN_END = 'arpeggio_stored_end'


class Survivors:
    def __init__(self, books: Books) -> None:
        self._prefix = books.prefix
        self._end_unique = books.client.register_script(END_UNIQUE_LUA)

    def watch_all_tasks(self, app: Celery) -> None:
        """Around the outermost code of the app, which may still change the value or retry."""
        for task in app.tasks.values():
            if task_has_custom(task, '__call__'):
                type(task).__call__ = self._reporting(task, type(task).__call__)
            else:
                task.run = self._reporting(task, task.run)

    def report_raised(
        self, handle: Callable[..., Any], info: TraceInfo, task: Task, request: Context, *args: Any, **kwargs: Any
    ) -> Any:
        if request.get(UNIQUE_HEADER):
            error = info.retval
            trace = ''.join(traceback.format_exception(type(error), error, error.__traceback__))
            # The merged calls have their own arguments, and their own place for a result.
            if isinstance(error, ValueUnavailable):
                self._report(task, request, None)
            elif isinstance(error, ValueNotStored):
                self._report(task, request, NotShared('it was not stored'))
            else:
                self._report(task, request, Outcome(request.id, states.FAILURE, error, trace))
        return handle(info, task, request, *args, **kwargs)

    def report_ignored(
        self, handle: Callable[..., Any], info: TraceInfo, task: Task, request: Context, *args: Any, **kwargs: Any
    ) -> Any:
        """The lines do not follow a replacement, which may go to any queue."""
        if request.get(UNIQUE_HEADER):
            is_replaced = replacement_in(info.retval) is not None
            stored_state, meta = request.get(OWN_END) or (None, None)
            outcome = Outcome(request.id, states.IGNORED, meta, stored_state=stored_state)
            self._report(task, request, NotShared('it was replaced') if is_replaced else outcome)
        return handle(info, task, request, *args, **kwargs)

    def report_if_final(self, request: Request, ending: Ending) -> None:
        """In the main process, before Celery hears of an end."""
        if UNIQUE_HEADER in request.request_dict and not _may_run_again(request.task, ending):
            self.report_end(request, ending)

    def report_end(self, request: Request, ending: Ending) -> None:
        """In the main process, when it is known what becomes of the task."""
        if UNIQUE_HEADER not in request.request_dict or state.should_terminate is not None:
            return
        if ending.state == 'Stopped':
            self._report(request.task, request._context, None)
        elif ending.has_failed() and not ending.was_traced:
            outcome = Outcome(request.id, states.FAILURE, ending.error, ending.traceback)
            self._report(request.task, request._context, outcome)

    def report_unknown(
        self, on_unknown: Callable[..., Any], consumer: Consumer, body: Any, message: Message, error: Exception
    ) -> Any:
        self.report_dropped(message.headers)
        return on_unknown(consumer, body, message, error)

    def report_dropped(self, headers: Mapping[str, Any] | None) -> None:
        """For a message whose task does not run here, and leaves no outcome."""
        if isinstance(headers, Mapping) and headers.get(UNIQUE_HEADER):
            self._send(headers[UNIQUE_HEADER], headers.get('id'), None)

    def _reporting(self, task: Task, call: Callable[..., Any]) -> Callable[..., Any]:
        @functools.wraps(call)
        def call_and_report(*args: Any, **kwargs: Any) -> Any:
            request = task.request
            # A task that calls its own function does so with the same request.
            if not request.get(UNIQUE_HEADER) or request.get('arpeggio_survives'):
                return call(*args, **kwargs)
            request.arpeggio_survives = True
            try:
                value = call(*args, **kwargs)
            finally:
                request.arpeggio_survives = False
            self._report(task, request, Outcome(request.id, states.SUCCESS, value))
            return value

        return call_and_report

    def _report(self, task: Task, request: Context, outcome: Outcome | NotShared | None) -> None:
        """Only once: by the time of a second report, a new call may run under the same id."""
        if not request.get('arpeggio_is_reported'):
            request.arpeggio_is_reported = True
            words = None if outcome is None else functools.partial(_words_for, outcome, task, request)
            self._send(request.get(UNIQUE_HEADER), request.id, words)

    def _send(self, header: Any, task_id: Any, words: Callable[[], tuple[str, str]] | None) -> None:
        def say(*how: str) -> Any:
            return self._end_unique(args=[self._prefix, header, task_id, *how])

        try:
            if not words:
                say('Gone')
            elif say('Ended') == b'Wanted':
                say(*words())
        except Exception as error:  # Nothing here may fail the task.
            log(f'the end of the unique task {task_id} could not be reported, so an equal call may run: {error!r}')


def note_own_end(
    update: Callable[..., None], task: Task, task_id: Any = None, state: Any = None, meta: Any = None, **kwargs: Any
) -> None:
    """A task may store its end by itself and then raise Ignore. The merged calls must not stay pending."""
    request = task.request
    if request.get(UNIQUE_HEADER) and task_id in (None, request.id):
        setattr(request, OWN_END, (state, meta) if state else None)
    update(task, task_id, state, meta, **kwargs)


def drop_headers(headers: dict[str, Any], **_: object) -> None:
    """Hears `before_task_publish`. Celery copies headers to a retry, and many apps to all tasks that they send."""
    headers.pop(UNIQUE_HEADER, None)
    headers.pop(MERGED_HEADER, None)


def _words_for(outcome: Outcome | NotShared, task: Task, request: Context) -> tuple[str, str]:
    try:
        if isinstance(outcome, NotShared):
            raise outcome
        return 'Outcome', text_of(outcome, task, bool(request.get(BINARY_HEADER)))
    except Exception as reason:  # Without a report, an older call would run after this one.
        return 'Unshared', text_of_unshared(request.id, reason, task)


def _may_run_again(task: Task, ending: Ending) -> bool:
    """By the task's settings, in any release of Celery."""
    if isinstance(ending.error, WorkerLostError):
        return bool(task.reject_on_worker_lost or getattr(task, 'retry_on_worker_lost', False))
    if isinstance(ending.error, TimeLimitExceeded):
        return bool(task.acks_late and not getattr(task, 'acks_on_timeout', task.acks_on_failure_or_timeout))
    return False
