"""Stores the results of Workflow steps in the connection's Redis too, for an app that keeps its own result backend.

The operator reads only that Redis. In the other direction, it asks a worker to copy the results that it has stored
itself into the app's backend.
"""

from __future__ import annotations

import functools
import importlib
import threading
from typing import TYPE_CHECKING, Any, Callable

from celery import Celery, Task, current_task, signals, states
from celery.app.task import Context
from celery.backends.base import Backend, DisabledBackend
from celery.backends.redis import RedisBackend, SentinelBackend
from celery.backends.rpc import RPCBackend
from celery.exceptions import NotRegistered
from celery.utils.objects import Bunch
from kombu.exceptions import EncodeError

from ..connections.servers import Servers
from ..large_values.inline import drop_frames
from ..pod import Pod
from ..pod_status import log
from ..replacing import Wrapper
from ..shared_with_operator import COPY_RESULTS_HEADER, COPY_RESULTS_TASK
from ..step_ids import is_carrier_id, step_id_of, step_of_client_id
from .client_ids import failing_bodies, may_be_repeated, needs_retry_state
from .ignored_results import is_read_by_step
from .result_store import KEY_PREFIXES, prefix_that_celery_omits

if TYPE_CHECKING:
    from celery.worker.consumer import Consumer
    from kombu.message import Message

# An unreachable database is retried for an hour.
COPY_AGAIN_SECONDS, MAX_COPY_RETRIES = 10, 360
CHORD_METHODS = 'ensure_chords_allowed apply_chord set_chord_size add_to_chord on_chord_part_return restore_group'
# Stands for the value in a run's result. null would look like a value of the task.
NOT_JSON = "<not JSON: the app's own result backend has the value>"


class AppWithSettings:
    """The application, with other settings. A result store calls errbacks through its app, so it needs the real one."""

    def __init__(self, app: Celery, settings: dict[str, Any]) -> None:
        self._app = app
        self.conf = Celery(set_as_current=False, fixups=[]).conf
        self.conf.update(settings)

    def __getattr__(self, name: str) -> Any:
        return getattr(self._app, name)


