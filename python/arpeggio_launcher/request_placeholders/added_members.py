"""Implements `Task.add_to_chord` for a Workflow step, whose chord is run by the operator and not by Celery.

The task becomes the first member of a new native chord, to which Celery adds the others. The body of that chord takes
over the id of the step, as a replacement does, and stores the task's value together with those of the added members.
"""

from __future__ import annotations

from typing import Any, Callable

from celery import Task, signals, states
from celery.app.task import Context
from celery.canvas import Signature
from celery.exceptions import Ignore
from kombu.utils.uuid import uuid

from ..context_state import edit_state
from ..ending import REPLACED_BY
from .placeholders import Placeholder, headers_of
from .replacement import marked_as_replacement

GATHERS_HEADER = 'arpeggio_gathers'


def add_to_own_chord(add_to_chord: Callable[..., Any], task: Task, sig: Signature, lazy: bool = False) -> Any:
    request = task.request
    if not (isinstance(request.chord, Placeholder) or is_gathered(request)):
        return add_to_chord(task, sig, lazy)
    before = (request.chord, request.group, request.group_index)
    if isinstance(request.chord, Placeholder):
        request.chord, request.group, request.group_index = _body_for(task), uuid(), 0
        task.backend.set_chord_size(request.group, 1)
    # Celery sorts the values by this number, so they follow the task's own in the order of the calls.
    own_index, state = request.group_index, edit_state(request)
    state.added_members += 1
    request.group_index = own_index + state.added_members
    try:
        added = add_to_chord(task, marked_as_replacement(task, sig), True)
    except NotImplementedError:  # The app keeps its results in a store that cannot add to a chord.
        request.chord, request.group, request.group_index = before
        raise
    request.group_index = own_index
    if added.subtask_type == 'chord':  # Celery 5.2 would give this number to each member of the header.
        added.body.set(group_index=added.options.pop('group_index'))
    return added if lazy else added.delay()


def is_gathered(request: Context) -> bool:
    """Whether the task is a member of such a chord: the one that began it, or one that was added."""
    return bool(request.chord) and GATHERS_HEADER in (request.chord['options'].get('headers') or {})


def has_added(request: Context) -> bool:
    return is_gathered(request) and request.chord['options']['task_id'] == request.id


def leave_result_to_body(task: Task, value: object) -> Ignore:
    """Celery would store the value under the id of the step, and the chord of the Workflow would go on too early."""
    request = task.request
    task.backend.on_chord_part_return(request, states.SUCCESS, value)
    task.on_success(value, request.id, request.args, request.kwargs)
    signals.task_success.send(sender=task, result=value)
    task.after_return(states.SUCCESS, value, request.id, request.args, request.kwargs, None)
    return Ignore(f'{REPLACED_BY}celery.chord')


def _body_for(task: Task) -> Signature:
    """Builds the chord's body. It goes to the task's queue, because the app's default queue may have no workers."""
    request = task.request
    delivery = request.delivery_info or {}
    destination = (
        {'exchange': delivery['exchange'], 'routing_key': delivery['routing_key']} if delivery.get('exchange') else {}
    )
    body = task.app.tasks['celery.accumulate'].s(index=0)
    body.set(task_id=request.id, headers={**headers_of(request), GATHERS_HEADER: True})
    return marked_as_replacement(task, body.set(**(destination or {'queue': delivery.get('routing_key')})))
