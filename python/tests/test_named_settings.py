import json
import os
from types import SimpleNamespace

import celery
import pytest
from celery import Celery, Task
from celery.app import defaults
from celery.concurrency import prefork, thread
from kombu.transport import redis

from arpeggio_launcher.app_reports.app_description import describe
from arpeggio_launcher.connections.servers import Servers
from arpeggio_launcher.settings.app_settings import AppSettings
from arpeggio_launcher.settings.named_settings import log_notices, notices_of
from arpeggio_launcher.settings.pool_type import type_of
from arpeggio_launcher.shared_with_operator import REPLACED_SETTINGS

REDIS = 'redis://redis.invalid/0'
REPLACED, UNKNOWN, DORMANT = 'SettingsReplaced', 'SettingsUnknown', 'SettingsDormant'


class OwnTransport(redis.Transport):
    pass


class OwnPool(prefork.TaskPool):
    pass


@pytest.fixture(autouse=True)
def as_in_a_pod(monkeypatch):
    monkeypatch.setattr(os, 'environ', {})
    monkeypatch.setattr(Task, 'acks_late', True)


def app_with(settings, namespace=None, **of_task):
    app = Celery(set_as_current=False)
    app.config_from_object(SimpleNamespace(**settings), namespace=namespace)

    @app.task(name='pay', shared=False, **of_task)
    def pay():
        pass

    return app


def start(app, pod):
    """What a worker does with the settings, in its order."""
    settings = AppSettings(pod, Servers(pod, {}), 'books')
    settings.put_into_app(app)
    settings.put(app.conf)
    assert settings.overruled_in(app.conf) == []
    return notices_of(app, pod, settings.differing, settings.own_acks_late)


def test_the_list_of_overridden_celery_settings_matches_the_settings_that_a_worker_pool_really_overrides(pod_with):
    sentinel = 'sentinel://me@a.invalid'
    of_redis = {'masterName': 'main', 'prioritySeparator': ':', 'prioritySteps': '0,9'}
    names = {'broker_transport'}  # It depends on the app's value.
    for broker in (sentinel, 'amqps://rabbit.invalid'):
        pod = pod_with(broker=broker, results=sentinel, **of_redis)
        names.update(AppSettings(pod, Servers(pod, {}), 'books').in_pool)
    assert names == set(REPLACED_SETTINGS)


@pytest.mark.parametrize(
    ('settings', 'namespace', 'named'),
    [
        ({}, None, {}),
        # Celery's default, the pool's value, and a setting that works
        ({'worker_prefetch_multiplier': 4, 'broker_use_ssl': False, 'worker_pool': 'prefork'}, None, {}),
        ({'worker_prefetch_multiplier': '1', 'task_acks_late': True, 'broker_connection_max_retries': None}, None, {}),
        ({'broker_url': 'redis://redis.invalid:6379', 'result_backend': 'redis://localhost/3'}, None, {}),
        ({'broker_heartbeat': 10, 'task_time_limit': 5, 'broker_transport': 'redis'}, None, {}),
        ({'task_acks_late': False, 'task_reject_on_worker_lost': True}, None, {}),
        ({'broker_url': 'redis://redis.invalid/1'}, None, {REPLACED: ['broker_url']}),
        (
            {'CELERYD_CONCURRENCY': 8, 'CELERY_ACKS_LATE': False},
            None,
            {REPLACED: ['worker_concurrency']},
        ),
        ({'CELERY_WORKER_POOL': 'threads', 'CELERY_TASK_RESULT_EXPIRES': 5}, 'CELERY', {REPLACED: ['worker_pool']}),
        ({'celery_worker_eta_task_limit': 5}, 'celery', {REPLACED: ['worker_eta_task_limit']}),
        (
            {'broker_transport_options': {'visibility_timeout': 60, 'max_connections': 5, 'region': 'eu'}},
            None,
            {REPLACED: ['broker_transport_options.visibility_timeout'], UNKNOWN: ['broker_transport_options.region']},
        ),
        ({'task_ack_late': True, 'redbeat_redis_url': REDIS, 'ONCE': {}}, None, {UNKNOWN: ['task_ack_late']}),
        ({'CELERYD_PREFETCH': 1, 'CELERY_ONCE': {}, 'TASK_COLOUR': 1}, None, {UNKNOWN: ['CELERYD_PREFETCH']}),
        (
            {'CELERY_TASK_ACK_LATE': True, 'CELERY_REDBEAT_KEY_PREFIX': 'a', 'BROKER_FEE': 1, 'TASK_COLOUR': 1},
            'CELERY',
            {UNKNOWN: ['CELERY_TASK_ACK_LATE']},
        ),
        ({'control_exchange': 'shop', 'task_serializer': 'pickle'}, None, {'SilentAtZero': ['control_exchange']}),
        ({'worker_pool': OwnPool}, None, {UNKNOWN: ['worker_pool']}),
        ({'task_reject_on_worker_lost': True}, None, {DORMANT: ['task_reject_on_worker_lost']}),
        ({'task_acks_on_failure_or_timeout': False}, None, {DORMANT: ['task_acks_on_failure_or_timeout']}),
        ({'task_acks_on_timeout': False}, None, {DORMANT: ['task_acks_on_timeout']}),
        ({'task_reject_on_worker_lost': True, 'task_acks_late': True}, None, {}),
    ],
)
def test_a_worker_reports_overridden_unknown_and_ineffective_celery_settings(pod_with, settings, namespace, named):
    assert start(app_with(settings, namespace), pod_with(broker=REDIS, results=REDIS)) == named


