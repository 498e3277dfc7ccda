"""Runs one batch of celery-batches in the pool, and finds out how each of its calls has ended.

The app stores the result of each call itself, so this module observes the result backend. The library only logs an
exception of the batch. Here it also fails the calls without a result, whose callers would otherwise wait forever.
"""

from __future__ import annotations

import functools
from typing import Any, Callable

from billiard.einfo import ExceptionInfo
from celery import Task, signals, states
from celery.app.task import Context
from celery.exceptions import Reject, Retry, TaskPredicate
from celery.utils.serialization import get_pickleable_exception

from ..large_values.arguments import LargeArguments
from ..raised_errors import add_description
from ..replacing import Wrapper
from ..shared_with_operator import GIVEN_VALUES_HEADER
from ..stop_notice import StopNotice
from ..unique.awaiting_calls import is_awaited
from ..unique.outcome import Outcome
from ..unique.primary_calls import PrimaryCalls
from ..worker_driven_runs.step_endings import StepEndings


class Call:
    has_begun = False
    is_stored = False
    failure: ExceptionInfo | None = None

    def __init__(self, request: Any) -> None:
        """`request` is the library's `SimpleRequest`. The launcher's wrappers of the backend need a `Context`."""
        self.context = Context(request.request_dict, args=request.args, kwargs=request.kwargs)


class Outcomes:
    """Observes the batches of one task in one process."""

    def __init__(
        self,
        stop_notice: StopNotice,
        canvas_steps: StepEndings,
        arguments: LargeArguments,
        primary_calls: PrimaryCalls,
        task: Task,
    ) -> None:
        self._stop_notice, self._canvas_steps = stop_notice, canvas_steps
        self._arguments, self._primary_calls, self._task = arguments, primary_calls, task
        self._calls: dict[str, Call] = {}
        signals.after_task_publish.connect(self._on_publish, sender=task.name, weak=False)

    def observe(self, requests: list[Any], trace: Callable[[], object]) -> list[tuple[bool, ExceptionInfo | None]]:
        """Returns for each call whether its result was stored, and its failure."""
        backend = self._task.backend  # Each thread has its own.
        observers = vars(backend).setdefault('arpeggio_observers', set())
        if self not in observers:
            observers.add(self)
            backend.store_result = functools.partial(self._store, backend.store_result)
        calls = {request.id: Call(request) for request in requests}
        self._calls.update(calls)
        try:
            trace()
        finally:
            for task_id in calls:
                self._calls.pop(task_id, None)
        for task_id, call in calls.items():
            self._tell_duplicates(call, None if call.failure else Outcome(task_id, states.SUCCESS))
        return [(calls[request.id].is_stored, calls[request.id].failure) for request in requests]

    def follow_calls(self, run: Wrapper, task: Task, of_batch: Context, args: Any, kwargs: Any) -> Any:
        requests = args[0] if args and isinstance(args[0], list) else ()
        # The task may also call itself with a part of its batch, and handle the error.
        calls = ((each, self._calls.get(getattr(each, 'id', ''))) for each in requests)
        own = [(request, call) for request, call in calls if call and not call.has_begun]
        try:
            for request, call in own:
                self._prepare(request, call)
            return run(task, of_batch, args, kwargs)
        except Exception as error:
            unfinished = [call for _, call in own if not (call.is_stored or call.failure)]
            if not isinstance(error, TaskPredicate):
                self._fail(unfinished, error)
            elif isinstance(error, Reject) and error.requeue and self._stop_notice.deadline():
                for call in unfinished:
                    call.failure = info_of(error)
            raise

    def _prepare(self, request: Any, call: Call) -> None:
        call.has_begun = True
        # The library sends no next step, so only the engine can continue a worker-driven run.
        self._canvas_steps.request_takeover(call.context)
        if call.context.get(GIVEN_VALUES_HEADER):
            request.args, request.kwargs = self._arguments.resolve(call.context, request.args, request.kwargs)

    def _fail(self, calls: list[Call], error: Exception) -> None:
        task, info = self._task, info_of(error)
        for call in calls:
            call.failure = info
            self._tell_duplicates(call, Outcome(call.context.id, states.FAILURE, error, info.traceback))
            if task.store_errors_even_if_ignored or not call.context.get('ignore_result', task.ignore_result):
                task.backend.store_result(call.context.id, error, states.FAILURE, info.traceback)

    def _store(
        self,
        store: Callable[..., Any],
        task_id: str,
        result: Any,
        state: str,
        traceback: str | None = None,
        request: object = None,
        **kwargs: Any,
    ) -> Any:
        call = self._calls.get(task_id)
        stored = store(task_id, result, state, traceback=traceback, request=call.context if call else request, **kwargs)
        if call and state in (states.SUCCESS, states.FAILURE):
            call.is_stored = True
            call.failure = None if state == states.SUCCESS else call.failure or info_of(result)
            self._tell_duplicates(call, Outcome(task_id, state, result, traceback))
        return stored

    def _on_publish(self, headers: dict[str, Any] | None = None, **_: object) -> None:
        """With celery-batches, an app retries a call by sending it again under its id."""
        call = self._calls.get((headers or {}).get('id', ''))
        if call:
            call.failure = info_of(Retry())

    def _tell_duplicates(self, call: Call, outcome: Outcome | None) -> None:
        """Only the first outcome of a `unique` call counts."""
        if is_awaited(call.context):
            self._primary_calls.report(self._task, call.context, outcome)


def info_of(error: object) -> ExceptionInfo:
    """The exception must be sent to the main process, and `ExceptionInfo` needs a traceback."""
    if isinstance(error, Exception) and error.__traceback__:
        portable = get_pickleable_exception(error)
        return add_description(ExceptionInfo((type(portable), portable, error.__traceback__)), error)
    try:
        raise error if isinstance(error, Exception) else Exception(error)
    except Exception as raised:
        return info_of(raised)
