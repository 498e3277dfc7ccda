"""Lets a coroutine find the request of its task.

Celery keeps `current_task` and `self.request` by the thread or greenlet that traces the task: its owner. A context
variable names that owner in the coroutine, in its child tasks and in `asyncio.to_thread`.
"""

from __future__ import annotations

import contextlib
import contextvars
from typing import Iterable, Iterator

from celery import Task
from celery._state import _task_stack
from celery.utils.threads import get_ident

_owner: contextvars.ContextVar[object] = contextvars.ContextVar('arpeggio_owner', default=None)
# Overrides the owner for Celery's stacks only, so that the output of an eager task still belongs to its caller.
_eager_owner: contextvars.ContextVar[object] = contextvars.ContextVar('arpeggio_eager_owner', default=None)


def current_owner() -> object:
    owner = _owner.get()
    return get_ident() if owner is None else owner


def is_within_coroutine_task() -> bool:
    return _owner.get() is not None


def context_for_coroutine() -> contextvars.Context:
    """A copy of the caller's context, in which Celery's stacks are those of the caller."""
    keep_stacks_by_owner(_task_stack.stack)
    context = contextvars.copy_context()
    context.run(_owner.set, current_owner())
    return context


def keep_stacks_by_owner(tasks: Iterable[Task]) -> None:
    for stack in (_task_stack, *(task.request_stack for task in tasks)):
        stack.__ident_func__ = _owner_of_stacks


@contextlib.contextmanager
def own_stacks() -> Iterator[None]:
    """For a thread that runs a task eagerly. The other coroutines of its caller must not see that task's request."""
    caller = _task_stack.top
    entries = [(_task_stack, caller), (caller.request_stack, caller.request)] if caller else []
    with contextlib.ExitStack() as undo:
        undo.callback(_eager_owner.reset, _eager_owner.set(get_ident()))
        for stack, entry in entries:
            stack.push(entry)
            undo.callback(stack.pop)
        yield


def _owner_of_stacks() -> object:
    owner = _eager_owner.get()
    return current_owner() if owner is None else owner
