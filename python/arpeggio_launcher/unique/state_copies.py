"""Copies the progress of a running `unique` task to the result keys of the equal calls that were merged into it.

That way all callers see the progress. `watcher.py` calls this after each poll. A copy never overwrites a final state.
"""

from __future__ import annotations

import hashlib
from typing import Any

from celery import states
from celery.backends.base import Backend
from celery.backends.redis import RedisBackend
from celery.exceptions import TaskRevokedError
from celery.worker import state
from redis import Redis

from ..connections.untraced_redis import UntracedRedis
from ..full_redis.refused_calls import is_redis_full
from ..shared_with_operator import MAX_COPIED_STATE_BYTES, MERGED_INTO_FIELD, STORE_IF_UNCHANGED_LUA

NO_DETAILS: dict[str, Any] = {'result': None, 'traceback': None, 'children': [], 'date_done': None}


def copy_state(backend: Backend, primary_id: str, merged_ids: list[str]) -> None:
    """Copies only in a Redis backend. Others lack compare-and-set, so a copy could overwrite a newer result."""
    if not isinstance(backend, RedisBackend):
        return
    shared = _shared_state(backend, primary_id)
    if shared:
        # Celery stores REVOKED only for an id that looks as if it had not begun.
        desired = {each: _revoked(backend) if each in state.revoked else shared for each in merged_ids}
        copies = {each: {**meta, MERGED_INTO_FIELD: primary_id} for each, meta in desired.items()}
        # Copies are optional. Without MULTI, a full Redis does not make the watcher wait (`refused_calls.py`).
        with _client_of(backend).pipeline(transaction=False) as pipe:
            _store_unless_final(backend, pipe, copies)
            for reply in pipe.execute(raise_on_error=False):
                if isinstance(reply, Exception) and not is_redis_full(reply):
                    raise reply


def store_revoked(backend: Backend, primary_id: str) -> None:
    """Stores REVOKED for a primary call whose replacement is terminated before the task that has its id."""
    if isinstance(backend, RedisBackend):
        _store_unless_final(backend, _client_of(backend), {primary_id: _revoked(backend)})


def _client_of(backend: RedisBackend) -> Redis:
    return UntracedRedis(connection_pool=backend.client.connection_pool)


def _shared_state(backend: RedisBackend, primary_id: str) -> dict[str, Any] | None:
    """None for a final state: each merged call ends by itself, so that its callbacks run."""
    text = _client_of(backend).get(backend.get_key_for_task(primary_id))
    meta = backend.decode(text) if text else None
    # A duplicate that has become the primary call may still have a copy of the former one's state.
    if not meta or MERGED_INTO_FIELD in meta:
        return {'status': states.PENDING, **NO_DETAILS}
    if meta['status'] in states.READY_STATES:
        return None
    details = ('result', 'traceback') if len(text) <= MAX_COPIED_STATE_BYTES else ()
    return {'status': meta['status'], **NO_DETAILS, **{name: meta.get(name) for name in details}}


def _revoked(backend: RedisBackend) -> dict[str, Any]:
    error = backend.prepare_exception(TaskRevokedError('revoked'))
    return {'status': states.REVOKED, **NO_DETAILS, 'result': error, 'date_done': backend.app.now().isoformat()}


def _store_unless_final(backend: RedisBackend, client: Redis, desired: dict[str, dict[str, Any]]) -> None:
    all_keys = [backend.get_key_for_task(task_id) for task_id in desired]
    keys, arguments = [], []
    for (task_id, fields), key, text in zip(desired.items(), all_keys, _client_of(backend).mget(all_keys)):
        stored, meta = backend.decode(text) if text else {}, {**fields, 'task_id': task_id}
        if stored.get('status') not in states.READY_STATES and stored != meta:
            keys.append(key)
            arguments += [hashlib.sha1(text or b'').hexdigest(), backend.encode(meta)]
    if keys:
        client.eval(STORE_IF_UNCHANGED_LUA, len(keys), *keys, backend.expires or 0, *arguments)
