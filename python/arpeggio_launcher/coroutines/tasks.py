"""Makes the `async def` tasks of an app look synchronous to Celery's tracer, in pools and in `arpeggio run`.

The wrapper lies directly around the app's function, so `autoretry_for`, hooks, signals and the launcher's own wrappers
see a value or an exception. Other tasks are not touched.
"""

from __future__ import annotations

import asyncio
import contextlib
import functools
import inspect
from typing import Any, Callable, Coroutine, Iterator, NoReturn

from celery import Celery, Task
from celery._state import get_current_worker_task
from celery.app.task import Context
from celery.exceptions import ImproperlyConfigured, SoftTimeLimitExceeded

from ..app_tracer import has_own_tracer
from . import detection
from .django_connections import own_query_thread
from .owner import is_within_coroutine_task

# Runs a coroutine of a task to its end, and returns its value.
Wait = Callable[[Task, Coroutine[Any, Any, Any]], Any]

HOOKS = ('before_start', 'on_success', 'on_failure', 'on_retry', 'after_return')
# These call another task as a function, once for each item.
MAPPING_TASKS = ('celery.map', 'celery.starmap')


def enable_coroutines(app: Celery, pool_type: str) -> None:
    """Call this before anything else wraps the tasks."""
    tasks = list(filter(detection.may_return_coroutine, app.tasks.values()))
    # A tracer of the app, such as that of celery-aio-pool, awaits coroutines on its own loop.
    if tasks and not has_own_tracer(app):
        for task in tasks:
            _adapt(task, wait_in(pool_type))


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
        with own_query_thread(task.app), _soft_limit_outside_groups():
            return wait(task, value)

    return call_and_await


@contextlib.contextmanager
def _soft_limit_outside_groups() -> Iterator[None]:
    """A task group may wrap the soft limit in an ExceptionGroup, which `autoretry_for` and clients would not match."""
    try:
        yield
    except Exception as error:
        only: BaseException = error
        while type(only).__name__ == 'ExceptionGroup' and len(getattr(only, 'exceptions', ())) == 1:
            only = only.exceptions[0]  # type: ignore[attr-defined]
        if only is not error and isinstance(only, SoftTimeLimitExceeded):
            raise SoftTimeLimitExceeded().with_traceback(only.__traceback__) from None
        raise


def _adapt(task: Task, wait: Wait) -> None:
    task.arpeggio_is_coroutine = detection.returns_coroutine(task)
    for name in HOOKS:
        if detection.is_async(getattr(task, name, None)):
            setattr(task, name, _awaiting_hook(task, getattr(task, name), wait))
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


def _awaiting_hook(task: Task, hook: Callable[..., Any], wait: Wait) -> Callable[..., Any]:
    @functools.wraps(hook)
    def call_and_await(*args: Any, **kwargs: Any) -> Any:
        coroutine = hook(*args, **kwargs)
        if _can_await():
            return coroutine
        with own_query_thread(task.app):
            return wait(task, coroutine)

    return call_and_await


def _is_called_by_celery(task: Task, args: tuple[Any, ...]) -> bool:
    if _can_await():
        return False
    if not task.request.called_directly:
        return True
    is_errback = any(isinstance(each, Context) for each in args[:2])  # The first may be the task itself.
    return is_errback or getattr(get_current_worker_task(), 'name', None) in MAPPING_TASKS


def _can_await() -> bool:
    return is_within_coroutine_task() and asyncio._get_running_loop() is not None


def _refuse(pool_type: str, task: Task, coroutine: Coroutine[Any, Any, Any]) -> NoReturn:
    coroutine.close()
    raise ImproperlyConfigured(
        f'{task.name} is an async def task, which the pool {pool_type} cannot run: '
        'set spec.celery.pool to asyncio, or route the task to a pool with asyncio, prefork, threads or solo'
    )
