"""Makes up a call that fits the signature of a task, for `kubectl arpeggio init` to suggest."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from .batched_tasks import is_batch_task
from .signatures import signature_of

if TYPE_CHECKING:
    import inspect

    from celery import Task

SAMPLES_BY_TYPE: dict[str, object] = {'str': 'text', 'bool': True, 'list': [], 'tuple': [], 'sequence': [], 'dict': {}}


def sample_call_of(task: Task) -> dict[str, Any] | None:
    """A value for each required parameter. None if the task has no signature that Python can read."""
    try:
        parameters = signature_of(task.run).parameters.values()
    except (TypeError, ValueError):
        return None
    required = [each for each in parameters if each.default is each.empty]
    positional = [each for each in required if each.kind in (each.POSITIONAL_ONLY, each.POSITIONAL_OR_KEYWORD)]
    named = [each for each in required if each.kind is each.KEYWORD_ONLY]
    return {
        'task': task.name,
        'parameters': [each.name for each in (*positional, *named)],
        'args': [_sample_for(each, at == 0 and is_batch_task(task)) for at, each in enumerate(positional)],
        'kwargs': {each.name: _sample_for(each) for each in named},
    }


def _sample_for(parameter: inspect.Parameter, is_batch: bool = False) -> object:
    annotation = parameter.annotation
    name = annotation.__name__ if isinstance(annotation, type) else str(annotation)
    name = name.partition('[')[2] if is_batch else name  # The caller sends one item of the list.
    return SAMPLES_BY_TYPE.get(re.split(r'[\[\] ]', name)[0].rpartition('.')[2].lower(), 1)
