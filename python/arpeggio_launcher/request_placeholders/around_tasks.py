"""The layers with which a Workflow step sees placeholders in `self.request.chain`, `.callbacks` and `.chord`.

The placeholders exist only while the application's code runs, so Celery never sends them. If the task clears them or
adds chord members, that is reported to the operator in its stored result.
"""

from __future__ import annotations

import contextlib
from typing import TYPE_CHECKING, Any, Callable

from celery import Task, states
from celery.app.task import Context
from celery.canvas import Signature
from celery.exceptions import Ignore, Retry
from kombu.utils.uuid import uuid

from ..context_state import edit_state, read_state
from ..replacing import Wrapper
from ..shared_with_operator import (
    ADDED_FIELD,
    CANVAS_HEADER,
    CLEARED_FIELD,
    FOLLOWS_HEADER,
    NAME_WORKER_HEADER,
    REPLACES_HEADER,
)
from . import placeholders
from .added_members import GATHERS_HEADER, has_added, leave_result_to_body
from .children import add_children
from .own_ends import drop_own_end, with_own_end_held

if TYPE_CHECKING:
    from celery.backends.redis import RedisBackend


def _only_in_steps(wrapper: Callable[[Task, Callable[[], Any]], Any]) -> Wrapper:
    def layer(call: Wrapper, task: Task, request: Context, args: Any, kwargs: Any) -> Any:
        is_step = request.get(FOLLOWS_HEADER) or request.get(REPLACES_HEADER) or request.get(CANVAS_HEADER)
        # A task that calls its own function does so with the same request.
        if not is_step or read_state(request).is_in_placeholders:
            return call(task, request, args, kwargs)
        edit_state(request).is_in_placeholders = True
        try:
            return wrapper(task, lambda: call(task, request, args, kwargs))
        finally:
            edit_state(request).is_in_placeholders = False

    return layer


def _with_placeholders(task: Task, call: Callable[[], Any]) -> Any:
    request = task.request
    if request.get(FOLLOWS_HEADER):
        placeholders.show(request)
    try:
        return call()
    finally:
        # A step of a worker-driven run gets its placeholders when the engine takes over.
        if placeholders.is_shown(request):
            placeholders.hide(request)


def _after_end(task: Task, call: Callable[[], Any]) -> None:
    """As in Celery, a change of the chain has no effect once the task has ended."""
    with contextlib.suppress(placeholders.ChainChanged):
        _with_placeholders(task, call)


def _as_step(task: Task, call: Callable[[], Any]) -> Any:
    request = task.request
    last = _last_of_replacement(request)
    try:
        value = with_own_end_held(task, lambda: _with_placeholders(task, call))
    except Exception as error:
        if has_added(request) and not isinstance(error, (Ignore, Retry)):
            request.chord = None  # Its body would replace the task's own exception with a ChordError.
        raise
    if has_added(request):
        raise leave_result_to_body(task, value)
    if last is not None and not request.chain:
        _end_replacement(task, last, value)
    add_children(task)
    return value


call_as_step = _only_in_steps(_as_step)
call_with_placeholders = _only_in_steps(_with_placeholders)
call_hook_after_end = _only_in_steps(_after_end)


def _last_of_replacement(request: Context) -> dict[str, Any] | None:
    """The options of the task that will store the result of the step, if the chain of this request leads to it."""
    if not request.chain or not request.get(REPLACES_HEADER):
        return None
    last = request.chain[0]  # Celery keeps a chain in reverse.
    while last.get('subtask_type') == 'chord':
        last = last['kwargs']['body']
    options: dict[str, Any] = last.get('options') or {}
    return options if FOLLOWS_HEADER in (options.get('headers') or {}) else None


def _end_replacement(task: Task, last: dict[str, Any], value: object) -> None:
    """A task within a replacement has cleared its chain. In Celery that also stops the steps after the replacement."""
    request = Context(last['headers'], id=last['task_id'], **{CLEARED_FIELD: 'chain'})
    task.backend.store_result(last['task_id'], value, states.SUCCESS, request=request)


def retry_without_placeholders(as_options: Callable[[Context], dict[str, Any]], request: Context) -> dict[str, Any]:
    with placeholders.hidden(request):
        options = as_options(request)
    own = placeholders.headers_of(request)
    return {**options, 'headers': {**(options.get('headers') or {}), **own}} if own else options


def replace_without_placeholders(replace: Callable[..., Any], task: Task, sig: Signature) -> Any:
    request = task.request
    drop_own_end(request)
    with placeholders.hidden(request):
        if not has_added(request):
            return replace(task, sig)
        # The body of the task's chord has taken its id.
        step_id, request.id = request.id, uuid()
        setattr(request, REPLACES_HEADER, request.chord['options']['headers'][REPLACES_HEADER])
        try:
            return replace(task, sig)
        finally:
            request.id = step_id


def report_beside_result(get_meta: Callable[..., Any], backend: RedisBackend, *args: Any, **kwargs: Any) -> Any:
    meta, request = get_meta(backend, *args, **kwargs), kwargs.get('request')
    if meta['status'] != states.SUCCESS or not isinstance(request, Context):
        return meta
    encoded = read_state(request).encoded_result
    if encoded and not hasattr(backend, 'is_of_app'):
        encoded.write_into(meta)
    if request.get(GATHERS_HEADER):
        meta['result'], *meta[ADDED_FIELD] = meta['result']
    if request.get(CLEARED_FIELD):
        meta[CLEARED_FIELD] = request.get(CLEARED_FIELD)
    if request.get(NAME_WORKER_HEADER):
        meta['worker'] = request.hostname
    return meta
