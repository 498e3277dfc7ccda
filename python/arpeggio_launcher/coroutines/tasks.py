"""Makes the `async def` tasks of an app look synchronous to Celery's tracer, in pools and in `arpeggio run`.

The wrapper lies directly around the app's function, so `autoretry_for`, hooks, signals and the launcher's own wrappers
see a value or an exception. Of other tasks, only `async def` hooks are wrapped.
"""

from __future__ import annotations

import asyncio
import functools
import inspect
from typing import Any, Callable, Coroutine, Iterator, Optional

from celery import Celery, Task, current_app
from celery._state import get_current_worker_task
from celery.app.task import Context
from celery.exceptions import Ignore, ImproperlyConfigured, SoftTimeLimitExceeded

from ..app_tracer import has_own_tracer
from ..replacing import Replacement, replace_all, wrap, wrapping
from ..user_app.batched_tasks import is_batch_task
from . import detection
from .call import AFTER_OUTCOME, CoroutineCall
from .deferred_wrappers import DROP_IF_LATE, REFUSE_IF_LATE
from .django_connections import own_query_thread
from .late_writes import drop_if_late, end_writes, log_once, refuse_if_late
from .owner import current_owner, eager_calls, is_within_coroutine_task

# Runs a coroutine of a task to its end, and returns its value.
Wait = Callable[[Optional[Task], CoroutineCall], Any]

HOOKS = ('before_start', 'on_success', 'on_failure', 'on_retry', 'after_return')
# These call another task as a function, once for each item.
MAPPING_TASKS = ('celery.map', 'celery.starmap')


def enable_coroutines(app: Celery, pool_type: str) -> None:
    for task in app.tasks.values():
        await_coroutines_of(task, app, pool_type)


def await_coroutines_of(task: Task, app: Celery, pool_type: str) -> bool:
    """Call this before anything else wraps the task. Returns whether it has coroutines to run."""
    # A tracer of the app, such as that of celery-aio-pool, awaits coroutines on its own loop.
    if not (detection.may_return_coroutine(task) or _async_hooks_of(task)) or has_own_tracer(app):
        return False
    _adapt(task, wait_in(pool_type))
    return True


@functools.lru_cache(maxsize=None)
def patch_for_coroutines() -> None:
    """Runs once, and only in a worker whose app has coroutines."""
    drop, refuse = wrapping(drop_if_late), wrapping(refuse_if_late)
    replace_all([*DROP_IF_LATE.replacements(drop), *REFUSE_IF_LATE.replacements(refuse), *replacements_for_asyncio()])


def replacements_for_asyncio() -> Iterator[Replacement]:
    if hasattr(asyncio, 'TaskGroup'):
        # Keeps the soft time limit out of an ExceptionGroup.
        yield wrap('asyncio:TaskGroup.__aexit__(self, et, exc, tb)', _exit_task_group)


def wait_in(pool_type: str) -> Wait:
    if pool_type in ('gevent', 'eventlet'):
        return functools.partial(_refuse, pool_type)
    if pool_type == 'asyncio':
        from .pool import wait_on_shared_loop

        return wait_on_shared_loop
    from .own_loop import wait_on_own_loop

    # Prefork enforces time limits by itself, with signals.
    return functools.partial(wait_on_own_loop, sets_timers=pool_type != 'prefork')


def awaiting(task: Task, function: Callable[..., Any], wait: Wait) -> Callable[..., Any]:
    """Awaits a coroutine for Celery. Code of the app that calls the task as a function gets the coroutine."""

    @functools.wraps(function)
    def call_and_await(*args: Any, **kwargs: Any) -> Any:
        value = function(*args, **kwargs)
        if not inspect.iscoroutine(value) or not _is_called_by_celery(task, args):
            return value
        task.arpeggio_is_coroutine = True
        return run_coroutine(task, value, wait, 'errback' if _is_errback(task, args) else 'run')

    return call_and_await


def run_coroutine(task: Task | None, coroutine: Coroutine[Any, Any, Any], wait: Wait, role: str) -> Any:
    call = CoroutineCall(coroutine, f'{task.name}[{task.request.id}]' if task else role, role)
    scope = call.owner.scope
    scope.has_outcome |= role in AFTER_OUTCOME
    try:
        with own_query_thread(task.app if task else current_app), call.owner.calling(call):
            return wait(task, call)
    except Exception as error:
        scope.is_ignored |= isinstance(error, Ignore)
        _raise_if_soft_limit(error)
        raise
    finally:
        if role == 'run':
            end_writes(scope)


