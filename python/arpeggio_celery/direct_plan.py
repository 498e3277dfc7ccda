"""Decides whether workers can drive a canvas without the operator, and numbers its tasks as the operator's plan will.

`Sender` calls `plan_of`. The rules are those of `stages.ts` and `choose-driver.ts` in `core/runs/worker-driven/`. A
canvas that the operator might reject or correct goes to the operator, so that the caller gets the same result either
way.
"""

from __future__ import annotations

import re
from datetime import datetime, timedelta
from enum import Enum
from typing import Any, NamedTuple

from . import shared_with_operator as shared
from .direct_rule import DirectRule
from .far_future import wait_of
from .steps import Call, Group, Steps, calls_in

MAX_DELAY = timedelta(days=365)
# AMQP encodes ids and header names as short strings.
MAX_NAME_BYTES = 255
# The ids that the operator generates are UUIDs of version 8.
ENCODED_ID = re.compile('[0-9a-f]{8}-[0-9a-f]{4}-8[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}')
# The operator reads other tasks of Celery and Arpeggio as parts of a canvas.
BUILT_IN_TASKS = ('celery.map', 'celery.starmap', 'celery.accumulate')
RESERVED_HEADERS = frozenset(shared.RESERVED_HEADERS) - {'argsrepr', 'kwargsrepr'}
SECONDS = (int, float)
OPTION_TYPES: dict[str, tuple[type, ...]] = {
    'priority': (int,),
    'countdown': SECONDS,
    'time_limit': SECONDS,
    'soft_time_limit': SECONDS,
    'expires': (*SECONDS, datetime),
    'eta': (datetime,),
    'task_id': (str,),
    'root_id': (str,),
    'parent_id': (str,),
}


class Plan(NamedTuple):
    # Each stage is one call, or a group whose members are one call each.
    stages: Steps
    # The index in the operator's plan of each step, which is a call of a stage or a callback.
    indexes: dict[Call, int]


def plan_of(steps: Steps, rule: DirectRule, can_count_chords: bool) -> Plan | None:
    """None if the engine has to drive the canvas. `can_count_chords`: the client can store the size of a chord."""
    indexes = _indexes_of(steps) if _is_flat(steps) else None
    if indexes is None:
        return None
    calls = list(calls_in(steps, with_handlers=True))
    if not all(call.options['queue'] in rule.queues and _is_plain(call) for call in calls):
        return None
    # A worker can only call the errbacks of its own app inline. The engine delivers the others reliably.
    apps = {rule.queues[call.options['queue']].get('app') for call in calls}
    if any(call.errbacks for call in calls) and (len(apps) > 1 or None in apps):
        return None
    # A hook that generates the task id would generate a different one in the worker.
    if any(call.options.get('task_id') != call.original.options['task_id'] for call in indexes):
        return None
    ids = {call.options['task_id'] for call in indexes}
    if len(ids) < len(indexes) or any(ENCODED_ID.fullmatch(each) or not _is_short(each) for each in ids):
        return None
    # An app's own store may lose the count of a chord, and gets the results of other workers only from the engine.
    stores = {bool(rule.queues[call.options['queue']].get('hasOwnResults')) for call in calls}
    headers = [at for at, step in enumerate(steps[:-1]) if isinstance(step, Group)]
    if (True in stores and (len(stores) > 1 or headers)) or (0 in headers and not can_count_chords):
        return None
    return Plan(steps, indexes)


def calls_of(stage: Call | Group) -> list[Call]:
    return [stage] if isinstance(stage, Call) else list(calls_in([stage]))


def _is_flat(steps: Steps) -> bool:
    for at, step in enumerate(steps):
        if isinstance(step, Group):
            follows_group = at > 0 and isinstance(steps[at - 1], Group)
            if follows_group or not 0 < len(step.members) <= shared.MAX_GROUP_SIZE:
                return False
            if not all(map(_is_one_call, step.members)):
                return False
    handlers = [each for call in calls_in(steps) for each in (*call.links, *call.errbacks)]
    return all(_is_one_call(each) and len(list(calls_in(each, with_handlers=True))) == 1 for each in handlers)


def _is_one_call(steps: Steps) -> bool:
    return len(steps) == 1 and isinstance(steps[0], Call)


def _indexes_of(steps: Steps) -> dict[Call, int] | None:
    """Numbers the chain that `wire.py` writes, in pre-order. Returns None if it has too many elements."""
    indexes: dict[Call, int] = {}
    count = 0 if _is_one_call(steps) else 1
    for at, step in enumerate(steps):
        count += isinstance(step, Group)
        for call in calls_of(step):
            for each in (call, *(callback for link in call.links for callback in calls_in(link))):
                indexes[each] = count
                count += 1
            count += len(call.errbacks)
        # A header gets a copy of each errback of its body (`core/runs/from-celery/relocate-errbacks.ts`).
        body = steps[at + 1] if isinstance(step, Group) and at + 1 < len(steps) else None
        count += len(body.errbacks) if isinstance(body, Call) else 0
    return indexes if count <= shared.MAX_ELEMENTS else None


def _is_plain(call: Call) -> bool:
    task, options = call.sig.task, call.options
    if task.startswith(('celery.', 'arpeggio.')) and task not in BUILT_IN_TASKS:
        return False
    if not all(_is_usable(name, value) for name, value in options.items() if value is not None):
        return False
    return all(map(_is_own_header, options.get('headers') or ())) and wait_of(call) <= MAX_DELAY


def _is_usable(option: str, value: Any) -> bool:
    if option not in OPTION_TYPES:
        return not option.startswith('arpeggio_')  # Options such as `arpeggio_retry` ask for the engine.
    is_in_range = not isinstance(value, SECONDS) or 0 <= value <= MAX_DELAY.total_seconds()
    kind = int if isinstance(value, Enum) and isinstance(value, int) else type(value)
    return is_in_range and kind in OPTION_TYPES[option]


def _is_own_header(name: object) -> bool:
    is_text = isinstance(name, str) and not name.startswith('arpeggio_') and _is_short(name)
    return is_text and name not in RESERVED_HEADERS


def _is_short(text: str) -> bool:
    return 0 < len(text.encode(errors='replace')) <= MAX_NAME_BYTES
