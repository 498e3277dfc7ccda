"""The Celery result backend under `arpeggio run`, which stores results in that command's memory.

It counts the members of chords as Celery's Redis backend does.
"""

from __future__ import annotations

import json
from typing import Any, Iterable

from celery import Celery, states
from celery.app.task import Context
from celery.backends.base import KeyValueStoreBackend
from celery.canvas import maybe_signature
from celery.exceptions import ChordError
from celery.result import GroupResult
from celery.utils.serialization import ensure_serializable
from kombu import serialization

from arpeggio_launcher.settings.address_settings import own_store_of
from arpeggio_launcher.step_ids import is_step_id

from . import link

# The prefix of a result in the app's own serializer. No JSON text starts with it.
OWN_FORMAT = '!'


def explain_unreadable_results(app: Celery) -> str | None:
    """A pool writes JSON for Workflows only beside a store of the app's own, which a process's memory cannot be."""
    serializer, backend = app.conf.result_serializer, app.backend_cls or app.conf.result_backend
    if serializer == 'json' or own_store_of(backend) not in (None, 'cache+memory'):
        return None
    return f"the app writes its results as {serializer}, which Workflows cannot read: set result_serializer = 'json'"


class LocalBackend(KeyValueStoreBackend):
    supports_native_join = True
    supports_autoexpire = True

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        """The engine reads JSON, as in a pool that keeps the app's own store. Other results have the app's format."""
        super().__init__(*args, **{**kwargs, 'serializer': 'json', 'accept': ['json']})

    @property
    def client(self) -> Any:
        """Apps use the Redis client of their backend for locks, so explain why there is none."""
        raise AttributeError('the embedded result store is not Redis, and has no client; create one from your settings')

    def encode(self, data: Any) -> Any:
        own = self.app.conf.result_serializer
        if own == 'json':
            return super().encode(data)
        if isinstance(data, dict) and is_step_id(data.get('task_id')):
            error = data['result']
            if data['status'] in states.EXCEPTION_STATES and isinstance(error, dict) and 'exc_message' in error:
                # Celery has only checked that the app's serializer takes the exception's arguments.
                error['exc_message'] = ensure_serializable(error['exc_message'], super().encode)
            return super().encode(data)
        content_type, encoding, content = serialization.dumps(data, serializer=own)
        return f'{OWN_FORMAT}{content_type}\n{encoding}\n{_text_of(content)}'

    def decode(self, payload: Any) -> Any:
        if not (payload and payload.startswith(OWN_FORMAT.encode())):
            return super().decode(payload)
        content_type, encoding, content = payload[len(OWN_FORMAT) :].split(b'\n', 2)
        return serialization.loads(content, content_type.decode(), encoding.decode(), accept=[content_type.decode()])

    def get_key_for_task(self, task_id: object, key: str = '') -> str:
        if not task_id:
            raise ValueError(f'task_id must not be empty. Got {task_id} instead.')
        return f'{task_id}{key}'

    def get_key_for_group(self, group_id: object, key: str = '') -> str:
        return f'group {group_id}{key}'

    def get(self, key: str) -> bytes | None:
        return self.mget([key])[0]

    def mget(self, keys: Iterable[str]) -> list[bytes | None]:
        return [text and _bytes_of(text) for text in link.request('read', ids=list(keys)) or [None]]

    def set(self, key: str, value: str | bytes) -> None:
        link.request('store', id=key, text=_text_of(value))

    def delete(self, key: str) -> None:
        link.request('forget', id=key)

    def set_chord_size(self, group_id: str, chord_size: int) -> None:
        link.request('expectMembers', groupId=group_id, members=chord_size)

    def add_to_chord(self, group_id: str, _result: object) -> None:
        link.request('addMember', groupId=group_id)

    def apply_chord(self, header_result_args: tuple[str, Any], _body: object, **_: object) -> None:
        group_id, results = header_result_args
        # Iterating over a generator here would keep its tasks from being sent one by one.
        if type(results).__name__ != '_regen' and any(isinstance(each, GroupResult) for each in results):
            link.request('nestMembers', groupId=group_id, nesting=json.dumps(GroupResult(group_id, results).as_tuple()))

    def on_chord_part_return(self, request: Context, state: str, result: object, *_: object, **__: object) -> Any:
        if not (request.id and request.group):
            return None
        entry = _text_of(self.encode([1, request.id, state, self.encode_result(result, state)]))
        completed = link.request(
            'reportMember', groupId=request.group, taskId=request.id, index=request.group_index, entry=entry
        )
        if not completed:
            return None
        body = maybe_signature(request.chord, app=self.app)
        try:
            values = self._values_of(completed['entries'], completed.get('nesting'))
        except ChordError as error:
            return self.chord_error_from_stack(body, error)
        except Exception as error:
            return self._fail_chord(body, f'Join error: {error!r}')
        try:
            body.delay(values)
        except Exception as error:
            return self._fail_chord(body, f'Callback error: {error!r}')
        return None

    def _fail_chord(self, body: Any, why: str) -> Any:
        """Fails the chord and logs why. No task has failed, so nothing else would report it."""
        link.request('log', level='error', text=f'Celery cannot send {body["task"]}, the body of a chord: {why}')
        return self.chord_error_from_stack(body, ChordError(why))

    def _values_of(self, entries: list[str], nesting: str | None) -> Any:
        reports = [self.decode(_bytes_of(entry)) for entry in entries]
        for _, task_id, state, value in reports:
            if state in states.PROPAGATE_STATES:
                cause = self.exception_to_python(value)
                raise ChordError(f'Dependency {task_id} raised {cause!r}') from cause
        values = {task_id: value for _, task_id, _, value in reports}

        def nested(part: list[Any]) -> Any:
            (task_id, _parent), members = part
            if members is not None:
                return [nested(each) for each in members]
            if task_id in values:
                return values[task_id]
            return self.wait_for(task_id, timeout=self.app.conf.result_chord_join_timeout)['result']

        return nested(json.loads(nesting)) if nesting else [value for *_, value in reports]


def _text_of(value: str | bytes) -> str:
    return value if isinstance(value, str) else value.decode(errors='surrogateescape')


def _bytes_of(text: str) -> bytes:
    return text.encode(errors='surrogateescape')
