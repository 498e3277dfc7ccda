"""Runs the function of a `BatchTask` for several calls at once, in the pool's process, thread or greenlet.

The function runs inside Celery's tracer for the first call of a batch. The other calls then pass through the tracer
too, and get their outcomes in place of a run. So Celery itself retries each call, and sends its callbacks. Only a
success for which Celery would just store the result skips the tracer: those are stored together.
"""

from __future__ import annotations

import functools
import itertools
import pickle
import time
from typing import Any, Callable, Iterable

from celery import Task, current_app, states
from celery.app import trace
from celery.app.task import Context
from celery.exceptions import Reject, Retry, SoftTimeLimitExceeded, TaskPredicate

from ..endings.ending import brief
from ..large_values.arguments import LargeArguments
from ..memory.failed_tasks import free_variables
from ..replacing import Wrapper
from ..shared_with_operator import GIVEN_VALUES_HEADER

# If this many single calls fail alike, and none has succeeded, the others fail with that error too.
ALIKE_FAILURES = 3
# The state of a call whose outcome is not known yet.
UNKNOWN = object()
METHODS_OF_ONE_CALL = ('retry', 'replace', 'add_to_chord', 'update_state')


class RetryEach(Retry):
    """Stands for `self.retry` in a batch. Each call is retried by itself."""

    send: Callable[[], Any]


class NeedsOwnRun(Exception):
    """The function has used a method that makes sense for only one call, so its batch is split."""


class RunAgain(BaseException):
    """Leaves the tracer without an outcome."""


class Call:
    value: Any = UNKNOWN
    # What Celery's tracer has returned, once the call has ended.
    end: Any = None
    # That of an exception in `value`. Calls share the exception, and each would add its frames.
    traceback: Any = None

    def __init__(self, fields: dict[str, Any], embed: dict[str, Any] | None) -> None:
        self.fields, self.embed = fields, embed or {}
        self.args: Any = list(fields['args'])

    @property
    def context(self) -> Context:
        return Context(self.fields, **self.embed)


class Batch:
    def __init__(self, calls: list[Call]) -> None:
        # The calls for which the function runs next, and those that were split off.
        self.part: list[Call] = []
        self.later = [calls[:]]
        self.failures: list[str] = []
        self.has_succeeded = False
        # Whether the function runs for several calls now.
        self.is_shared = False