async def _exit_task_group(exit_group: Callable[..., Any], *args: Any) -> Any:
    try:
        return await exit_group(*args)
    except Exception as error:
        if is_within_coroutine_task():
            _raise_if_soft_limit(error)
        raise


def _raise_if_soft_limit(error: BaseException) -> None:
    """A task group may wrap the soft limit in an ExceptionGroup, which `except` and `autoretry_for` would not match."""
    only = error
    while type(only).__name__ == 'ExceptionGroup' and len(getattr(only, 'exceptions', ())) == 1:
        only = only.exceptions[0]  # type: ignore[attr-defined]
    if only is not error and isinstance(only, SoftTimeLimitExceeded):
        raise SoftTimeLimitExceeded().with_traceback(only.__traceback__) from None


def _async_hooks_of(task: Task) -> list[str]:
    return [name for name in HOOKS if any(map(detection.is_async, detection.layers_of(getattr(task, name, None))))]


def _adapt(task: Task, wait: Wait) -> None:
    for name in _async_hooks_of(task):
        setattr(task, name, _awaiting_hook(task, name, wait))
    if not detection.may_return_coroutine(task):
        return
    task.arpeggio_is_coroutine = detection.returns_coroutine(task)
    if is_batch_task(task):  # Its `run` needs the function's list.
        task.arpeggio_is_coroutine = detection.is_async(task.arpeggio_function)
        task.arpeggio_function = awaiting(task, task.arpeggio_function, wait)
        return
    if not detection.class_passes_value_on(task):
        # The class probably runs the coroutine. It is awaited here only if the class returns it.
        task.__class__.__call__ = awaiting(task, task.__class__.__call__, wait)
        return
    name = '_orig_run' if '_orig_run' in vars(task) else 'run'
    _await_inside_pydantic(task, getattr(task, name), wait)
    setattr(task, name, awaiting(task, getattr(task, name), wait))


def _await_inside_pydantic(task: Task, run: Any, wait: Wait) -> None:
    """Celery's wrapper for `pydantic=True` dumps the returned model, and has the function only in its closure."""
    if detection.is_celerys(run) and run.__closure__:
        for name, cell in zip(run.__code__.co_freevars, run.__closure__):
            if name == 'task_fun':
                cell.cell_contents = awaiting(task, run.__wrapped__, wait)


def _awaiting_hook(task: Task, name: str, wait: Wait) -> Callable[..., Any]:
    hook = getattr(task, name)

    @functools.wraps(hook)
    def call_and_await(*args: Any, **kwargs: Any) -> Any:
        value = hook(*args, **kwargs)
        return run_coroutine(task, value, wait, name) if inspect.iscoroutine(value) and not _can_await() else value

    return call_and_await


def _is_called_by_celery(task: Task, args: tuple[Any, ...]) -> bool:
    if _can_await():
        return False
    # When a task applies itself, Celery 5.2 covers the eager request with that of a direct call.
    if not task.request.called_directly or any(each.is_eager for each in task.request_stack.stack[-2:]):
        return True
    return _is_errback(task, args) or getattr(get_current_worker_task(), 'name', None) in MAPPING_TASKS


def _is_errback(task: Task, args: tuple[Any, ...]) -> bool:
    """The first argument may be the task itself."""
    return bool(task.request.called_directly) and any(isinstance(each, Context) for each in args[:2])


def _can_await() -> bool:
    """Whether the caller is a coroutine, and not the tracer of a task that a coroutine has applied."""
    owner = current_owner.get()
    return owner is not None and asyncio._get_running_loop() is not None and eager_calls() <= owner.eager_calls


def _refuse(pool_type: str, task: Task | None, call: CoroutineCall) -> None:
    call.coroutine.close()
    if task is None or call.role not in ('run', 'errback'):  # As in Celery, the task runs without the hook.
        log_once(f'the pool {pool_type} skips an async def function for {call.role}: define it with def')
        return
    raise ImproperlyConfigured(
        f'{task.name} is an async def task, which the pool {pool_type} cannot run: '
        'set spec.celery.pool to asyncio, or route the task to a pool with asyncio, prefork, threads or solo'
    )
