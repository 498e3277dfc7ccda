"""Stores a task's successful result in one Redis round trip. Celery needs two, since it first
checks for a stored SUCCESS.

This wrapper of `store_result` stores and publishes the same bytes as Celery. A customized backend, any other state and
any Redis error fall back to Celery's own code.
"""

from __future__ import annotations

import contextlib
from types import FunctionType, MethodType
from typing import Any, Callable, Mapping

from celery import VERSION, states
from celery.app.task import Context
from celery.backends.redis import RedisBackend, SentinelBackend

from .. import replacing
from ..connections.redis_errors import REDIS_ERRORS
from ..shared_with_operator import STORE_IF_FREE_LUA

# Larger results skip the script: it copies its arguments, and Redis serves nobody else meanwhile.
MAX_BYTES = 1 << 16
# The methods that this module bypasses. A later release of Celery may do more in them.
PASSED_BY = ('_store_result', '_get_task_meta_for', 'get', '_set_with_state', 'set', '_set')
IS_KNOWN_RELEASE = VERSION[:2] <= (5, 7)
OWN_MODULES = ('celery.backends.base', 'celery.backends.redis', replacing.__name__)


class OneTripResults:
    def __init__(self, url: str, second_keys: dict[object, object]) -> None:
        """Only the server at `url` is known to run scripts. `second_keys`: see `attempts/client_ids.py`."""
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
        is_plain_success = state == states.SUCCESS and isinstance(task_id, str)
        if is_plain_success and _is_as_celery_made_it(backend) and backend.url == self._url:
            with contextlib.suppress(*REDIS_ERRORS):
                value = backend.encode_result(result, state)
                meta = backend._get_result_meta(result=value, state=state, traceback=traceback, request=request)
                meta['task_id'] = task_id
                self._write(backend, backend.get_key_for_task(task_id), meta)
                return value
        return store_result(backend, task_id, result, state, traceback=traceback, request=request, **kwargs)

    def _write(self, backend: RedisBackend, key: bytes, meta: Mapping[str, Any]) -> None:
        text = backend.encode(meta)
        if len(text) > MAX_BYTES:
            stored = backend.get(key)
        else:
            keys = [key, self._second_keys[key]] if key in self._second_keys else [key]
            stored = backend.client.eval(STORE_IF_FREE_LUA, len(keys), *keys, text, backend.expires or 0)
            if stored is None:
                self._second_keys.pop(key, None)
                return
        if not stored or backend.decode_result(stored)['status'] != states.SUCCESS:
            backend._set_with_state(key, text, states.SUCCESS)


def _is_as_celery_made_it(backend: RedisBackend) -> bool:
    """An application may have its own class, or replace a method. `functools.wraps` does not copy `__globals__`."""
    return (
        IS_KNOWN_RELEASE
        and type(backend) in (RedisBackend, SentinelBackend)
        and all(_module_of(getattr(backend, name)) in OWN_MODULES for name in PASSED_BY)
    )


def _module_of(method: object) -> object:
    function = method.__func__ if type(method) is MethodType else None
    return function.__globals__.get('__name__') if type(function) is FunctionType else None
