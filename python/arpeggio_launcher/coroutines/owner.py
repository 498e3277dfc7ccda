"""Lets a coroutine find the request of its task, also after that task has ended.

Celery keeps `current_task` and `self.request` in stacks by thread, and the next task uses the same thread. So each call
of a coroutine gets a copy of the stacks, its owner. A context variable names it in all work that the coroutine starts.
"""

from __future__ import annotations

import contextlib
import threading
from contextvars import Context, ContextVar, Token, copy_context
from typing import Any, Iterable, Iterator, Mapping

from celery import Task
from celery._state import _task_stack
from celery.utils.threads import Local, get_ident

current_owner: ContextVar[Owner | None] = ContextVar('arpeggio_owner', default=None)
# In a thread of the pool asyncio, the asyncio task that is suspended until the thread's call returns.
suspended_task: ContextVar[Any] = ContextVar('arpeggio_suspended_task', default=None)


class _CopiedVariables:
    def __init__(self) -> None:
        self._copied: dict[ContextVar[Any], tuple[Token[Any], object]] = {}

    def update(self, source: Mapping[ContextVar[Any], Any]) -> None:
        """Sets the source's variables in the current context, and resets those that it no longer has."""
        for variable, value in source.items():
            if variable not in (current_owner, suspended_task) and variable.get(Token.MISSING) is not value:
                token = variable.set(value)
                self._copied[variable] = self._copied.get(variable, (token,))[0], value
        for variable in [each for each in self._copied if each not in source]:
            token, value = self._copied.pop(variable)
            if variable.get(Token.MISSING) is value:
                with contextlib.suppress(ValueError):  # The app has called the task in another context.
                    variable.reset(token)


class TaskScope:
    """What a task shares with its hooks and receivers. With one context, one of them can reset another's token."""

    def __init__(self) -> None:
        self.context = Context()
        self.from_tracer, self.to_tracer = _CopiedVariables(), _CopiedVariables()
        self.has_outcome = self.is_ignored = self.has_ended = self.keeps_variables = False
        # One item for each write of the task's state that is in progress.
        self.writes: list[None] = []

    def end(self) -> None:
        self.has_outcome = self.has_ended = True
        if not self.keeps_variables:
            self.to_tracer.update({})


class Owner:
    def __init__(self) -> None:
        tasks = _task_stack.stack
        for task in [each for each in tasks if isinstance(_local_of(each.request_stack), Local)]:
            keep_stacks_by_owner([task, *task.app.tasks.values()])
        self.parent = current_owner.get()
        self.tracer = current_tracer()
        self.task_id = tasks[-1].request.id if tasks else None
        self.eager_calls = eager_calls()
        self.stacks = {_local_of(each): each.stack[:] for each in (_task_stack, *(x.request_stack for x in tasks))}
        self.entries: dict[Any, dict[str, Any]] = {}
        # The `CoroutineCall` that has created it, until that has ended.
        self.call: Any = None
        local = _local_of(tasks[-1].request_stack) if tasks else None
        shared = local.idle_scope() if local else None
        self.scope: TaskScope = shared or TaskScope()
        self._is_scope_shared = bool(shared)

    @contextlib.contextmanager
    def calling(self, call: Any) -> Iterator[None]:
        """The coroutine sees the context variables of the tracer, which afterwards sees those of the coroutine."""
        scope, self.call = self.scope, call
        scope.context.run(scope.from_tracer.update, copy_context())
        scope.context.run(current_owner.set, self)
        try:
            yield
        finally:
            self.call = None
            scope.to_tracer.update(scope.context)
            if call.is_abandoned:
                scope.context, scope.from_tracer = Context(), _CopiedVariables()
            scope.context.run(current_owner.set, None)
            if not self._is_scope_shared:
                scope.keeps_variables = bool(self.task_id) or call.is_blocking
                scope.end()

    @contextlib.contextmanager
    def hiding_applied_task(self) -> Iterator[None]:
        """The other coroutines of this thread continue during `apply`, and must not see the applied task's request."""
        thread = threading.get_ident()
        hidden = {key: self.entries.pop(key) for key in list(self.entries) if key[1] == thread}
        try:
            yield
        finally:
            self.entries.update(hidden)


def eager_calls() -> set[int]:
    """Identifies the calls of `apply` that are in progress. A direct call copies a request, but not its fields."""
    return {id(each.delivery_info) for task in _task_stack.stack for each in task.request_stack.stack if each.is_eager}


def owners() -> Iterator[Owner]:
    """The owner of the running code, and then those of the coroutines that have applied its task."""
    owner = current_owner.get()
    while owner:
        yield owner
        owner = owner.parent


def current_tracer() -> object:
    """The thread or greenlet that traces the task of the running code."""
    owner = current_owner.get()
    return get_ident() if owner is None else owner.tracer


def is_within_coroutine_task() -> bool:
    return current_owner.get() is not None


def has_outlived_task() -> bool:
    return current_owner.get() is not None and list(owners())[-1].scope.has_ended


def keep_stacks_by_owner(tasks: Iterable[Task]) -> None:
    for stack in (_task_stack, *(task.request_stack for task in tasks)):
        local = _local_of(stack)
        if isinstance(local, Local):
            stack._local = vars(stack).setdefault('arpeggio_local', _OwnedLocal(local))  # Threads may race here.


def _local_of(stack: object) -> Any:
    """None with Celery's `USE_FAST_LOCALS`."""
    return getattr(stack, '_local', None)


class _OwnedLocal:
    """Replaces the storage of one of Celery's stacks. Each thread of an owner has a copy, as it may apply a task."""

    def __init__(self, local: Local) -> None:
        self._entries: dict[object, dict[str, Any]] = local.__storage__

    @property
    def stack(self) -> Any:
        entry = self._entries.get(get_ident()) if current_owner.get() is None else dict.get(*self._place())
        if entry is None:
            raise AttributeError('stack')
        return entry['stack']

    @stack.setter
    def stack(self, stack: list[Any]) -> None:
        entries, key = self._place()
        entries[key] = {'stack': stack}

    def __release_local__(self) -> None:
        """Celery calls this when it pops the last request, after the task's last hook and signal."""
        entries, key = self._place()
        scope = entries.pop(key, {}).get('scope')
        if scope:
            scope.end()

    def idle_scope(self) -> TaskScope | None:
        entries, key = self._place()
        scope = entries[key].setdefault('scope', TaskScope()) if key in entries else None
        return scope if scope and not scope.context.get(current_owner) else None

    def _place(self) -> tuple[dict[object, dict[str, Any]], object]:
        owner = current_owner.get()
        if owner is None:
            return self._entries, get_ident()
        key = self, threading.get_ident()
        if key not in owner.entries and owner.stacks.get(self):
            owner.entries[key] = {'stack': owner.stacks[self][:], 'scope': None}
        return owner.entries, key