class SecondResultStore:
    """Does nothing unless the pod keeps the app's store, which may be known only when the app has been loaded."""

    def __init__(self, pod: Pod, servers: Servers, settings: dict[str, Any]) -> None:
        """`settings` are those with which Celery reaches the connection's result store."""
        self._pod = pod
        self._servers = servers
        self._settings = settings
        # Otherwise `celery_replacements.py` gives it to every Redis backend.
        self._omitted_prefix = prefix_that_celery_omits(servers).encode() if pod.keeps_result_store else b''
        # Celery's result stores belong to one thread each.
        self._of_thread = threading.local()
        signals.task_unknown.connect(self._fail_unknown_step)

    def also_store_here(self, make_backend: Callable[[Celery], Backend], app: Celery) -> Backend:
        if not self._pod.keeps_result_store:
            return make_backend(app)
        try:
            own = _load(make_backend, app) if self._pod.follows_app_store else make_backend(app)
        except Exception as error:
            if not self._pod.follows_app_store:
                raise
            log(f"the app's own result backend cannot be loaded, so results go only to Redis: {error!r}")
            return self._store_of(app)
        own.is_of_app = True
        own.store_result = functools.partial(self._store_in_both, own, own.store_result)
        if isinstance(own, RPCBackend):  # It has no chords, so Redis counts them.
            for name in CHORD_METHODS.split():
                setattr(own, name, getattr(self._store_of(app), name))
        return own

    def used_by_carriers(self, backend: property) -> property:
        """The task that brings an errback reads the failure that the operator has stored (`core/celery/carrier.ts`)."""

        def backend_of(app: Celery) -> Backend:
            is_carrier = self._pod.keeps_result_store and current_task and is_carrier_id(current_task.request.id)
            return self._store_of(app) if is_carrier else backend.__get__(app)

        return backend.getter(backend_of)

    def _fail_unknown_step(self, sender: Consumer, message: Message, name: str, id: str, **_: object) -> None:
        """Celery stores NotRegistered without the message's headers, so a step with a client id looks like any task."""
        if self._pod.keeps_result_store and step_of_client_id(id, message.headers):
            # `name_pool_in_result` recognizes an unknown task by this type of request.
            self._store_of(sender.app).store_result(id, NotRegistered(name), states.FAILURE, request=Bunch(name=name))

    def is_copier(self, task: Task) -> bool:
        return self._pod.keeps_result_store and task.name == COPY_RESULTS_TASK

    def copy_if_requested(self, call: Wrapper, task: Task, request: Context, args: Any, kwargs: Any) -> Any:
        """The operator asks for copies of the ends that it has stored (`core/celery/results/copy-request.ts`)."""
        if not request.get(COPY_RESULTS_HEADER):
            return call(task, request, args, kwargs)
        try:
            for task_id in args:
                if isinstance(task.app.backend, RPCBackend):
                    self._reply(task.app, task_id, kwargs.get('reply_to', {}).get(task_id))
                elif not isinstance(task.app.backend, DisabledBackend):
                    self._copy(task.app, task_id)
        except Exception as error:
            again = {'countdown': COPY_AGAIN_SECONDS, 'max_retries': MAX_COPY_RETRIES}
            raise task.retry(exc=error, headers={COPY_RESULTS_HEADER: True}, **again) from None
        return None

    def _reply(self, app: Celery, task_id: str, reply_to: str | None) -> None:
        """`rpc://` keeps no results. It sends each to the queue of the caller, if that is known."""
        meta = self._store_of(app).get_task_meta(task_id, cache=False)
        if reply_to and meta['status'] in states.READY_STATES:
            request = Context(id=task_id, correlation_id=task_id, reply_to=reply_to)
            app.backend.store_result(task_id, meta['result'], meta['status'], meta['traceback'], request=request)

    def _copy(self, app: Celery, task_id: str) -> None:
        meta = self._store_of(app).get_task_meta(task_id, cache=False)
        own = app.backend.get_task_meta(task_id, cache=False)
        # The row that a worker has written may have more fields.
        is_there = own['status'] == meta['status'] and repr(own['result']) == repr(meta['result'])
        if own['status'] == states.REVOKED and meta.get('name'):  # A revoke command stores no name.
            is_there = is_there and bool(own.get('name') or own.get('task_name'))
        # The operator lacks the value of a task that succeeded if Redis has lost it, or if it is not JSON.
        lacks_value = meta['status'] != states.SUCCESS or meta['result'] in (None, NOT_JSON)
        is_better = own['status'] == states.SUCCESS and lacks_value
        if meta['status'] in states.READY_STATES and not (is_there or is_better):
            named = {'request': Context(id=task_id, task=meta['name'])} if meta.get('name') else {}
            app.backend.store_result(task_id, meta['result'], meta['status'], traceback=meta['traceback'], **named)

    def _store_in_both(self, own: Backend, store: Callable[..., Any], task_id: str, *args: Any, **kwargs: Any) -> Any:
        if not step_id_of(task_id, kwargs.get('request') or failing_bodies.get(task_id)):
            return store(task_id, *args, **kwargs)
        return self._store_step(own, store, task_id, *args, **kwargs)

    def _store_step(
        self, own: Backend, store: Callable[..., Any], task_id: str, result: Any, state: str, *args: Any, **kwargs: Any
    ) -> Any:
        second, request, has_own_copy = self._store_of(own.app), kwargs.get('request'), False
        is_passed_on = state == states.SUCCESS and isinstance(request, Context) and is_read_by_step(request)
        if is_passed_on and not _can_encode(second, result):
            # Unless the value store takes it, the step fails here, before the app's backend says SUCCESS.
            # Celery also fails a task whose value does not fit into the next message.
            second.store_result(task_id, result, state, *args, **kwargs)
            second = None
        try:
            # If both stores use the same keys, skip the app's: the operator would read its format first.
            if _location_of(own) != _location_of(self._store_of(own.app)):
                _store_for_client(own, store, task_id, result, state, *args, **kwargs)
                has_own_copy = True
        except Exception as error:  # The Workflow does not depend on this copy.
            log(f"the state of task {task_id} could not be written to the app's own result backend: {error!r}")
            drop_frames(error)
        try:
            return second.store_result(task_id, result, state, *args, **kwargs) if second else result
        except EncodeError:
            if is_passed_on or not has_own_copy or state in states.EXCEPTION_STATES:
                raise
        log(f"the value of task {task_id} is not JSON: the app's own result backend has it, but its run does not")
        return second.store_result(task_id, NOT_JSON, state, *args, **kwargs)

    def _store_of(self, app: Celery) -> RedisBackend:
        if not hasattr(self._of_thread, 'store'):
            kind = SentinelBackend if self._servers.results_sentinels else RedisBackend
            store = kind(app=AppWithSettings(app, self._settings), url=self._servers.results_url)
            for name in KEY_PREFIXES:
                setattr(store, name, self._omitted_prefix + getattr(store, name))
            self._of_thread.store = store
        return self._of_thread.store


def _load(make_backend: Callable[[Celery], Backend], app: Celery) -> Backend:
    """Fails if a driver is missing, but not if a database is down."""
    app.conf.database_create_tables_at_setup = False
    own = make_backend(app)
    if type(own).__name__ == 'DatabaseBackend':
        importlib.import_module('sqlalchemy').create_engine(own.url)
    return own


def _store_for_client(
    own: Backend, store: Callable[..., Any], task_id: str, result: object, state: str, *args: Any, **kwargs: Any
) -> None:
    if not may_be_repeated(task_id, result, state, kwargs.get('request')):
        store(task_id, result, state, *args, **kwargs)
    elif needs_retry_state(own, task_id):
        store(task_id, result, states.RETRY, *args, **kwargs)


def _can_encode(store: Backend, value: object) -> bool:
    try:
        store.encode(value)
    except EncodeError as error:
        drop_frames(error)
        return False
    return True


def _location_of(store: Backend) -> object:
    if not isinstance(store, RedisBackend):
        return None
    return [store.task_keyprefix, *(store.connparams.get(part) for part in ('host', 'port', 'db'))]
