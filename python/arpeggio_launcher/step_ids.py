"""Recognizes the task ids that the operator encodes for Workflow steps (`core/base/task-id.ts`).

The launcher uses these functions to tell a step from an ordinary Celery task, also if a client chose its id.
"""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from .shared_with_operator import KEY_HEADER, REPLACES_HEADER, STEP_ID_HEADER

if TYPE_CHECKING:
    from celery.worker.request import Request

# The last two bits are the kind of id: 0 for a message, 1 for a carrier, 2 for a marker, 3 for an attempt event.
ALL_BUT_LAST_DIGIT = '[0-9a-f]{8}-[0-9a-f]{4}-8[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{11}'
MESSAGE_ID, CARRIER_ID = re.compile(ALL_BUT_LAST_DIGIT + '[048c]'), re.compile(ALL_BUT_LAST_DIGIT + '[159d]')
ROUND_AND_ATTEMPT = 0xFFF << 64 | 0xFFFF << 2
# The engine repeats a task after these errors (`workerLostExceptions`).
LOST_ERRORS = ('WorkerLostError', 'Terminated')


def is_step_id(task_id: object) -> bool:
    return isinstance(task_id, str) and MESSAGE_ID.fullmatch(task_id) is not None


def is_carrier_id(task_id: object) -> bool:
    return isinstance(task_id, str) and CARRIER_ID.fullmatch(task_id) is not None


def marker_id_of(step_id: str) -> str:
    return f'{step_id[:-1]}{int(step_id[-1], 16) + 2:x}'


def record_id_of(step_id: str) -> str:
    return f'{step_id[:-1]}{int(step_id[-1], 16) + 3:x}'


def header_of(fields: Any, name: str) -> Any:
    """`fields`: the headers of a message, a task's request, or the options of a signature."""
    headers = fields.get('headers')
    return fields.get(name) or (headers.get(name) if isinstance(headers, dict) else None)


def step_header_of(fields: Any) -> Any:
    return header_of(fields, STEP_ID_HEADER)


def step_of_client_id(task_id: object, fields: Any) -> str | None:
    """The encoded id of a step whose message has an id that a client gave (`core/celery/headers/step-id-header.ts`)."""
    header = step_header_of(fields) if hasattr(fields, 'get') else None
    is_of_task = isinstance(header, list) and header[1:] == [task_id] and is_step_id(header[0])
    return str(header[0]) if is_of_task and header else None


def step_id_of(task_id: object, fields: Any) -> str | None:
    """The encoded id of a step, whatever id its message has. None for other tasks."""
    return step_of_client_id(task_id, fields) or (str(task_id) if is_step_id(task_id) else None)


def call_of(request: Request) -> tuple[str, bool]:
    """An id that all attempts of a call share, and whether this attempt is a later one than the first."""
    step_id, has_retried = step_id_of(request.id, request.request_dict), bool(request.request_dict.get('retries'))
    if step_id is None:
        return str(request.id), has_retried
    bits = int(step_id.replace('-', ''), 16)
    return f'{bits & ~ROUND_AND_ATTEMPT:x}', has_retried or bool(bits & ROUND_AND_ATTEMPT)


def wire_id_of(step_id: str, fields: Any) -> str:
    """The id that the message of a step has, for the tasks of its replacement."""
    header = step_header_of(fields)
    return str(header[-1]) if isinstance(header, list) and header[:1] == [step_id] else step_id


def replaced_step_of(request: Request) -> str | None:
    """The id of the step that waits for this task, if the task is part of its replacement."""
    step_id = request.request_dict.get(REPLACES_HEADER)
    return step_id if is_step_id(step_id) else None


def is_of_workflow(task_id: str, fields: dict[str, Any]) -> bool:
    is_step = fields.get(KEY_HEADER) or step_id_of(task_id, fields)
    return bool(is_step) or is_step_id(fields.get(REPLACES_HEADER)) or is_carrier_id(task_id)
