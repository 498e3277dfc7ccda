"""What happens to a task in a pool's worker, in order, and the layers that surround its code.

In the main process:

1. The intake takes a message from the broker, and enters it in the in-flight record (`on_redis/`, `on_rabbitmq/`).
2. Screening makes a dead letter of a message that Celery cannot read (`admission/screening.py`).
3. Celery makes a request. A message with a later eta moves to the schedule in Redis instead (`eta_schedule/`).
4. Admission lets the request into Celery's pool, holds it back, or fails it (`admission/requests.py`).

In the pool's process, thread or greenlet:

5. The layers of `around_tracer` run, and then Celery's tracer. It sends `task_prerun`, and calls `before_start`.
6. The layers of `around_call` run, then the app's own `__call__` if it has one, then the layers of `around_run`.
7. Inside its `autoretry_for` and the layers of `around_function`, the task's function runs. An `async def` function is
   awaited here (`coroutines/tasks.py`).
8. The layers return in reverse. The tracer sends the next steps, stores the result, and calls the other hooks.

In the main process again:

9. The conclusion writes a failure's dead letter, acknowledges or requeues the message, frees the slot, and records the
   attempt (`endings/conclusion.py`).

To add a layer, write a plain wrapper in the folder of its feature, and enter it in one list of `TaskLayers`. To change
what Celery does in another step, or when a task calls `retry`, `replace` or the like, see `celery_replacements.py`.

`arpeggio run` has the layers that need no Redis, and imports this module without that package.
"""

from __future__ import annotations

import functools
from typing import TYPE_CHECKING, Any, Callable, Sequence

from celery import Celery, Task
from celery.app.trace import task_has_custom

from .app_tracer import AROUND_TRACER_OF_APP, has_own_tracer, wrap_once
from .batching.calls import skip_repeated_before_start
from .batching.shared_runs import SharedRuns
from .coroutines.receivers import has_async_receivers
from .coroutines.tasks import await_coroutines_of, patch_for_coroutines
from .errbacks import call_as_errback, quiet_carriers
from .large_values.arguments import LargeArguments
from .memory.failed_tasks import free_after_failure
from .memory.halves import split_if_out_of_memory
from .replacing import Wrapper, nest, replace_all, wrapping
from .request_placeholders.around_tasks import call_as_step, call_hook_after_end, call_with_placeholders
from .settings.pool_type import type_of
from .user_app.batched_tasks import is_batch_task, own_call_classes

if TYPE_CHECKING:
    from types import TracebackType

    from .worker_parts import WorkerParts

HOOKS_AFTER_END = ('on_success', 'on_failure', 'on_retry', 'after_return')


