"""Wraps `Task.replace` for Workflow steps: adds a header to each new task that names the step that waits for it.

The task that takes over the step's id also gets the headers that say how to store the step's result.
"""

from __future__ import annotations

from typing import Any, Callable

from celery import Celery, Task
from celery.canvas import Signature, chunks, maybe_signature, xmap, xstarmap
from celery.exceptions import Ignore

from .. import shared_with_operator as shared
from ..ending import REPLACED_BY
from ..large_values.results import RESULT_HEADERS, may_be_stored
from ..step_ids import step_header_of, step_id_of
from .placeholders import headers_of


def replace_and_mark(replace: Callable[..., Any], task: Task, sig: Signature) -> Any:
    request, name = task.request, sig.get('task')
    step_id = _step_of(task)
    if step_id and not request.is_eager:
        # With these, the task that takes over the id of the step stores its result as the step would.
        names = RESULT_HEADERS if may_be_stored(request) else (shared.ARRAYS_HEADER,)
        values = {key: request.get(key) for key in names if request.get(key)}
        if step_id_of(request.id, request):
            values.update({shared.FOLLOWS_HEADER: {}, **headers_of(request)})
        sig = Marker(task, step_id).marked(ending_in_one_task(task.app, sig), values)
    try:
        return replace(task, sig)
    except Ignore as ignore:
        ignore.args = (*ignore.args, f'{REPLACED_BY}{name}')
        raise


def marked_as_replacement(task: Task, sig: Signature) -> Signature:
    """Marks an additional task for which the step of `task` has to wait."""
    step_id = _step_of(task)
    return Marker(task, step_id).marked(sig, {}) if step_id else sig


def _step_of(task: Task) -> str | None:
    request = task.request
    step_id: str | None = step_id_of(request.id, request) or request.get(shared.REPLACES_HEADER)
    return step_id


class Marker:
    def __init__(self, task: Task, step_id: str) -> None:
        self._app = task.app
        step_header = step_header_of(task.request)
        self._headers = {
            shared.REPLACES_HEADER: step_id,
            **({shared.STEP_ID_HEADER: step_header} if step_header else {}),
            **({shared.MAY_RETRY_HEADER: True} if task.request.get(shared.MAY_RETRY_HEADER) else {}),
        }

    def marked(self, given: Signature, headers_of_last: dict[str, Any]) -> Signature:
        """A copy with headers on all its tasks. The application may use its own signatures again."""
        sig = plain_copy(self._app, given)
        if sig.subtask_type == 'chord':
            is_one = isinstance(sig.tasks, Signature)
            sig.kwargs['header'] = self.marked(sig.tasks, {}) if is_one else self._all_marked(sig.tasks, {})
            sig.kwargs['body'] = sig.body and self.marked(sig.body, headers_of_last)
        elif sig.subtask_type in ('chain', 'group'):
            sig.kwargs['tasks'] = self._all_marked(sig.tasks, headers_of_last if sig.subtask_type == 'chain' else {})
        else:
            own = sig.options.get('headers') or {}
            sig.options['headers'] = {**own, **self._headers, **headers_of_last}
        return sig

    def _all_marked(self, tasks: Any, headers_of_last: dict[str, Any]) -> list[Signature]:
        parts = list(tasks)
        return [self.marked(part, headers_of_last if at == len(parts) else {}) for at, part in enumerate(parts, 1)]


def ending_in_one_task(app: Celery, given: Signature) -> Signature:
    """A group has no result under the id of the step. Celery adds this task too, but not in all cases and releases."""
    sig = plain_copy(app, given)
    if sig.subtask_type == 'group':
        return sig | app.tasks['celery.accumulate'].s(index=0)
    if sig.subtask_type == 'chain' and sig.tasks:
        sig.kwargs['tasks'] = [*sig.tasks[:-1], ending_in_one_task(app, sig.tasks[-1])]
    return sig


def plain_copy(app: Celery, given: Signature) -> Signature:
    """Returns a copy. Chunks and maps are expanded, because Celery would send them without their ids and headers."""
    sig = maybe_signature(given, app=app)
    if isinstance(sig, chunks):
        return sig.group()
    if isinstance(sig, (xmap, xstarmap)):
        call = {'task': sig.kwargs['task'], 'it': list(sig.kwargs['it'])}
        options = {'route_name': call['task']['task'], **sig.options}
        return Signature(sig.task, (), call, options, immutable=True, app=app)
    copy = sig.clone()
    copy.kwargs = dict(copy.kwargs)
    return copy
