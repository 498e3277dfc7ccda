"""Serializes the steps of a canvas as Celery signatures, for the body of the `arpeggio.run` message to the operator.

Only tasks have options. Chains, groups and chords have none.
"""

from __future__ import annotations

from datetime import datetime, timezone
from typing import Any, Dict

from .steps import Call, Group, Steps

# Transport options are dropped, because the operator chooses them for each task.
OF_TRANSPORT = frozenset((
    'producer', 'publisher', 'router', 'result_cls', 'task_type', 'route_name', 'add_to_parent', 'reply_to', 'retry',
    'retry_policy', 'serializer', 'compression', 'delivery_mode', 'exchange', 'exchange_type', 'routing_key', 'declare',
    'immediate', 'mandatory', 'ignore_result', 'timeout', 'confirm_timeout',
))  # fmt: skip
# Options that Celery sends as headers of the same name.
AS_HEADERS = ('argsrepr', 'kwargsrepr')

Written = Dict[str, Any]


def written(steps: Steps) -> Written:
    """Returns one task or a chain.

    A lone group is wrapped in a chain, so that it is not mistaken for an inner group.
    """
    parts: list[Written] = []
    for step in reversed(steps):
        if isinstance(step, Call):
            parts.append(_task(step))
        elif parts:
            parts.append(_composite('chord', header=_members(step), body=parts.pop()))
        else:
            parts.append(_composite('group', tasks=_members(step)))
    return parts[0] if len(steps) == 1 and isinstance(steps[0], Call) else _composite('chain', tasks=parts[::-1])


def iso_of(moment: datetime) -> str:
    return (moment if moment.tzinfo else moment.replace(tzinfo=timezone.utc)).isoformat()


def _members(group: Group) -> list[Written]:
    return [written(member) for member in group.members]


def _composite(kind: str, **parts: Any) -> Written:
    return {'task': f'celery.{kind}', 'kwargs': parts, 'subtask_type': kind}


def _task(call: Call) -> Written:
    options = {name: value for name, value in call.options.items() if value is not None and name not in OF_TRANSPORT}
    for name in AS_HEADERS:
        if name in options:
            options['headers'] = {name: options.pop(name), **options.get('headers', {})}
    for name in ('eta', 'expires'):
        if isinstance(options.get(name), datetime):
            options[name] = iso_of(options[name])
    for name, handlers in (('link', call.links), ('link_error', call.errbacks)):
        if handlers:
            options[name] = [written(steps) for steps in handlers]
    fields = {'task': call.sig.task, 'args': call.args, 'kwargs': call.kwargs, 'immutable': call.sig.immutable}
    return {**{name: value for name, value in fields.items() if value}, 'options': options}
