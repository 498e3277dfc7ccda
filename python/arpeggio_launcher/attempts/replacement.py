"""`self.replace` in a step of a Workflow: the new tasks say which step waits for them."""

from __future__ import annotations

from typing import Any, Callable, Iterator

from celery import Task
from celery.canvas import Signature, group, maybe_signature
from celery.exceptions import Ignore

from .. import shared_with_operator as shared
from .endings import REPLACED_BY
from .step_ids import is_step_id

# With these, the task that takes over the id of the step stores a large result as the step would.
VALUE_HEADERS = (shared.KEY_HEADER, shared.VALUES_ABOVE_HEADER)


def replace_and_mark(replace: Callable[..., Any], task: Task, sig: Signature) -> Any:
    request, name = task.request, sig.get('task')
    step_id = request.id if is_step_id(request.id) else request.get(shared.REPLACES_HEADER)
    if step_id and not request.is_eager:
        values = {key: request.get(key) for key in VALUE_HEADERS if request.get(key)}
        sig = marked(sig, task, step_id, values if shared.VALUES_ABOVE_HEADER in values else {})
    try:
        return replace(task, sig)
    except Ignore as ignore:
        ignore.args = (*ignore.args, f'{REPLACED_BY}{name}')
        raise


def marked(sig: Signature, task: Task, step_id: str, value_headers: dict[str, Any]) -> Signature:
    if isinstance(sig, group):
        # Celery would add this task itself, where it could not be marked.
        sig |= task.app.tasks['celery.accumulate'].s(index=0)
    for leaf, is_last in _leaves(sig, task, is_last=True):
        headers = {**(leaf.options.get('headers') or {}), shared.REPLACES_HEADER: step_id}
        leaf.options['headers'] = {**headers, **value_headers} if is_last else headers
    return sig


def _leaves(sig: Signature, task: Task, is_last: bool) -> Iterator[tuple[Signature, bool]]:
    """The tasks of a canvas, each with whether its result is that of the whole."""
    kind = sig.subtask_type
    if kind not in ('chain', 'group', 'chord'):
        yield sig, is_last
        return
    for at, part in enumerate(_parts(sig, task), start=1):
        yield from _leaves(part, task, is_last and kind == 'chain' and at == len(sig.tasks))
    if kind == 'chord' and sig.body is not None:
        sig.kwargs['body'] = maybe_signature(sig.body, app=task.app)
        yield from _leaves(sig.body, task, is_last)


def _parts(sig: Signature, task: Task) -> list[Signature]:
    """Parts may be plain dictionaries or come from a generator. Marks must be on those that Celery will send."""
    if isinstance(sig.tasks, Signature):
        return [sig.tasks]
    parts = [maybe_signature(each, app=task.app) for each in sig.tasks]
    sig.kwargs['header' if sig.subtask_type == 'chord' else 'tasks'] = parts
    return parts
