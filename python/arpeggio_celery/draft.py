"""Dry-runs one call of a canvas through the task's `apply_async` and the app's router, to learn its final message.

`Messages` drafts every call before anything is published, so that the app's overrides and routes apply as they would in
Celery. A draft captures the message and never sends it.
"""

from __future__ import annotations

import functools
from typing import Any, NoReturn

from celery import Celery, Task
from celery.app.routes import MapRoute
from celery.utils.functional import arity_greater

from .destination import NoSingleQueue, queue_of
from .effects import Effects, home_of, is_of_app, is_of_celery
from .steps import Call, Options
from .unsupported import UnsupportedCanvas

# `send_task` consumes these options before it calls the router.
NOT_FOR_ROUTER = frozenset((
    'countdown', 'eta', 'task_id', 'producer', 'connection', 'router', 'result_cls', 'expires', 'publisher', 'link',
    'link_error', 'add_to_parent', 'group_id', 'group_index', 'retries', 'reply_to', 'time_limit', 'soft_time_limit',
    'root_id', 'parent_id', 'route_name', 'shadow', 'task_type', 'ignore_result',
))  # fmt: skip


class LaterResult:
    """A placeholder for the previous step's result, which does not exist yet. It records when a hook reads it."""

    is_read = False

    def __repr__(self) -> str:
        return '<the result of the previous step>'

    def __deepcopy__(self, _memo: object) -> LaterResult:
        return self

    def _read(self, *_: object) -> NoReturn:
        self.is_read = True
        raise TypeError('the result of the previous step does not exist yet')

    __str__ = __format__ = __bool__ = __eq__ = __hash__ = __len__ = __iter__ = __getitem__ = _read

    def __getattr__(self, name: str) -> NoReturn:
        if name.startswith('_'):
            raise AttributeError(name)
        self._read()


class Draft:
    """Is passed to `apply_async` as the producer. `send_task` then calls `capture` instead of publishing."""

    def __init__(self, app: Celery, effects: Effects, call: Call, has_input: bool) -> None:
        self._app = app
        self._effects = effects
        self._call = call
        self._input = (LaterResult(),) if has_input and not call.sig.immutable else ()
        self._captured: list[tuple[str, tuple[Any, ...], Options, Options]] = []

    def __deepcopy__(self, _memo: object) -> Draft:
        return self

    def capture(self, app: Celery, name: str, args: Any, kwargs: Any, options: Options) -> Any:
        self._captured.append((name, tuple(args or ()), dict(kwargs or {}), options))
        result = app.AsyncResult(options.get('task_id'))
        if not self._call.has_hooks:
            result.backend = None  # Nothing keeps it, and its finalizer would send an UNSUBSCRIBE to Redis.
        return result

    def complete(self, is_errback: bool, is_sent_immediately: bool) -> None:
        """Gives the call the arguments and options of its message. Raises what Celery would raise for it."""
        call, task = self._call, task_of(self._call)
        name = call.sig.task
        needs_result = f'apply_async or the router of {name} needs the result of the previous step'
        try:
            apply = functools.partial(self._apply, task, is_errback and _is_called_inline(task), is_sent_immediately)
            modules = _modules_with_hooks(self._app, task)
            call.has_hooks = bool(modules)
            if modules:
                self._effects.run(f'apply_async of {name}', apply, modules)
            else:
                apply()
            if len(self._captured) != 1 or self._captured[0][0] != name:
                raise UnsupportedCanvas(f'apply_async of {name} does not send the task immediately and exactly once')
            _, args, call.kwargs, options = self._captured[0]
            call.options = self._routed(task, args, options)
        except Exception as error:
            if is_sent_immediately or isinstance(error, UnsupportedCanvas):
                raise
            raise UnsupportedCanvas(f'{needs_result}, or raises {type(error).__name__}') from error
        if self._input and (self._input[0].is_read or not args or args[0] is not self._input[0]):
            raise UnsupportedCanvas(needs_result)
        call.args = args[len(self._input) :]

    def _apply(self, task: Task | None, is_called_inline: bool, is_sent_immediately: bool) -> None:
        call = self._call
        args, options = (*self._input, *call.args), {**call.options, 'producer': self}
        if options.get('headers'):
            # Hooks modify the headers, which belong to the caller's signature or are shared by several steps.
            options['headers'] = dict(options['headers'])
        if task is not None and not is_called_inline:
            try:
                task.apply_async(args, dict(call.kwargs), **options)
                return
            except TypeError:
                # With wrong arguments a later step fails when it is due, as it does in Celery.
                if is_sent_immediately or _takes(task, args, call.kwargs):
                    raise
        declared = {} if task is None else task._get_exec_options()
        self._app.send_task(call.sig.task, args, call.kwargs, **{**declared, **options})

    def _routed(self, task: Task | None, args: tuple[Any, ...], options: Options) -> Options:
        name = self._call.sig.task
        if options.get('link') or options.get('link_error') or options.get('connection'):
            raise UnsupportedCanvas(f'apply_async of {name} adds a callback or passes its own connection')
        router = options.get('router') or self._app.amqp.router
        router_options = {key: value for key, value in options.items() if key not in NOT_FOR_ROUTER}
        call_router = functools.partial(
            router.route, router_options, options.get('route_name') or name, args, self._call.kwargs, task
        )
        is_table = not is_of_app(router.route) and all(isinstance(each, MapRoute) for each in router.routes or ())
        self._call.has_hooks |= not is_table
        route = call_router() if is_table else self._effects.run(f'the router of {name}', call_router)
        try:
            queue = queue_of(route, self._app.amqp.queues, self._app.conf.task_default_queue)
        except NoSingleQueue as reason:
            raise UnsupportedCanvas(f'{name} is not routed to exactly one queue: {reason}') from None
        return {**options, **route, 'queue': queue}


def task_of(call: Call) -> Task | None:
    """None for a task that the app knows only by its name."""
    try:
        return call.sig.type
    except KeyError:
        return None


def _modules_with_hooks(app: Celery, task: Task | None) -> set[str]:
    """The modules in which the app overrides a method between `apply_async` and the message."""
    owners = (
        [(app, 'send_task')]
        if task is None
        else [(task.app, 'send_task'), (task, 'apply_async'), (task, 'shadow_name')]
    )
    # Celery's own methods do not call `super()`, so overrides in base classes behind them never run.
    hooked = [(owner, name) for owner, name in owners if not is_of_celery(getattr(owner, name))]
    found = (vars(each).get(name) for owner, name in hooked for each in (owner, *owner.__class__.__mro__))
    return {home_of(each) for each in found if each is not None and is_of_app(each)}


def _is_called_inline(task: Task | None) -> bool:
    """Celery sends no message for an errback that takes the request, the exception and the traceback."""
    header = getattr(task, '__header__', None)
    return header is not None and not isinstance(header, functools.partial) and arity_greater(header, 1)


def _takes(task: Task, args: tuple[Any, ...], kwargs: Options) -> bool:
    try:
        getattr(task, '__header__', lambda *_, **__: None)(*args, **kwargs)
    except TypeError:
        return False
    return True