@pytest.mark.parametrize(
    ('settings', 'namespace', 'acks', 'is_late', 'named'),
    [
        ({}, None, None, True, {}),
        ({'task_acks_late': False}, None, None, False, {}),
        ({'CELERY_ACKS_LATE': False}, None, None, False, {}),
        ({'CELERY_TASK_ACKS_LATE': False}, 'CELERY', None, False, {}),
        ({'CELERY_TASK_ACKS_LATE': False}, None, None, False, {}),
        ({'CELERY_TASK_ACKS_LATE': True}, None, None, True, {}),
        ({'CELERY_ACKS_LATE': False}, 'CELERY', None, False, {}),
        ({'task_annotations': {'*': {'acks_late': False}}}, None, None, False, {}),
        ({'task_acks_late': False}, None, 'Late', True, {REPLACED: ['task_acks_late']}),
    ],
)
def test_an_app_that_disables_late_acknowledgement_gets_its_way_unless_the_pool_sets_acks(
    pod_with, settings, namespace, acks, is_late, named
):
    app, pod = app_with(settings, namespace), pod_with(broker=REDIS, results=REDIS)
    pod.options.update({'acks': acks} if acks else {})
    assert (start(app, pod), app.tasks['pay'].acks_late) == (named, is_late)


@pytest.mark.parametrize(
    ('of_task', 'options', 'named'),
    [
        ({'reject_on_worker_lost': True}, {}, {DORMANT: ['reject_on_worker_lost of pay']}),
        ({'acks_on_failure': False}, {}, {DORMANT: ['acks_on_failure of pay']}),
        ({'reject_on_worker_lost': True, 'acks_late': True}, {}, {}),
        ({'reject_on_worker_lost': True}, {'acks': 'Early'}, {}),
    ],
)
def test_a_worker_reports_problematic_task_attributes_as_it_does_celery_settings(pod_with, of_task, options, named):
    assert start(app_with({}, **of_task), pod_with(options, broker=REDIS, results=REDIS)) == named


@pytest.mark.parametrize(
    ('pool', 'settings', 'of_task', 'named'),
    [
        ('asyncio', {}, {'soft_time_limit': 5}, ['pay']),
        ('asyncio', {'task_time_limit': 5}, {}, ['pay']),
        ('asyncio', {}, {}, None),
        ('prefork', {}, {'time_limit': 5}, None),
    ],
)
def test_a_worker_reports_time_limits_that_the_asyncio_pool_cannot_enforce(pod_with, pool, settings, of_task, named):
    app = app_with(settings, **of_task)

    @app.task(shared=False, time_limit=5)
    async def fetch():
        pass

    assert start(app, pod_with({'pool': pool}, broker=REDIS, results=REDIS)).get('TimeLimitsIgnored') == named


def test_a_worker_reports_an_untested_celery_version_and_the_new_settings_that_the_app_uses(pod_with, monkeypatch):
    monkeypatch.setattr(celery, 'VERSION', (5, 10, 0))
    monkeypatch.setattr(celery, '__version__', '5.10.0')
    for name in ('tracing_on', 'tracing_rate'):
        monkeypatch.setitem(defaults.DEFAULTS, name, 0)
    named = start(app_with({'tracing_on': 1}), pod_with(broker=REDIS, results=REDIS))
    assert named == {'CeleryUntested': ['5.10.0'], UNKNOWN: ['tracing_on']}


def test_reports_and_logs_about_celery_settings_never_contain_their_secret_values(pod_with, capsys):
    secret = {
        **dict.fromkeys(['broker_password', 'redis_password', 'broker_secret'], 'hunter2'),
        'broker_url': 'amqp://me:hunter2@rabbit.invalid:port',
        'broker_transport_options': {'sentinel_kwargs': {'password': 'hunter2'}, 'token': 'hunter2'},
    }
    described, named = describe(app_with(secret)), start(app_with(secret), pod_with(broker=REDIS, results=REDIS))
    log_notices(named)
    logged = capsys.readouterr().err
    assert "the pool overrides the app's broker_password with the connection's broker" in logged
    assert 'hunter2' not in json.dumps([named, described, logged])


