"""Stores a second copy of the result of a Workflow step whose task id was chosen by a Celery client.

The copy is under the operator's own id of the step, which encodes run, step and attempt, so it survives if the client
calls `forget()`. If the engine may repeat a failed task, only that copy says FAILURE, and the client sees RETRY.
These methods wrap Celery's Redis backend (`celery_replacements.py`).
"""

from __future__ import annotations

from typing import Any, Callable

from celery import states
from celery.app.task import Context
from celery.backends.base import Backend
from celery.backends.redis import RedisBackend

from .. import shared_with_operator as shared
from ..context_state import read_state
from ..large_values.results import Reference
from ..step_ids import LOST_ERRORS, header_of, step_of_client_id
from .step_claims import UNRECORDED

# The options of chords' bodies that are failing just now, by their ids.
failing_bodies: dict[object, object] = {}


def track_failing_body(fail: Callable[..., Any], backend: Backend, callback: Any, *args: Any, **kwargs: Any) -> Any:
    """Celery stores a ChordError without a request, so nothing else shows that a client id belongs to a step."""
    last = callback
    while last.get('subtask_type') == 'chain' and last['kwargs']['tasks']:
        last = last['kwargs']['tasks'][-1]
    task_id = callback.options.get('task_id')
    failing_bodies[task_id] = last.get('options')
    try:
        return fail(backend, callback, *args, **kwargs)
    finally:
        failing_bodies.pop(task_id, None)


def may_be_repeated(task_id: str, error: object, state: str, request: Any) -> bool:
    """Whether this is a failure under a client id, and the engine decides if it is final."""
    request = request or failing_bodies.get(task_id)
    if state != states.FAILURE or not step_of_client_id(task_id, request):
        return False
    if any(verdict == UNRECORDED for _, verdict in (read_state(request).claims or {}).values()):
        return False  # No engine knows this worker-driven run.
    is_lost = type(error).__name__ in LOST_ERRORS and not header_of(request, shared.ON_LOST_HEADER)
    return is_lost or bool(header_of(request, shared.MAY_RETRY_HEADER))


def needs_retry_state(backend: Backend, task_id: str) -> bool:
    """The operator replaces RETRY only once, and Celery may report a failure late or twice."""
    return backend.get_task_meta(task_id, cache=False)['status'] not in {states.RETRY, *states.READY_STATES}


class ClientIdResults:
    """Its entries last for one call. Only one task at a time has an id, so the pool's threads do not share any."""

    def __init__(self) -> None:
        # Maps the result key of a client id to that of the encoded id. Whoever writes both removes the entry.
        self.second_keys: dict[object, object] = {}
        self._whole_values: set[str] = set()

    def store_twice(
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
        def store(under: str, value: object) -> Any:
            return store_result(backend, under, value, state, traceback=traceback, request=request, **kwargs)

        is_undecided = may_be_repeated(task_id, result, state, request)
        step_id = step_of_client_id(task_id, request or (is_undecided and failing_bodies.get(task_id)))
        if not step_id or hasattr(backend, 'is_of_app'):
            return store(task_id, result)
        if is_undecided:
            if needs_retry_state(backend, task_id):
                store_result(backend, task_id, result, states.RETRY, traceback=traceback, request=request, **kwargs)
            return store(step_id, result)
        if isinstance(result, Reference) and not result.is_binary and result.size <= shared.MAX_CLIENT_ID_RESULT_BYTES:
            # The operator passes the reference on. The client cannot read it, so it gets the value.
            store(step_id, result)
            self._whole_values.add(task_id)
            try:
                return store(task_id, result.value)
            finally:
                self._whole_values.discard(task_id)
        key = backend.get_key_for_task(task_id)
        self.second_keys[key] = backend.get_key_for_task(step_id)
        try:
            stored = store(task_id, result)
        finally:
            is_unwritten = self.second_keys.pop(key, None) is not None
        # Celery never overwrites a SUCCESS, even that of another task with this id.
        return store(step_id, result) if is_unwritten else stored

    def set_both(
        self, set_one: Callable[..., None], backend: RedisBackend, key: object, value: object, *args: Any
    ) -> None:
        """Writes both results in one round trip, and publishes only one notification."""
        second_key = self.second_keys.get(key)
        if second_key is None:
            set_one(backend, key, value, *args)
            return
        # From Celery 5.7 on, a failure may bring its own expiry. 0 means never.
        expires = (backend.expires if not args or args[0] is None else args[0]) or None
        # A transaction, or a full Redis would refuse both results and still announce them.
        with backend.client.pipeline() as pipe:
            pipe.set(second_key, value, ex=expires).set(key, value, ex=expires)
            pipe.publish(key, value).execute()
        self.second_keys.pop(key, None)

    def mark_whole_value(self, get_meta: Callable[..., Any], *args: Any, **kwargs: Any) -> Any:
        """The operator ignores a result that ends with this mark (`core/celery/results/result-copy.ts`)."""
        meta, request = get_meta(*args, **kwargs), kwargs.get('request')
        if self._whole_values and request and request.id in self._whole_values:
            meta.update({'task_id': request.id, shared.COPY_FIELD: True})
        return meta
