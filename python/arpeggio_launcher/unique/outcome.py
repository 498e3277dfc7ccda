"""Serializes the result or exception of a `unique` task, so that the duplicates merged into that call can share it.

`primary_calls.py` encodes the outcome, and `merged_calls.py` decodes it from a header. The format is that of
`core/celery/headers/merged-call.ts`.
"""

from __future__ import annotations

import base64
import contextlib
import json
import sys
from typing import Any, Mapping, NamedTuple

from celery import Task, states
from celery.utils.serialization import create_exception_cls, ensure_serializable
from kombu import serialization
from kombu.exceptions import DecodeError, EncodeError
from kombu.utils.json import JSONEncoder, dumps, loads

from ..large_values.binary import decode_stored, encode_binary, is_array
from ..shared_with_operator import MAX_MERGED_RESULT_BYTES, MERGED_HEADER, UNSHARED_ADVICE

STATUSES = (states.SUCCESS, states.FAILURE, states.IGNORED)
# A Workflow's `retry.on` and `catch` also match the bases of a stored exception.
NOT_SHARED_BASES = {'exc_bases': ['EncodeError']}
OTHER_FORMAT = 'JSON cannot hold it, and accept_content lacks the format of results'


class Outcome(NamedTuple):
    into: str
    status: str
    # A value or an exception.
    result: Any = None
    traceback: str | None = None
    # The state that an ignored task has stored by itself, with `result`.
    stored_state: str | None = None


class Unencodable:
    """A placeholder for a value that no message can hold. A merged call fails only if it stores it or passes it on."""


class _ArraysAsLists(JSONEncoder):
    def default(self, value: Any) -> Any:
        if isinstance(value, bytearray):
            return super().default(bytes(value))
        return value.tolist() if is_array(value) else super().default(value)


class NotShared(Exception):
    """The outcome cannot be shared, so the merged calls have to run themselves. The argument says why."""


class OutcomeNotShared(EncodeError):
    """Fails merged calls that can neither share the primary call's outcome nor run."""

    __module__ = 'arpeggio'

    def __reduce__(self) -> tuple[Any, ...]:
        return EncodeError, self.args  # A client that unpickles it has no module `arpeggio`.


def text_of(outcome: Outcome, task: Task, is_binary_step: bool = False) -> str:
    """Raises NotShared."""
    head = {'into': outcome.into, 'status': outcome.status, 'traceback': outcome.traceback}
    if outcome.stored_state:
        head['storedState'] = outcome.stored_state
    if isinstance(outcome.result, BaseException) and outcome.status != states.SUCCESS:
        fields = _fields_of_error(outcome.result, task)
    else:
        fields = (is_binary_step and _as_binary(outcome.result)) or _fields_of_value(outcome.result, task)
    text: str = dumps({**head, **fields})
    if len(text) > MAX_MERGED_RESULT_BYTES:
        raise NotShared(f'the result is larger than {MAX_MERGED_RESULT_BYTES >> 20} MiB')
    return text


def text_of_unshared(into: str, reason: object, task: Task) -> str:
    """The failure for merged calls that cannot share the outcome, and may not run instead of the primary call."""
    problem = f'this duplicate call was merged into the task {into}, whose outcome cannot be shared: {reason}'
    text = f'{problem}. {UNSHARED_ADVICE}'
    return text_of(Outcome(into, states.FAILURE, OutcomeNotShared(text)), task)


def outcome_in(text: Any, task: Task, is_binary_step: bool = False, *, encodes_arrays: bool = False) -> Outcome:
    """`encodes_arrays`: the call is a step that can store a value which JSON refuses. Raises DecodeError."""
    try:
        fields = loads(text)
        if fields['status'] not in STATUSES:
            raise ValueError(f'the status {fields["status"]!r} is unknown')
        is_binary_step = is_binary_step or (encodes_arrays and 'unencodable' in fields)
        stored_state, result = fields.get('storedState'), _result_in(fields, task, is_binary_step)
        is_error = (stored_state or fields['status']) in states.EXCEPTION_STATES
        if is_error and isinstance(result, dict) and 'exc_type' in result:
            result = _error_in(result)
        elif is_error and isinstance(result, BaseException) and all(isinstance(each, str) for each in result.args):
            result.args = tuple(fields['result']['exc_message'])  # Its constructor may have added its text again.
        if fields['status'] == states.FAILURE and not isinstance(result, BaseException):
            raise ValueError('the failure has no exception')
        status = states.REVOKED if fields.get('isRevoked') else fields['status']
        return Outcome(str(fields['into']), status, result, fields.get('traceback'), stored_state)
    except Exception as error:
        raise DecodeError(f'the outcome in the header {MERGED_HEADER} cannot be read: {error!r}') from None