class TaskLayers:
    """Each list goes from the outside in. None stands for a layer that a worker or a task does not need.

    A layer of the tracer is `layer(call, task, task_id, args, kwargs, fields)`, with the message's fields. Any other is
    `layer(call, task, request, args, kwargs)`. It continues by passing its other arguments to `call`.
    """

    def __init__(self, arguments: LargeArguments, parts: WorkerParts | None) -> None:
        """`parts` is None under `arpeggio run`."""
        self._arguments = arguments
        self._parts = parts
        self._app: Celery = None
        quiet_carriers()

    def around_tracer(self) -> list[Wrapper | None]:
        """These also surround the task's signals and hooks, and the storing of its result."""
        parts = self._parts
        return [
            # Keeps what the attempt prints. Outermost, so that it has the lines of all other layers.
            parts.logs.capture.keep_log if parts and parts.pod.keep_logs != 'None' else None,
            # Ends a duplicate of a `unique` call. Outside the tracer, which must not run for it.
            parts.merged_calls.end_if_merged if parts else None,
            # Has the process replaced if its CUDA context is dead. Outside the tracer, whose hooks may use the GPU.
            parts.dead_contexts.check_after_tracer if parts else None,
            # Frees the variables of a failed task. Outside the tracer, so that hooks and errbacks see them first.
            free_after_failure,
        ]

    def around_call(self) -> list[Wrapper | None]:
        """These see the final value or exception, which the app's `__call__` may still change."""
        parts = self._parts
        return [
            # Claims the end of a step of a worker-driven run. Outside all that can still fail the step.
            parts.canvas_steps.call_and_claim if parts else None,
            # Shows placeholders for the successors of a step. Inside the claim, which must not see them.
            call_as_step,
            # Shares the value of a `unique` call. Inside the placeholders, to see whether the task has cleared them.
            parts.primary_calls.call_and_report if parts else None,
            # Keeps a task from failing because another has killed the CUDA context. Inside all that report a failure.
            parts.dead_contexts.hold_later_failures if parts else None,
            # Keeps a task from failing because a server of the pod is down. Inside all that report a failure.
            parts.lost_attempts.lose_if_server_is_down if parts and parts.lost_attempts else None,
            # Returns a call that an API has refused to its queue. Inside all that report an outcome.
            parts.throttle.call_and_report if parts else None,
        ]

    def around_run(self, task: Task) -> list[Wrapper | None]:
        """These change arguments. The app's `__call__` gets those of the message, and may add its own."""
        outcomes, second_store = getattr(task, 'arpeggio_outcomes', None), self._parts and self._parts.second_store
        shared = getattr(task, 'arpeggio_shared_runs', None)
        return [
            # Copies results instead of running one built-in task. Outermost, since that call needs no other layer.
            second_store.copy_if_requested if second_store and second_store.is_copier(task) else None,
            # Follows the calls in a batch of celery-batches. Outside the others, so that their errors fail the calls.
            outcomes.follow_calls if outcomes else None,
            # Runs the function for a batch, or ends a call with its entry. Outside the large values, which are read.
            shared.run_or_answer if shared else None,
            # Rebuilds the request and the exception that an errback gets. They are never large values.
            call_as_errback,
            # Replaces references with large values. Innermost, so that only the task's function holds them.
            self._arguments.call_with_values,
        ]

    def around_function(self) -> list[Wrapper | None]:
        """These see an exception before `autoretry_for` sends a retry for it."""
        return [functools.partial(split_if_out_of_memory, self._arguments)]

    def around_before_start(self) -> list[Wrapper | None]:
        """The hook may change the successors, so it has the layers that watch them, in the order of `around_call`.

        The first layer keeps it from running again for a call of a batch.
        """
        steps = self._parts.canvas_steps.call_before_start if self._parts else None
        return [skip_repeated_before_start, steps, call_with_placeholders]

    def around_hooks_after_end(self) -> list[Wrapper | None]:
        """For `HOOKS_AFTER_END`. The step is claimed by then."""
        return [call_hook_after_end]

    def install(self, app: Celery) -> None:
        """From now on, each task of the app gets its layers when its tracer is built, inside those of Sentry."""
        self._app = app
        # An app that has replaced `build_tracer` has removed the launcher's wrapper with it.
        of_own_tracer = [functools.partial(wrap_once, self.build_tracer)] if has_own_tracer(app) else []
        replace_all(AROUND_TRACER_OF_APP.replacements(wrapping(self._apply_and_build, *of_own_tracer)))

    def apply_to_all(self, app: Celery) -> None:
        """The pool and the consumer start before tracers are built, and need to know coroutines and batches."""
        for task in app.tasks.values():
            self.apply_to(task, app)
        if self._parts and has_async_receivers():
            patch_for_coroutines()

    def apply_around_run(self, task: Task, app: Celery) -> None:
        """The inner part of `apply_to`. A worker applies it before the app's `worker_init` can wrap the task."""
        if vars(task).get('arpeggio_has_run_layers'):
            return
        task.arpeggio_has_run_layers = True
        self._await_coroutines(task, app)  # Innermost, so that every layer sees a value or an exception.
        if self._parts:
            self._parts.buffers.adopt_if_batched(task)
        if is_batch_task(task):
            task.arpeggio_shared_runs = SharedRuns(
                task, self._arguments, self._parts.of_batches if self._parts else None
            )
            if task.arpeggio_shared_runs.blocking_class:
                own_call_classes[task.name] = task.arpeggio_shared_runs.blocking_class
        inner = self.around_function()
        if '_orig_run' in vars(task):  # Celery has wrapped the function for `autoretry_for`.
            task._orig_run, inner = _surround(task, task._orig_run, inner), []
        task.run = _surround(task, task.run, [*self.around_run(task), *inner])

    def apply_to(self, task: Task, app: Celery) -> None:
        if vars(task).get('arpeggio_has_layers'):
            return
        task.arpeggio_has_layers = True
        self.apply_around_run(task, app)
        if task_has_custom(task, '__call__'):  # Also for the `__call__` that most workers of Celery add themselves.
            _surround_call_of(task.__class__, self.around_call())
        else:
            task.run = _surround(task, task.run, self.around_call())
        for hook in ('before_start', *HOOKS_AFTER_END):
            if task_has_custom(task, hook):
                layers = self.around_before_start() if hook == 'before_start' else self.around_hooks_after_end()
                setattr(task, hook, _surround(task, getattr(task, hook), layers))

    def build_tracer(self, build: Callable[..., Any], name: str, task: Task, *args: Any, **options: Any) -> Any:
        trace = build(name, task, *args, **options)
        if options.get('eager'):  # `task.apply()` is a part of its caller's attempt.
            return trace
        call = nest(list(filter(None, self.around_tracer())), lambda _, *call: trace(*call))

        @functools.wraps(trace)
        def trace_with_layers(uuid: str, args: Any, kwargs: Any, request: Any = None) -> Any:
            return call(task, uuid, args, kwargs, request)

        return trace_with_layers

    def _apply_and_build(self, build: Callable[..., Any], name: str, task: Task, *args: Any, **options: Any) -> Any:
        if self._app.tasks.get(name) is task:  # The process may have other apps.
            self.apply_to(task, self._app)
        return build(name, task, *args, **options)

    def _await_coroutines(self, task: Task, app: Celery) -> None:
        if self._parts is None:
            await_coroutines_of(task, app, 'prefork')
            return
        pod = self._parts.pod
        # A pool class of the app may await coroutines by itself.
        is_known_pool = pod.pool_in_spec != 'prefork' or type_of(app.conf.worker_pool)
        if is_known_pool and await_coroutines_of(task, app, pod.pool_type):
            patch_for_coroutines()