def test_arpeggio_init_reports_celery_settings_that_will_be_overridden_unknown_or_ineffective_in_a_worker_pool():
    own = {'broker_url': 'amqp://rabbit.invalid', 'worker_pool': 'threads', 'worker_concurrency': 8}
    assert describe(app_with(own))['settings'] == {}
    more = {'broker_connection_max_retries': 10, 'task_ack_late': True, 'task_reject_on_worker_lost': True}
    assert describe(app_with({**own, **more}))['settings'] == {
        REPLACED: ['broker_connection_max_retries'],
        UNKNOWN: ['task_ack_late'],
        DORMANT: ['task_reject_on_worker_lost'],
    }


@pytest.mark.parametrize(
    ('settings', 'of_task', 'named'),
    [
        ({'accept_content': ['pickle']}, {}, {'JsonRefused': ['pickle']}),
        ({'result_serializer': 'pickle'}, {}, {'ResultsNotJson': ['pickle']}),
        ({'result_serializer': 'pickle', 'result_backend': 'rpc://'}, {}, {}),
        ({}, {'acks_late': False}, {'AcknowledgedEarly': ['pay']}),
        ({}, {'Strategy': 'shop.batches:strategy'}, {'OwnStrategy': ['pay']}),
    ],
)
def test_arpeggio_init_reports_celery_settings_that_are_unsafe_in_a_worker_pool(settings, of_task, named):
    assert describe(app_with(settings, **of_task))['settings'] == named


def test_a_worker_uses_the_broker_and_backend_of_its_connection_secret_instead_of_the_apps_settings(pod_with):
    own = {'broker_vhost': 'old', 'broker_port': 1, 'broker_host': 'old.invalid', 'broker_transport': 'redis'}
    app = app_with({**own, 'broker_use_ssl': True, 'redis_password': 'old', 'redis_backend_use_ssl': {'a': 1}})
    start(app, pod_with(broker='amqp://rabbit.invalid', results=REDIS))
    with app.connection_for_read() as connection:
        assert (connection.as_uri(), bool(connection.ssl)) == ('amqp://guest:**@rabbit.invalid:5672//', False)
    assert app.backend.connparams['password'] is None
    assert app.conf.broker_host == 'old.invalid'  # The URL wins by itself.


@pytest.mark.parametrize(
    ('settings', 'namespace', 'seconds'),
    [
        ({}, None, 20),
        ({'broker_heartbeat': 0}, None, 0),
        ({'broker_heartbeat': 120}, None, 120),
        ({'BROKER_HEARTBEAT': None}, None, None),
        ({'CELERY_BROKER_HEARTBEAT': 0}, 'CELERY', 0),
        ({'CELERY_TASK_TIME_LIMIT': 5}, 'CELERY', 20),
    ],
)
def test_a_worker_on_rabbitmq_keeps_the_broker_heartbeat_of_the_app(pod_with, settings, namespace, seconds):
    app = app_with(settings, namespace)
    assert start(app, pod_with(broker='amqp://rabbit.invalid', results=REDIS)) == {}
    assert app.conf.broker_heartbeat == seconds


def test_a_worker_keeps_the_apps_own_subclass_of_the_kombu_transport(pod_with):
    app = app_with({'broker_transport': OwnTransport})
    assert start(app, pod_with(broker=REDIS, results=REDIS)) == {}
    assert app.conf.broker_transport is OwnTransport


def test_a_celery_pool_type_is_recognized_in_every_spelling():
    spellings = ['threads', thread.TaskPool, 'celery.concurrency.thread:TaskPool', 'celery.concurrency.thread.TaskPool']
    assert {type_of(each) for each in spellings} == {'threads'}
    assert [type_of(each) for each in ('processes', None, 'shop.pools:Solo')] == ['prefork', 'prefork', None]


def test_a_redis_password_with_a_semicolon_that_matches_the_apps_setting_is_not_reported_as_overridden(pod_with):
    pod = pod_with(broker='amqp://rabbit.invalid', results='redis://:first;second@redis.invalid/0')
    assert start(app_with({'redis_password': 'first;second'}), pod) == {}


def test_a_worker_keeps_the_apps_own_client_certificate_and_credentials_for_rabbitmq(pod_with):
    app = app_with({'broker_use_ssl': {'certfile': 'app.pem'}, 'broker_user': 'me', 'broker_password': 'mine'})
    assert start(app, pod_with(broker='amqp://rabbit.invalid:5671', results=REDIS)) == {}
    with app.connection_for_read() as connection:
        assert (connection.userid, connection.password, connection.ssl) == ('me', 'mine', {'certfile': 'app.pem'})