def primary_of(headers: Mapping[str, Any]) -> str | None:
    """The id of the task into which a message was merged."""
    try:
        return str(json.loads(headers[MERGED_HEADER])['into']) if MERGED_HEADER in headers else None
    except (ValueError, LookupError, TypeError, RecursionError):
        return None


def _fields_of_error(error: BaseException, task: Task) -> dict[str, Any]:
    kind = type(error)
    message = ensure_serializable(error.args, dumps)
    fields = {'result': {'exc_type': kind.__qualname__, 'exc_message': message, 'exc_module': kind.__module__}}
    if isinstance(error, OutcomeNotShared):
        return {'result': {**fields['result'], **NOT_SHARED_BASES}}
    return {**fields, **_encoded(error, task)} if task.backend.serializer == 'pickle' else fields


def _fields_of_value(value: Any, task: Task) -> dict[str, Any]:
    value = task.backend.prepare_value(value)
    encoded = _encoded(value, task)
    try:
        text = dumps(value)
    except Exception:
        if not encoded and task.backend.serializer != 'json':
            raise NotShared(OTHER_FORMAT) from None
        return encoded or {'unencodable': type(value).__name__, **_as_binary(value, keeps_keys=True)}
    if not encoded and task.backend.serializer != 'json' and loads(text) != value:
        raise NotShared(OTHER_FORMAT)
    return {'result': value, **encoded}


def _encoded(value: Any, task: Task) -> dict[str, Any]:
    """The value in the app's other format, if it has one and accepts that from its broker."""
    for serializer in (task.backend.serializer, task.serializer):
        if serializer != 'json':
            with contextlib.suppress(Exception):
                content_type, encoding, body = serialization.dumps(value, serializer=serializer)
                if content_type in _accepted_by(task):
                    text = base64.b64encode(body.encode(encoding) if isinstance(body, str) else body).decode()
                    return {'encoded': {'contentType': content_type, 'contentEncoding': encoding, 'body': text}}
    return {}


def _accepted_by(task: Task) -> Any:
    """Not `result_accept_content`: whoever can send a message can write the header."""
    return serialization.prepare_accept_content(task.app.conf.accept_content)


def _as_binary(value: Any, *, keeps_keys: bool = False) -> dict[str, Any]:
    """The value as a step with `binary` stores it. Empty if that cannot."""
    try:
        content, is_binary = encode_binary(value, keeps_keys=keeps_keys)
    except Exception:
        return {}
    return {'binary': base64.b64encode(content).decode()} if is_binary else {'result': loads(content)}


def _result_in(fields: dict[str, Any], task: Task, is_binary_step: bool) -> Any:
    encoded = fields.get('encoded')
    if encoded:
        try:
            body, accept = base64.b64decode(encoded['body']), _accepted_by(task)
            return serialization.loads(body, encoded['contentType'], encoded['contentEncoding'], accept=accept)
        except Exception:
            # Many exceptions cannot be unpickled. A value would silently change its type.
            if fields['status'] != states.FAILURE:
                raise
    if 'unencodable' in fields and not (is_binary_step and {'binary', 'result'} & set(fields)):
        return Unencodable()
    if 'binary' not in fields:
        return fields.get('result')
    value = decode_stored(base64.b64decode(fields['binary']))
    with contextlib.suppress(TypeError):  # Celery 5.2 cannot store bytes, and says so if it has to.
        return value if is_binary_step else loads(dumps(value, cls=_ArraysAsLists))
    return value


def _error_in(stored: dict[str, Any]) -> BaseException:
    """Unlike what Celery makes of a stored exception, this one is stored with the same name and arguments again."""
    name, module, message = str(stored['exc_type']), stored.get('exc_module') or 'builtins', stored.get('exc_message')
    kind: Any = sys.modules.get(module)
    for part in name.split('.'):
        kind = getattr(kind, part, None)
    if (module, name) == (OutcomeNotShared.__module__, OutcomeNotShared.__name__):
        kind = OutcomeNotShared
    if not (isinstance(kind, type) and issubclass(kind, BaseException)):
        kind = create_exception_cls(name, module)
    args = tuple(message) if isinstance(message, list) else () if message is None else (message,)
    try:
        error: BaseException = kind(*args)
    except Exception:
        error = kind.__new__(kind, *args)
    error.args = args
    return error
