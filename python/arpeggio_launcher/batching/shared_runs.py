"""Runs the function of a `BatchTask` once for several calls, under a request that belongs to none of them.

Such a shared run can only give each call its entry of the returned list. `batch_job.py` decides what follows.
"""

from __future__ import annotations

import functools
from typing import TYPE_CHECKING, Any, Callable, Mapping, NamedTuple, Sequence

from celery import Task
from celery.app.task import Context
from celery.exceptions import Retry
from celery.states import READY_STATES

from ..coroutines.detection import own_calls_of
from ..large_values.arguments import LargeArguments
from ..replacing import Wrapper
from ..shared_with_operator import GIVEN_VALUES_HEADER
from .batch_keys import CELERY_FIELDS
from .calls import UNKNOWN, Call, as_current, copy_of, traced

if TYPE_CHECKING:
    from ..consuming.intake import Intake
    from ..consuming.throttle import Throttle
    from ..endings.final_hooks import FinalHooks
    from ..gpus.dead_contexts import DeadContexts
    from ..kept_logs.capture import Capture
    from ..liveness.process_replacement import ProcessReplacement
    from ..pod import Pod
    from .batch_results import BatchResults

METHODS_OF_ONE_CALL = ('retry', 'replace', 'add_to_chord', 'update_state', 'send_event')
# An app may roll back only in these, and they cannot follow a failed shared run, which ends no call.
CLEANUP_HOOKS = frozenset(('on_failure', 'after_return'))
SHARED_FIELDS = ('task', 'retries', 'timelimit', 'hostname', 'delivery_info')


class NeedsOwnRun(Retry):
    """The function has called a method that decides for one call."""


class SharedRequest(Context):
    has_reached_function = False
    # What the function has returned, and whether it has called such a method, even if it has caught the error.
    values: list[Any] | None = None
    needs_own_runs = False

    def __init__(self, task: Task, calls: list[Call]) -> None:
        first = calls[0]
        own = [name for name in first.fields if name not in CELERY_FIELDS and 'arpeggio' not in name]
        super().__init__(_shared_by([each.fields for each in calls], [*SHARED_FIELDS, *own]), called_directly=False)
        _, args, kwargs = task.arpeggio_split(first.args, first.kwargs)
        self.args = [[task.arpeggio_split(each.args, each.kwargs)[0] for each in calls], *args]
        self.kwargs, self.batch_requests = dict(kwargs), [each.request for each in calls]


class JobParts(NamedTuple):
    """What the job of a batch calls in a pool's worker."""

    pod: Pod
    intake: Intake
    throttle: Throttle
    capture: Capture
    batch_results: BatchResults
    final_hooks: FinalHooks
    dead_contexts: DeadContexts
    replacement: ProcessReplacement
    restart_limits: Callable[[], object]


class SharedRuns:
    """Serves one task. `parts` is None under `arpeggio run`."""

    def __init__(self, task: Task, arguments: LargeArguments, parts: JobParts | None) -> None:
        self._task = task
        self._arguments = arguments
        self.parts = parts
        self.restart_limits: Callable[[], object] = parts.restart_limits if parts else bool
        # Read now, before monitoring agents add their own.
        self._own_calls = own_calls_of(task)
        # The class whose `__call__` or hooks make the calls run alone.
        self.blocking_class = '' if getattr(task, 'batch_cleans_up', False) else _class_with_cleanup_hooks(task)
        if self._own_calls and not getattr(task, 'batch_through_call', False):
            self.blocking_class = self._own_calls[0].__qualname__.rpartition('.')[0].rpartition('.')[2] or task.name
        task.arpeggio_outcome_of = self._outcome_of
        for name in METHODS_OF_ONE_CALL:
            setattr(task, name, functools.partial(self._call_method, name))

    def run(self, request: SharedRequest, calls: list[Call]) -> list[Any]:
        """Returns the entry of each call, or raises. The function may change what it gets, so it gets copies."""
        task, items = self._task, copy_of(request.args[0])
        for at, call in enumerate(calls):
            if GIVEN_VALUES_HEADER in call.fields:
                items[at] = self._arguments_of(call)[0]
        _, args, kwargs = self._arguments_of(calls[0]) if request.args[1:] or request.kwargs else (None, (), {})
        with as_current(task, request):
            if self._own_calls:
                self._own_calls[0](task, items, *args, **kwargs)
            else:
                self._run_function(request, (items, *args), kwargs)
        if request.needs_own_runs or request.values is None:
            raise NeedsOwnRun
        return request.values

    def run_or_answer(self, run: Wrapper, task: Task, request: Context, args: Any, kwargs: Any) -> Any:
        if isinstance(request, SharedRequest) and not request.has_reached_function:  # From the app's `__call__`.
            return self._run_function(request, args, kwargs)
        call = traced.get(id(request.args))
        if self.parts and call and call.value is not UNKNOWN and not isinstance(call.value, Exception):
            return self._outcome_of(args, kwargs)
        return run(task, request, args, kwargs)

    def _run_function(self, request: SharedRequest, args: Any, kwargs: Any) -> Any:
        request.has_reached_function = True
        request.values = self._task.arpeggio_run_items(args[0], args[1:], kwargs)
        return request.values

    def _arguments_of(self, call: Call) -> Any:
        args, kwargs = copy_of((call.args, call.kwargs))
        if GIVEN_VALUES_HEADER in call.fields:
            args, kwargs = self._arguments.resolve(call.request, args, kwargs)
        return self._task.arpeggio_split(args, kwargs)

    def _outcome_of(self, args: Any, kwargs: Any) -> Any:
        task = self._task
        call = traced.get(id(task.request.args))
        if call is None or call.value is UNKNOWN:
            return task.__class__.arpeggio_outcome_of(task, args, kwargs)
        return call.value.with_traceback(call.traceback) if isinstance(call.value, Exception) else call.value

    def _call_method(self, name: str, *args: Any, **kwargs: Any) -> Any:
        task, request = self._task, self._task.request
        method = functools.partial(getattr(task.__class__, name), task)
        is_for_named_call = name == 'update_state' and (args[0] if args else kwargs.get('task_id')) is not None
        if not isinstance(request, SharedRequest) or is_for_named_call:
            return method(*args, **kwargs)
        # A client that waits would take a final state for its outcome.
        is_progress = name == 'update_state' and (args[1] if args[1:] else kwargs.get('state')) not in READY_STATES
        if not (is_progress or name == 'send_event'):
            request.needs_own_runs = True
            raise NeedsOwnRun(f'{task.name} has called self.{name} for a batch, so the batch is split')
        for each in request.batch_requests:
            with as_current(task, each):
                method(*args, **kwargs)
        return None


def _class_with_cleanup_hooks(task: Task) -> str:
    classes = task.__class__.__mro__
    return next((each.__name__ for each in classes[: classes.index(Task)] if CLEANUP_HOOKS & vars(each).keys()), '')


def _shared_by(mappings: Sequence[Mapping[str, Any]], names: Sequence[str]) -> dict[str, Any]:
    shared = {}
    for name in names:
        values = [each.get(name) for each in mappings]
        if values.count(values[0]) == len(values):
            shared[name] = values[0]
        elif all(isinstance(each, dict) for each in values):
            shared[name] = _shared_by(values, list(values[0] or ()))  # type: ignore[arg-type]
    return {name: value for name, value in shared.items() if value is not None}