class SharedRuns:
    """Serves one task. Without a pool's parts, it stores each result by itself."""

    def __init__(self, task: Task, arguments: LargeArguments, parts: Any) -> None:
        self._task = task
        self._arguments = arguments
        self._parts = parts
        # By the identity of its arguments, which its `Context` keeps, each call that is in the tracer.
        self._traced: dict[int, tuple[Batch, Call | None]] = {}
        task.arpeggio_outcome_of = self._outcome_of
        for name in METHODS_OF_ONE_CALL:
            setattr(task, name, functools.partial(self._call_method, name))

    def run(self, calls: list[Call], trace_call: Callable[..., Any], wants_reprs: bool) -> None:
        batch = Batch(calls)
        while batch.later and not self._is_context_dead():
            # The largest part is the likeliest to tell an outage from bad calls in a row.
            batch.part = max(batch.later, key=len)
            batch.later.remove(batch.part)
            began = time.monotonic()
            self._trace(batch, batch.part[0], trace_call)
            others = batch.part[1:]
            if others and others[0].value is UNKNOWN:  # The first call has ended before the function ran.
                batch.later.append(others)
                continue
            if self._parts:
                self._parts.batch_results.store(self._task, others, time.monotonic() - began, wants_reprs)
            for call in others:
                if call.end is None and not (isinstance(call.value, Exception) and self._is_context_dead()):
                    self._trace(batch, call, trace_call)

    def return_known_value(self, run: Wrapper, task: Task, request: Context, args: Any, kwargs: Any) -> Any:
        batch, call = self._traced.get(id(request.args), (None, None))
        if not (batch and call) or batch.is_shared:
            return run(task, request, args, kwargs)
        # An item that the app's own `__call__` has converted runs alone, because the batch has the items as sent.
        if task.arpeggio_split(args, kwargs)[0] is not task.arpeggio_split(request.args, request.kwargs)[0]:
            if call.value is UNKNOWN:
                _split(batch, 1)
            else:
                self._traced[id(request.args)] = batch, None
        elif self._parts and call.value is not UNKNOWN and not isinstance(call.value, Exception):
            return call.value
        return run(task, request, args, kwargs)

    def _outcome_of(self, args: Any, kwargs: Any) -> Any:
        task, request = self._task, self._task.request
        batch, call = self._traced.get(id(request.args), (None, None))
        if not (batch and call) or batch.is_shared:
            return task.__class__.arpeggio_outcome_of(task, args, kwargs)
        while call.value is UNKNOWN:
            self._run_part(batch, request, args, kwargs)
        if isinstance(call.value, RetryEach):
            return call.value.send()
        return call.value.with_traceback(call.traceback) if isinstance(call.value, Exception) else call.value

    def _trace(self, batch: Batch, call: Call, trace_call: Callable[..., Any]) -> None:
        fields = call.fields
        self._traced[id(call.args)] = batch, call
        try:
            body = (call.args, fields['kwargs'], call.embed)
            call.end = trace_call(self._task.name, fields['id'], fields, body, None, None)
        except RunAgain:
            return
        finally:
            del self._traced[id(call.args)]
        if self._parts:
            self._parts.final_hooks.note_traced(fields, call.end)

    def _run_part(self, batch: Batch, request: Context, args: Any, kwargs: Any) -> None:
        """Either finds the outcomes of the current part, or halves it."""
        task = self._task
        item, args, kwargs = task.arpeggio_split(args, kwargs)
        items = [item, *self._other_items(batch)]
        batch.is_shared = len(items) > 1
        if batch.is_shared:  # The function may change what it gets, and then run again. `__call__` may add arguments.
            sent = {id(each) for each in (item, *request.args, *request.kwargs.values())}
            items[0], *args = (_copy(each) if id(each) in sent else each for each in (item, *args))
            kwargs = {name: _copy(each) if id(each) in sent else each for name, each in kwargs.items()}
        try:
            if batch.is_shared and task.track_started and not task.ignore_result:
                task.update_state(state=states.STARTED, meta={'hostname': request.hostname})
            results = task.arpeggio_run_items(items, args, kwargs)
        except Exception as raised:
            error = raised
        else:
            batch.has_succeeded = True
            _conclude(batch.part, results)
            return
        finally:
            batch.is_shared = False
        self._on_error(batch, error)

    def _other_items(self, batch: Batch) -> list[Any]:
        items = []
        for call in batch.part[1:]:
            args, kwargs = _copy((call.args, call.fields['kwargs']))
            try:
                if GIVEN_VALUES_HEADER in call.fields:
                    args, kwargs = self._arguments.resolve(call.context, args, kwargs)
                items.append(self._task.arpeggio_split(args, kwargs)[0])
            except SoftTimeLimitExceeded:
                raise
            except Exception:  # It fails in its own tracer.
                batch.part.remove(call)
                batch.later.append([call])
        return items

    def _on_error(self, batch: Batch, error: Exception) -> None:
        size = len(batch.part)
        if size > 1 and self._parts and self._parts.dead_contexts.check(self._task, 'a batch'):
            raise RunAgain
        if size == 1:
            batch.failures.append(brief(error))
        is_outage = batch.failures.count(brief(error)) >= ALIKE_FAILURES and not batch.has_succeeded
        if isinstance(error, SoftTimeLimitExceeded) or (isinstance(error, Reject) and error.requeue):
            is_outage = True
        # These say something about one call, and a single call has already sent its retry or its replacement.
        elif isinstance(error, TaskPredicate):
            is_outage = False
        if is_outage:
            batch.part += itertools.chain(*batch.later)
            batch.later = []
        if is_outage or size == 1 or isinstance(error, RetryEach):
            _conclude(batch.part, itertools.repeat(error))
        else:
            free_variables(error)
            _split(batch, (size + 1) // 2)

    def _is_context_dead(self) -> bool:
        return bool(self._parts and self._parts.replacement.last_task_id is not None)

    def _call_method(self, name: str, *args: Any, **kwargs: Any) -> Any:
        task = self._task
        method = functools.partial(getattr(task.__class__, name), task)
        batch, _ = self._traced.get(id(task.request.args), (None, None))
        if not (batch and batch.is_shared):
            return method(*args, **kwargs)
        if _needs_own_run(task, batch.part, name, args, kwargs):
            raise NeedsOwnRun(f'{task.name} has called self.{name} for a batch, so its calls run one by one')
        if name == 'retry':
            retry = RetryEach()
            retry.send = functools.partial(method, *args, **kwargs)
            if kwargs.get('throw', True):
                raise retry
            return retry
        if (args[0] if args else kwargs.get('task_id')) not in (None, task.request.id):
            return method(*args, **kwargs)
        kwargs.pop('task_id', None)
        for call in batch.part[1:]:
            task.push_request(**vars(call.context))
            try:
                method(None, *args[1:], **kwargs)
            finally:
                task.pop_request()
        return method(None, *args[1:], **kwargs)


def _needs_own_run(task: Task, calls: list[Call], method: str, args: Any, kwargs: Any) -> bool:
    if method == 'update_state':  # A client that waits would take a final state for its outcome.
        return (args[1] if len(args) > 1 else kwargs.get('state')) in states.READY_STATES
    if method != 'retry' or args or kwargs.get('args') or (kwargs.get('kwargs') and not all(c.args for c in calls)):
        return True  # New arguments of a retry have the item of one call.
    # With no retry left, `retry` raises an error. The calls of a batch have equal counts.
    limit = task.max_retries if kwargs.get('max_retries') is None else kwargs['max_retries']
    return limit is not None and task.request.retries >= limit


def _copy(value: Any) -> Any:
    try:
        return pickle.loads(pickle.dumps(value))
    except (pickle.PickleError, TypeError, AttributeError):  # The app's own serializer can give any object.
        return value


def _split(batch: Batch, size: int) -> None:
    if len(batch.part) > size:
        batch.later.append(batch.part[size:])
        del batch.part[size:]


def _conclude(calls: list[Call], values: Iterable[object]) -> None:
    for call, value in zip(calls, values):
        call.value = value
        if isinstance(value, Exception):
            call.traceback = value.__traceback__


def run_calls(name: str, _id: str, messages: list[tuple[Any, Any]], is_fast: bool, wants_reprs: bool) -> list[Any]:
    """The pool's job, which begins with the arguments of Celery's. Returns each call's end, or None to run it again."""
    calls = [Call(*each) for each in messages]
    trace_call = trace.fast_trace_task if is_fast else trace.trace_task_ret
    current_app.tasks[name].arpeggio_shared_runs.run(calls, trace_call, wants_reprs)
    return [call.end for call in calls]
