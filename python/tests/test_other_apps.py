import sys

import celery.bin.celery as celery_program
import pytest
from celery import Celery

from arpeggio_launcher.replacing import replace_all
from arpeggio_launcher.settings.address_settings import URL_SETTINGS
from arpeggio_launcher.settings.other_apps import OtherApps

POOL, FIRST, OTHER = 'redis://:pw@pool.invalid/1', 'redis://shop.invalid', 'redis://shop.invalid/5'


@pytest.fixture
def apps(monkeypatch):
    for name in URL_SETTINGS:
        monkeypatch.setenv(f'CELERY_{name.upper()}', POOL)
    others = OtherApps()
    others.pool_app = Celery(broker=FIRST, backend=FIRST, set_as_current=False)
    undo = replace_all(list(others.replacements()))
    yield others
    undo()


@pytest.mark.parametrize(
    ('settings', 'broker', 'backend'),
    [
        ({}, POOL, POOL),
        ({'broker_url': 'redis://shop.invalid:6379/0', 'result_backend': FIRST}, POOL, POOL),
        ({'broker_url': 'redis://pool.invalid/1'}, POOL, POOL),
        ({'broker_url': OTHER, 'result_backend': OTHER}, OTHER, OTHER),
        ({'BROKER_URL': 'amqp://shop.invalid', 'CELERY_RESULT_BACKEND': 'rpc://'}, 'amqp://shop.invalid', 'rpc://'),
        ({'broker_url': FIRST, 'result_backend': OTHER}, POOL, OTHER),
        ({'broker_url': FIRST, 'broker_write_url': OTHER}, OTHER, POOL),
    ],
)
def test_a_second_celery_app_uses_the_workers_servers_unless_it_names_different_ones(apps, settings, broker, backend):
    conf = Celery(config_source=settings, set_as_current=False).conf
    assert (conf.broker_write_url, conf.result_backend) == (broker, backend)
    assert {getattr(apps.pool_app.conf, name) for name in URL_SETTINGS} == {POOL}


def test_a_worker_retries_calls_to_its_own_result_backend_but_not_to_the_backend_of_a_second_celery_app(apps):
    call = apps.unless_own_backend(lambda *_: 'retried')
    second = Celery(backend=OTHER, set_as_current=False)
    assert [call(lambda _: 'once', app.backend) for app in (apps.pool_app, second)] == ['retried', 'once']


@pytest.mark.parametrize(('first', 'expected'), [(None, POOL), (POOL, POOL), (FIRST, 'redis://localhost/5')])
def test_a_second_apps_localhost_broker_is_replaced_only_if_the_main_app_names_no_other_broker(apps, first, expected):
    apps.pool_app = Celery(broker=first, set_as_current=False)
    assert Celery(broker='redis://localhost/5', set_as_current=False).conf.broker_write_url == expected


def test_a_second_celery_app_keeps_its_localhost_broker_if_the_workers_sentinels_are_local_too(apps, monkeypatch):
    monkeypatch.setenv('CELERY_BROKER_WRITE_URL', 'sentinel://127.0.0.1:1/1;sentinel://127.0.0.1:2/1')
    apps.pool_app = Celery(set_as_current=False)
    assert Celery(broker='redis://localhost/5', set_as_current=False).conf.broker_write_url == 'redis://localhost/5'


def test_a_second_celery_app_used_during_import_keeps_its_own_broker_and_backend(apps, tmp_path, monkeypatch):
    (tmp_path / 'two_apps.py').write_text(f"""from celery import Celery
early, late = (Celery(broker={OTHER!r}, backend={OTHER!r}, set_as_current=False) for _ in range(2))
early.backend, early.producer_pool
app = Celery(broker={FIRST!r}, set_as_current=False)
seen = [late.conf.broker_write_url, app.configured, app.conf.broker_write_url, late.conf.broker_write_url]
""")
    monkeypatch.syspath_prepend(tmp_path)
    apps.pool_app = None
    celery_program.find_app('two_apps')
    module = sys.modules.pop('two_apps')
    assert module.seen == [OTHER, False, POOL, OTHER]
    assert module.early.backend.url == OTHER
    assert module.early.producer_pool.connections.connection.hostname == 'shop.invalid'


def test_a_second_celery_app_with_the_backend_url_of_the_main_app_gets_the_workers_backend(apps, tmp_path, monkeypatch):
    (tmp_path / 'same_backend.py').write_text(f"""from celery import Celery
app = Celery(broker={FIRST!r}, config_source={{'result_backend': {FIRST!r}}}, set_as_current=False)
second = Celery(backend={FIRST!r}, set_as_current=False)
second.backend
""")
    monkeypatch.syspath_prepend(tmp_path)
    apps.pool_app = None
    celery_program.find_app('same_backend')
    assert sys.modules.pop('same_backend').second.backend.url == POOL
