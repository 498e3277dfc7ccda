"""Takes one call of a batch through Celery's tracer in three parts, so that shared runs fit in between.

`begin` does what the tracer does before the function, `trace` is the tracer without that and without `task_postrun`,
and `close` sends that signal. The parts of a call share its `CallVariables`.
"""

from __future__ import annotations

import contextlib
import functools
import os
import pickle
import time
from typing import Any, Callable, Iterator

from celery import Task, signals, states
from celery._state import _task_stack
from celery.app import trace
from celery.app.task import Context

from ..large_values.results import record_time_limit
from ..replacing import Wrapper
from ..step_ids import step_id_of
from .call_variables import CallVariables

# The entry of a call for which no shared run has returned.
UNKNOWN = object()
# The calls that are in the tracer, by the identity of their arguments, which the tracer's request keeps.
traced: dict[int, Call] = {}


class Call:
    # Its entry of the returned list, and the traceback of an exception there, which other calls may share.
    value: Any = UNKNOWN
    traceback: Any = None
    has_begun = False
    # Whether an earlier job has run its `before_start`. `task_prerun` is sent again, to set up this process.
    skips_before_start = False
    # Whether its first hooks have left the arguments as they were sent, and whether `before_start` has set variables
    # or attributes of the request.
    has_sent_arguments = has_variables = False
    # What `before_start` has raised.
    refusal: Exception | None = None
    # What Celery's tracer has returned, once the call has ended.
    end: Any = None
    # The arguments of its `task_postrun`, until that is sent.
    postrun: dict[str, Any] | None = None
    variables: CallVariables | None = None

    def __init__(self, task: Task, index: int, fields: dict[str, Any], embed: dict[str, Any] | None) -> None:
        self.task, self.index, self.fields, self.embed = task, index, fields, embed or {}
        self.args, self.kwargs = list(fields['args']), fields['kwargs']
        self.request = Context(fields, **self.embed, args=self.args, called_directly=False, is_eager=False)
        self.began_ns, self.log = time.time_ns(), ''
        self.step_id = step_id_of(fields['id'], fields)

    def begin(self) -> None:
        sent, self.variables = None, CallVariables()
        with contextlib.suppress(pickle.PickleError, TypeError, AttributeError):
            sent = copy_of((self.args, self.kwargs))
        self.has_begun = True
        with as_current(self.task, self.request):
            self.variables.run(self._run_first_hooks, self.variables)
        with contextlib.suppress(ValueError, RuntimeError):  # Arrays and tensors cannot be compared.
            self.has_sent_arguments = bool(sent == (self.args, self.kwargs))

    def trace(self, trace_call: Callable[..., Any]) -> None:
        traced[id(self.args)] = self
        try:
            body = (self.args, self.kwargs, self.embed)
            self.end = self._run(trace_call, self.task.name, self.request.id, self.fields, body, None, None)
        finally:
            del traced[id(self.args)]

    def is_own_run(self) -> bool:
        return self.value is UNKNOWN

    def close(self) -> None:
        about, self.postrun = self.postrun, None
        if about:
            self._run(send_signal, trace.send_postrun, self.task, self.request, **about)

    def _run(self, function: Callable[..., Any], *args: Any, **kwargs: Any) -> Any:
        return function(*args, **kwargs) if self.variables is None else self.variables.run(function, *args, **kwargs)

    def _run_first_hooks(self, variables: CallVariables) -> None:
        task, request = self.task, self.request
        about = {'task_id': request.id, 'task': task, 'args': self.args, 'kwargs': self.kwargs}
        variables.watch(variables.of_prerun, (task.name, 'prerun'), lambda: trace.send_prerun(sender=task, **about))
        try:
            if task.track_started and not task.ignore_result:
                place = {'pid': os.getpid(), 'hostname': request.hostname}
                task.backend.store_result(request.id, place, states.STARTED, request=request)
            if trace.task_has_custom(task, 'before_start'):
                known = {*vars(Context), *vars(request)}
                hook = functools.partial(task.before_start, request.id, self.args, self.kwargs)
                variables.watch(variables.of_before_start, (task.name, 'before_start'), hook)
                has_attributes = any('arpeggio' not in name for name in vars(request).keys() - known)
                self.has_variables = bool(variables.of_before_start) or has_attributes
        except Exception as error:
            self.refusal = error


def has_first_hooks(task: Task) -> bool:
    has_receivers = any(receiver is not record_time_limit for _, receiver in signals.task_prerun.receivers)
    return bool(has_receivers or task.track_started or trace.task_has_custom(task, 'before_start'))


@contextlib.contextmanager
def as_current(task: Task, request: Context) -> Iterator[None]:
    _task_stack.push(task)
    task.request_stack.push(request)
    try:
        yield
    finally:
        _task_stack.pop()
        task.request_stack.pop()


def send_signal(send: Callable[..., Any], task: Task, request: Context, **about: Any) -> None:
    with as_current(task, request):
        send(sender=task, task_id=request.id, task=task, args=request.args, kwargs=request.kwargs, **about)


def copy_of(value: Any) -> Any:
    return pickle.loads(pickle.dumps(value, pickle.HIGHEST_PROTOCOL))


def skip_repeated_prerun(send: Callable[..., Any], *args: Any, **about: Any) -> Any:
    return None if _resume(about.get('args')) else send(*args, **about)


def skip_repeated_before_start(hook: Wrapper, task: Task, request: Context, args: Any, kwargs: Any) -> Any:
    call = None if request.is_eager else traced.get(id(request.args))
    if call and _resume(request.args) and call.refusal is not None:
        raise call.refusal
    return None if call and (call.has_begun or call.skips_before_start) else hook(task, request, args, kwargs)


def defer_postrun(send: Callable[..., Any], *args: Any, **about: Any) -> Any:
    """A receiver may clear what the hooks of the batch's other calls still need, such as their tenant."""
    call = traced.get(id(about.get('args')))
    if call is None or call.task.request.is_eager:
        return send(*args, **about)
    call.request, call.postrun = call.task.request, {'retval': about['retval'], 'state': about['state']}
    return None


def _resume(args: object) -> Call | None:
    """Gives the tracer's request what the first hooks have set on the call's. None if they are still to run."""
    call = traced.get(id(args))
    if call is None or not call.has_begun or call.task.request.is_eager:
        return None
    vars(call.task.request).update(vars(call.request))
    record_time_limit(call.task)
    return call
