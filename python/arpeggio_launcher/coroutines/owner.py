"""Lets a coroutine find the request of its task.

Celery keeps `current_task` and `self.request` by the thread or greenlet that traces the task: its owner. A context
variable names that owner in the coroutine, in its child tasks and in `asyncio.to_thread`.
"""

from __future__ import annotations

import contextvars

from celery._state import _task_stack
from celery.utils.threads import get_ident

_owner: contextvars.ContextVar[object] = contextvars.ContextVar('arpeggio_owner', default=None)


def current_owner() -> object:
    owner = _owner.get()
    return get_ident() if owner is None else owner


def is_within_coroutine_task() -> bool:
    return _owner.get() is not None


def context_for_coroutine() -> contextvars.Context:
    """A copy of the caller's context, in which Celery's stacks are those of the caller."""
    for stack in (_task_stack, *(task.request_stack for task in _task_stack.stack)):
        stack.__ident_func__ = current_owner
    context = contextvars.copy_context()
    context.run(_owner.set, current_owner())
    return context