def _surround(task: Task, function: Callable[..., Any], layers: Sequence[Wrapper | None]) -> Callable[..., Any]:
    """The arguments stay packed, because a task's own keywords may have any name."""
    call = nest(list(filter(None, layers)), functools.partial(_call_function, function))

    @functools.wraps(function)
    def call_with_layers(*args: Any, **kwargs: Any) -> Any:
        try:
            return call(task, task.request, args, kwargs)
        except BaseException as error:
            _omit_layers_from(error.__traceback__)
            raise

    return call_with_layers


def _surround_call_of(kind: Any, layers: Sequence[Wrapper | None]) -> None:
    """Wraps a class once, because many tasks may be its instances. A subclass gets its own wrapper."""
    function = kind.__call__
    if getattr(function, 'arpeggio_class', None) is kind:
        return
    call = nest(list(filter(None, layers)), functools.partial(_call_function, function))

    @functools.wraps(function)
    def call_with_layers(*args: Any, **kwargs: Any) -> Any:
        task = args[0]
        try:
            return call(task, task.request, args, kwargs) if task.__class__ is kind else function(*args, **kwargs)
        except BaseException as error:
            _omit_layers_from(error.__traceback__)
            raise

    vars(call_with_layers)['arpeggio_class'] = kind
    kind.__call__ = call_with_layers


def _call_function(function: Callable[..., Any], _task: Task, _request: Any, args: Any, kwargs: Any) -> Any:
    return function(*args, **kwargs)


def _omit_layers_from(first: TracebackType | None) -> None:
    """Removes the frames of layers that an exception only passed through. A layer that raised it keeps its frame.

    A traceback is stored with each failed result, so each frame takes memory in Redis.
    """
    entry = first
    while entry and entry.tb_frame.f_code is not _call_function.__code__:
        entry = entry.tb_next
    if first and entry:
        first.tb_next = entry.tb_next
