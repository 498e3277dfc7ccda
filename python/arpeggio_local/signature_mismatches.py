"""Checks the arguments of a Workflow's calls against the signatures of the app's tasks, for `arpeggio check --app`.

`cli/check/inspect-app.ts` describes the fields of the report.
"""

from __future__ import annotations

import inspect
from inspect import Parameter
from typing import Any, Mapping, Sequence

from celery import Celery, Task

from arpeggio_launcher.errbacks import FAILURE_ARGUMENTS, takes_failure
from arpeggio_launcher.user_app.app_routes import AppRoutes

from .task_signature import Layer, layers_of

BY_NAME = (Parameter.POSITIONAL_OR_KEYWORD, Parameter.KEYWORD_ONLY)
Call = Mapping[str, Any]


def check_calls(app: Celery, calls: Sequence[Call]) -> dict[str, Any]:
    layers = {name: layers_of(app.tasks[name]) for name in {call['task'] for call in calls} if name in app.tasks}
    return {
        'tasks': {**{name: {} for name in app.tasks}, **AppRoutes(app).tasks},
        'misfits': [
            _mismatch(app.tasks[call['task']], layers[call['task']], call) if call['task'] in layers else None
            for call in calls
        ],
    }


def _mismatch(task: Task, layers: Sequence[Layer], call: Call) -> dict[str, Any] | None:
    in_front = _failure_arguments(task, call) if call['front'] == 'Failure' else call['inFront']
    for layer in layers:
        problem = _problem(layer, call, in_front)
        if problem:
            return {
                'parameters': _parameters_text(layer),
                'problem': problem,
                **_unknown_keyword(layer, call),
                'inFront': in_front,
                'fitsWith': [count for count in (0, 1) if not any(_problem(each, call, count) for each in layers)],
                'isDoubtful': layer.is_doubtful,
            }
        if any(each.name in call['keywords'] for each in _own(layer) if each.kind in BY_NAME):
            break  # A decorator passes such a keyword on by its position.
    return None


def _failure_arguments(task: Task, call: Call) -> int:
    is_whole = not call['isOpen'] and takes_failure(task, (None,) * call['args'], dict.fromkeys(call['keywords']))
    return FAILURE_ARGUMENTS if is_whole else 1


def _problem(layer: Layer, call: Call, in_front: int) -> str | None:
    signature, keywords = layer.signature, call['keywords']
    if _takes_any_keyword(signature):
        # Such a keyword goes into **kwargs, but `bind` of most Pythons refuses it.
        only = [each.name for each in signature.parameters.values() if each.kind == Parameter.POSITIONAL_ONLY]
        keywords = [name for name in keywords if name not in only]
    bind = signature.bind_partial if call['isOpen'] else signature.bind
    try:
        bind(*[None] * (layer.bound + in_front + call['args']), **dict.fromkeys(keywords))
    except TypeError as error:
        return str(error)
    return None


def _takes_any_keyword(signature: inspect.Signature) -> bool:
    return any(each.kind == Parameter.VAR_KEYWORD for each in signature.parameters.values())


def _unknown_keyword(layer: Layer, call: Call) -> dict[str, Any]:
    unknown = [name for name in call['keywords'] if name not in layer.signature.parameters]
    if not unknown or _takes_any_keyword(layer.signature):
        return {}
    return {'unknown': {'keyword': unknown[0], 'known': [each.name for each in _own(layer) if each.kind in BY_NAME]}}


def _own(layer: Layer) -> list[Parameter]:
    """The parameters without `self`."""
    parameters = layer.signature.parameters.values()
    return [each for at, each in enumerate(parameters) if at >= layer.bound or each.kind == Parameter.VAR_POSITIONAL]


class _Elided:
    """Replaces a default value in messages, because it may be long or secret."""

    def __repr__(self) -> str:
        return '…'


def _parameters_text(layer: Layer) -> str:
    bare = [
        each.replace(annotation=each.empty, default=each.empty if each.default is each.empty else _Elided())
        for each in _own(layer)
    ]
    return str(inspect.Signature(bare))[1:-1]
