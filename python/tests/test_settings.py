import os
from types import SimpleNamespace

import pytest
from celery import Celery
from kombu import Queue

from arpeggio_launcher.connections.servers import Servers
from arpeggio_launcher.run_worker import command_of
from arpeggio_launcher.settings.app_settings import AppSettings
from arpeggio_launcher.startup.devices import Devices
from arpeggio_launcher.user_app.app_routes import queues_in

REDIS = 'redis://redis.invalid/0'


def test_every_sentinel_url_gets_the_credentials_and_database_of_the_first_url(pod_with):
    url = 'sentinel://ml:pw@a.invalid:1/2; sentinel://b.invalid'
    servers = Servers(pod_with(broker=url, results=REDIS, masterName='main\n', sentinelPassword='s'), {})
    assert servers.broker_url == 'sentinel://ml:pw@a.invalid:1/2;sentinel://ml:pw@b.invalid/2'
    assert servers.broker_sentinels['master_name'] == 'main'
    assert servers.broker_sentinels['sentinel_kwargs']['password'] == 's'
    assert servers.results_sentinels == {}


def test_a_rediss_broker_url_gets_certificate_and_hostname_verification(pod_with):
    servers = Servers(pod_with(broker='rediss://redis.invalid/0', results=REDIS), {})
    assert servers.broker_url == 'rediss://redis.invalid/0?ssl_cert_reqs=required&ssl_check_hostname=True'


@pytest.mark.parametrize(
    ('given', 'plain'),
    [
        (
            'rediss://r.invalid/1?ssl_cert_reqs=CERT_REQUIRED',
            'rediss://r.invalid/1?ssl_cert_reqs=required&ssl_check_hostname=True',
        ),
        ('redis://:p%40@r.invalid:6379//', 'redis://:p%40@r.invalid:6379/0'),
        ('redis://r.invalid/3/', 'redis://r.invalid/3'),
        ('pyamqp://me:pw@r.invalid//', 'amqp://me:pw@r.invalid//'),
        ('amqps://r.invalid/a?ssl_cert_reqs=required&heartbeat=9', 'amqps://r.invalid/a?heartbeat=9'),
    ],
)
def test_the_broker_url_is_normalized_before_celery_gets_it(pod_with, given, plain):
    servers = Servers(pod_with(broker=given, results=REDIS), {})
    assert (servers.broker_url, servers.is_rabbitmq) == (plain, plain.startswith('amqp'))


@pytest.mark.parametrize(('path', 'vhost'), [('', '/'), ('/%2F', '/'), ('/a%20b*', 'a%20b%2A')])
def test_the_redis_key_prefix_for_a_rabbitmq_broker_contains_its_virtual_host(pod_with, path, vhost):
    servers = Servers(pod_with(broker=f'amqp://rabbit.invalid{path}', results=REDIS, resultKeyPrefix='ml:'), {})
    assert servers.broker_prefix == f'ml:arp:amqp:{vhost}:'


def test_worker_pool_settings_override_the_apps_but_its_other_transport_options_are_kept(pod_with, monkeypatch):
    monkeypatch.setattr(os, 'environ', {})
    pod = pod_with(broker=REDIS, results=REDIS, keyPrefix='ml:')
    settings, conf = AppSettings(pod, Servers(pod, {}), 'books'), Celery(set_as_current=False).conf
    conf.broker_transport_options = {'visibility_timeout': 60, 'global_keyprefix': 'shop:', 'max_connections': 5}
    settings.put(conf)
    options = conf.broker_transport_options
    assert [options[name] for name in ('unacked_key', 'global_keyprefix', 'max_connections')] == [
        'unacked:books',
        'ml:',
        5,
    ]
    assert (settings.other_prefixes, settings.overruled_in(conf)) == ({'shop: (keyPrefix)'}, [])
    conf.task_acks_late, options['visibility_timeout'] = False, 60
    assert settings.overruled_in(conf) == ['task_acks_late', 'broker_transport_options']


def test_options_added_to_the_celery_worker_command_go_before_the_settings_that_follow_a_double_dash(pod_with):
    words = command_of(pod_with({'prefetch': 3}), ['-A', 'shop', 'worker', '--', 'task.x=1'])
    assert ' '.join(words) == (
        'celery -A shop worker -Q celery -n celery@none --prefetch-multiplier 3 --without-gossip -- task.x=1'
    )


@pytest.mark.parametrize(
    ('routes', 'queues'),
    [
        (None, []),
        ({'a.*': 'io', 'b': {'queue': Queue('gpu')}, 'c': {'priority': 1}}, ['io', 'gpu']),
        (([('a.*', {'queue': 'io'}), ('b', 'gpu')],), ['io', 'gpu']),
        ([print, {'a': 'io'}, 'shop.route'], ['io']),
        (['shop.one_router', 'shop.another'], []),
    ],
)
def test_queue_names_are_found_in_every_form_of_task_routes(routes, queues):
    assert queues_in(routes) == queues


def test_the_processes_of_a_worker_are_assigned_its_gpus_round_robin(monkeypatch):
    monkeypatch.setenv('PATH', '')  # The machine may have nvidia-smi.
    devices = Devices('nvidia.com/gpu', 4, 2, {'NVIDIA_VISIBLE_DEVICES': 'all'})
    assert [devices.share_of(index) for index in range(3)] == ['0,1', '2,3', '0,1']


@pytest.mark.parametrize(
    ('visible', 'count', 'per_task', 'shares'),
    [
        ('GPU-a', 2, 1, ['GPU-a', 'GPU-a']),
        ('GPU-a', 4, 2, ['GPU-a', 'GPU-a']),
        ('GPU-a,GPU-b,GPU-c', 4, 2, ['GPU-a,GPU-b', 'GPU-c,GPU-a']),
        ('3', 2, 1, ['0', '0']),
        ('void', 2, 1, ['0', '0']),
    ],
)
def test_worker_processes_get_only_existing_gpus_if_slices_share_a_gpu(visible, count, per_task, shares, monkeypatch):
    monkeypatch.setattr('subprocess.run', lambda *_, **__: SimpleNamespace(stdout=b'GPU 0: L4 (UUID: GPU-a)'))
    devices = Devices('nvidia.com/gpu', count, per_task, {'NVIDIA_VISIBLE_DEVICES': visible})
    assert [devices.share_of(0), devices.share_of(1)] == shares


@pytest.mark.parametrize('resource', ['nvidia.com/gpu', 'nvidia.com/mig-1g.5gb'])
@pytest.mark.parametrize('visible', ['void', '/var/run/nvidia-container-devices', '0:0,0:1', ''])
def test_each_process_gets_its_own_mig_device_whatever_the_resource_is_called(resource, visible, monkeypatch):
    listing = b"""GPU 0: NVIDIA A100-SXM4-40GB (UUID: GPU-a)
      MIG 1g.5gb Device 0: (UUID: MIG-b)
      MIG 1g.5gb Device 1: (UUID: MIG-c)"""
    monkeypatch.setattr('subprocess.run', lambda *_, **__: SimpleNamespace(stdout=listing))
    devices = Devices(resource, 2, 1, {'NVIDIA_VISIBLE_DEVICES': visible})
    assert [devices.share_of(0), devices.share_of(1)] == ['MIG-b', 'MIG-c']
