"""Stores SUCCESS and RETRY with a compare-and-set in Redis. Celery first reads the stored state, and then writes.

For SUCCESS that saves a round trip. For RETRY it removes a race: Celery sends the next attempt before it stores RETRY,
which could then overwrite the result of that attempt.

This wrapper of `store_result` stores and publishes the same bytes as Celery. A customized backend, any other state and
a Redis error fall back to Celery's own code, except a temporary refusal of RETRY.
"""

from __future__ import annotations

import contextlib
import functools
import hashlib
import operator
from types import FunctionType
from typing import Any, Callable

from celery import VERSION, states
from celery.app.task import Context, Task
from celery.backends.redis import RedisBackend, SentinelBackend
from kombu.utils.encoding import ensure_bytes

from arpeggio_celery.effects import is_of_app

from .. import replacing
from ..connections.redis_errors import REDIS_ERRORS, is_temporary_refusal
from ..context_state import edit_state, read_state
from ..private_names import ONE_TRIP_RESULTS, allows_speedup
from ..shared_with_operator import STORE_IF_FREE_LUA

# Larger results skip the script: it copies its arguments, and Redis serves nobody else meanwhile.
MAX_BYTES = 1 << 16
# The methods that this module bypasses. A later release of Celery may do more in them.
PASSED_BY = ('_store_result', '_get_task_meta_for', 'get', '_set_with_state', 'set', '_set')
IS_KNOWN_RELEASE = VERSION[:2] <= (5, 7) and allows_speedup(ONE_TRIP_RESULTS)
OWN_MODULES = ('celery.backends.base', 'celery.backends.redis', replacing.__name__)

_functions_of = operator.attrgetter(*PASSED_BY)


def encode_result(
    backend: RedisBackend, task_id: str, result: object, state: str, traceback: str | None, request: Context | None
) -> tuple[object, bytes, str | bytes]:
    """What `store_result` would return, and the key and the text that it would write, if `can_store` is true."""
    value = backend.encode_result(result, state)
    meta = backend._get_result_meta(result=value, state=state, traceback=traceback, request=request)
    meta['task_id'] = task_id
    return value, backend.get_key_for_task(task_id), backend.encode(meta)


class OneTripResults:
    def __init__(self, url: str, second_keys: dict[object, object]) -> None:
        """Only the server at `url` is known to run scripts. `second_keys`: see `results/client_ids.py`."""
        self._url = url
        self._second_keys = second_keys

    def store(
        self,
        store_result: Callable[..., Any],
        backend: RedisBackend,
        task_id: str,
        result: object,
        state: str,
        traceback: str | None = None,
        request: Context | None = None,
        **kwargs: Any,
    ) -> Any:
        before = read_state(request).stored_before_retry if state == states.RETRY else None
        if (state == states.SUCCESS or before is not None) and self.can_store(backend, task_id):
            try:
                value, key, text = encode_result(backend, task_id, result, state, traceback, request)
                if before is None:
                    self._write_success(backend, key, text)
                else:
                    self._write_retry(backend, key, text, before)
                return value
            except REDIS_ERRORS as error:
                if before is not None and is_temporary_refusal(error):
                    raise  # `repeat_if_refused` repeats the compare-and-set.
        return store_result(backend, task_id, result, state, traceback=traceback, request=request, **kwargs)

    def read_before_retry(self, retry: Callable[..., Any], task: Task, *args: Any, **kwargs: Any) -> Any:
        """An id may be reused, so only a final state that appears after this read belongs to a later attempt."""
        request = task.request
        if not (request.is_eager or task.ignore_result) and self.can_store(task.backend, request.id):
            stored = b''
            with contextlib.suppress(Exception):  # If the read fails, RETRY overwrites no final state.
                stored = task.backend.client.get(task.backend.get_key_for_task(request.id)) or b''
                if _state_in(task.backend, stored) == states.SUCCESS:
                    stored = b''
            edit_state(request).stored_before_retry = _sha1_of(stored)
        return retry(task, *args, **kwargs)

    def can_store(self, backend: RedisBackend, task_id: object) -> bool:
        return isinstance(task_id, str) and _is_as_celery_made_it(backend) and backend.url == self._url

    def _write_success(self, backend: RedisBackend, key: bytes, text: str | bytes) -> None:
        stored = (backend.get(key) or b'') if len(text) > MAX_BYTES else self._compare_and_set(backend, key, text)
        if stored is not None and _state_in(backend, stored) != states.SUCCESS:
            backend._set_with_state(key, text, states.SUCCESS)

    def _write_retry(self, backend: RedisBackend, key: bytes, text: str | bytes, before: str) -> None:
        stored = self._compare_and_set(backend, key, text, before)
        while stored and _state_in(backend, stored) not in states.READY_STATES:
            stored = self._compare_and_set(backend, key, text, _sha1_of(stored))

    def _compare_and_set(self, backend: RedisBackend, key: bytes, text: str | bytes, *sha1: str) -> bytes | None:
        """Overwrites only a value with that hash. Returns None if it has stored `text`, or else the value it found."""
        keys = [key, self._second_keys[key]] if key in self._second_keys else [key]
        arguments = [text, backend.expires or 0, *sha1]
        stored: bytes | None = backend.client.eval(STORE_IF_FREE_LUA, len(keys), *keys, *arguments)
        if stored is None:
            self._second_keys.pop(key, None)
        return stored


def stores_as_celery_does(backend: RedisBackend) -> bool:
    """Whether a script may take the place of `mark_as_done`: the app has replaced neither it nor `store_result`."""
    names = ('mark_as_done', 'store_result')
    return not any(name in vars(backend) or _is_patched(getattr(type(backend), name)) for name in names)


@functools.lru_cache(maxsize=32, typed=True)
def _is_patched(method: Any) -> bool:
    """The launcher's wrappers may surround one of the app."""
    if type(method) is not FunctionType or is_of_app(method):  # A proxy of wrapt looks like its function otherwise.
        return True
    return hasattr(method, '__wrapped__') and _is_patched(method.__wrapped__)


def _sha1_of(stored: bytes) -> str:
    return hashlib.sha1(ensure_bytes(stored)).hexdigest()


def _state_in(backend: RedisBackend, stored: bytes) -> object:
    return backend.decode_result(stored)['status'] if stored else states.PENDING


def _is_as_celery_made_it(backend: RedisBackend) -> bool:
    """An application may have its own class, or replace a method, at any time."""
    kind = type(backend)
    if not (
        IS_KNOWN_RELEASE and kind in (RedisBackend, SentinelBackend) and vars(backend).keys().isdisjoint(PASSED_BY)
    ):
        return False
    functions = _functions_of(kind)
    return set(map(type, functions)) == {FunctionType} and _are_own(functions)


@functools.lru_cache(maxsize=8)
def _are_own(functions: tuple[FunctionType, ...]) -> bool:
    """`functools.wraps` does not copy `__globals__`."""
    return all(each.__globals__.get('__name__') in OWN_MODULES for each in functions)
