"""Defers a final state that a Workflow step stores itself with `update_state`, until the task has ended.

Celery continues a canvas based on what the task returns, but the operator does so based on the stored state. So that
state is stored only if the task then raises Ignore or Reject, for which Celery stores none.
"""

from __future__ import annotations

from typing import Any, Callable

from celery import Task, states
from celery.app.task import Context
from celery.exceptions import Ignore, Reject

from ..context_state import edit_state, read_state
from ..shared_with_operator import CLEARED_FIELD
from .placeholders import CLEARABLE


def with_own_end_held(task: Task, call: Callable[[], Any]) -> Any:
    """Stores the task's own end only if Celery stores none. Celery starts nothing after such a task."""
    request, state = task.request, edit_state(task.request)
    state.holds_own_end, state.held_end = True, None
    try:
        return call()
    except (Ignore, Reject) as error:
        store = read_state(request).held_end
        if store and not getattr(error, 'requeue', False):
            setattr(request, CLEARED_FIELD, ' '.join(CLEARABLE))
            store()
        raise
    finally:
        state.holds_own_end, state.held_end = False, None


def hold_own_end(
    update: Callable[..., None], task: Task, task_id: Any = None, state: Any = None, *args: Any, **kwargs: Any
) -> None:
    request = task.request
    is_of_step = read_state(request).holds_own_end and task_id in (None, request.id)
    if is_of_step and state in states.READY_STATES:
        edit_state(request).held_end = lambda: update(task, task_id, state, *args, **kwargs)
        return
    if is_of_step:
        drop_own_end(request)
    update(task, task_id, state, *args, **kwargs)


def drop_own_end(request: Context) -> None:
    if read_state(request).holds_own_end:
        edit_state(request).held_end = None
