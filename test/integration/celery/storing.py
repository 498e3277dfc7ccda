"""Stores values with Celery's own code, and then with the launcher's. Says what each did to Redis."""

from __future__ import annotations

import functools
import json
import os
from typing import Any, Callable
from unittest import mock
from urllib.parse import urlsplit

import redis
from celery import Celery
from celery.app.task import Context
from celery.backends.redis import RedisBackend

from arpeggio_launcher.replacing import replace_all, wrap
from arpeggio_launcher.results.client_ids import ClientIdResults
from arpeggio_launcher.results.one_trip_results import OneTripResults
from arpeggio_launcher.results.refused_results import repeat_if_refused
from arpeggio_launcher.shared_with_operator import STEP_ID_HEADER

URL = os.environ['CELERY_RESULT_BACKEND']
STEP = '00000000-0000-8000-8000-000000000000'
app = Celery('storing')
client = redis.Redis.from_url(URL)
one_trip: OneTripResults | None = None


class OwnBackend(RedisBackend):
    def get_key_for_task(self, task_id: str, key: str = '') -> bytes:
        return f'own-{task_id}'.encode()

    def store_result(self, task_id: str, result: object, *args: Any, **kwargs: Any) -> Any:
        return super().store_result(task_id, ['own', result], *args, **kwargs)


def with_copy(method: Callable[..., Any]) -> Callable[..., Any]:
    @functools.wraps(method)
    def copying(*args: Any, **kwargs: Any) -> Any:
        client.set('copy', json.dumps({'status': 'COPIED'}))
        return method(*args, **kwargs)

    return copying


def backend_with(kind: type = RedisBackend, url: str = URL, **settings: object) -> RedisBackend:
    own = Celery(set_as_current=False)
    own.conf.update(settings)
    backend = kind(app=own, url=url)
    backend.client.ping()
    return backend


def shown(backend: RedisBackend, text: bytes) -> object:
    return {name: str(value)[:80] for name, value in backend.decode(text).items() if name != 'date_done'}


def outcome_of(backend: RedisBackend, value: object = 'é', before: str = '', is_given: bool = False) -> dict[str, Any]:
    client.flushdb()
    task_id = f'id{urlsplit(URL).path}'  # All databases share the channels.
    if before:
        backend.store_result(task_id, ValueError() if before == 'FAILURE' else 'before', before)
    notices = redis.Redis.from_url(URL).pubsub()
    notices.subscribe(backend.get_key_for_task(task_id))
    notices.get_message(timeout=60)
    request = Context({STEP_ID_HEADER: [STEP, task_id]} if is_given else {}, id=task_id, parent_id='parent')
    send = redis.Connection.send_packed_command
    with mock.patch.object(redis.Connection, 'send_packed_command', autospec=True, side_effect=send) as sent:
        try:
            returned = backend.store_result(task_id, value, 'SUCCESS', request=request)
        except Exception as error:
            returned = type(error).__name__
    client.publish(backend.get_key_for_task(task_id), 'end')
    heard = iter(lambda: notices.get_message(timeout=60)['data'], b'end')
    keys = client.keys()
    stored = {key.decode(): [shown(backend, client.get(key)), round(client.ttl(key), -3)] for key in keys}
    effects = {'returned': str(returned)[:80], 'stored': stored, 'heard': [shown(backend, each) for each in heard]}
    notices.close()
    return {'effects': effects, 'trips': sent.call_count}


def outcomes(url_without_scripts: str) -> dict[str, Any]:
    plain, patched = backend_with(), backend_with()
    patched.set = with_copy(patched.set)
    pickling = backend_with(result_serializer='pickle', result_accept_content=['pickle'], result_extended=True)
    with mock.patch.object(RedisBackend, '_store_result', with_copy(RedisBackend._store_result)):
        of_patched_class = outcome_of(plain)
    with mock.patch.object(one_trip or mock.Mock(), '_url', url_without_scripts):
        without_scripts = outcome_of(backend_with(url=url_without_scripts))
    return {
        'a value': outcome_of(plain),
        'for ever': outcome_of(backend_with(result_expires=0)),
        'pickled': outcome_of(pickling),
        'under a given id': outcome_of(plain, is_given=True),
        'under a given id after STARTED': outcome_of(plain, before='STARTED', is_given=True),
        'under a given id after SUCCESS': outcome_of(plain, before='SUCCESS', is_given=True),
        'after STARTED': outcome_of(plain, before='STARTED'),
        'after FAILURE': outcome_of(plain, before='FAILURE'),
        'after SUCCESS': outcome_of(plain, before='SUCCESS'),
        'a large value': outcome_of(plain, 'x' * 100_000),
        'a large value after SUCCESS': outcome_of(plain, 'x' * 100_000, before='SUCCESS'),
        'no JSON': outcome_of(plain, {1}),
        'with an own class': outcome_of(backend_with(OwnBackend)),
        'with a replaced method': outcome_of(patched),
        'with a replaced method of the class': of_patched_class,
        'in another place': outcome_of(backend_with(url=url_without_scripts)),
        'when scripts are refused': without_scripts,
    }


def compare(url_without_scripts: str) -> None:
    global one_trip
    given = ClientIdResults()
    store_result, target = RedisBackend.store_result, 'celery.backends.redis:RedisBackend.store_result'
    replace_all([wrap(target, given.store_twice), wrap('celery.backends.redis:RedisBackend._set', given.set_both)])
    of_celery = outcomes(url_without_scripts)
    RedisBackend.store_result, one_trip = store_result, OneTripResults(URL, given.second_keys)
    replace_all([wrap(target, given.store_twice, one_trip.store)])
    print(json.dumps([of_celery, outcomes(url_without_scripts)]))


def state_after_retry(before, meanwhile, when, refused):
    """The next attempt stores `meanwhile` when it is sent, or just before the command that would store RETRY."""
    client.flushdb()
    backend, other, results = backend_with(), backend_with(), OneTripResults(URL, {})
    task = mock.Mock(backend=backend, ignore_result=False, request=Context(id='retried'))
    pending = [meanwhile]

    def store(state):
        if state:
            other.store_result('retried', ValueError() if state in ('FAILURE', 'REVOKED') else 1, state)

    def send_later(connection, command, *args, **kwargs):
        if refusals and b'RETRY' in b''.join(command):
            raise refusals.pop()
        if pending and b'RETRY' in b''.join(command):
            store(pending.pop())
        return send(connection, command, *args, **kwargs)

    store(before)
    busy = redis.ResponseError('BUSY Redis is busy running a script') if refused else None
    refusals = [busy] if refused == 'read and script' else []
    with mock.patch.object(backend.client, 'get', wraps=backend.client.get, side_effect=busy):
        results.read_before_retry(lambda _: when == 'sent' and store(pending.pop()), task)
    send = redis.Connection.send_packed_command
    with mock.patch.object(redis.Connection, 'send_packed_command', send_later):
        call = (RedisBackend.store_result, backend, 'retried', ValueError(), 'RETRY')
        repeat_if_refused(results.store, *call, request=task.request)
    return other.get_task_meta('retried', cache=False)['status']
