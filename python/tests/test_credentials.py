import os
import random
import re
from unittest import mock

import pytest
from celery.app import utils
from kombu import Connection
from redis.connection import parse_url

from arpeggio_launcher.connections.certificate_check import _invalid_url_in
from arpeggio_launcher.connections.servers import Servers
from arpeggio_launcher.pod import Pod
from arpeggio_launcher.pod_status import log
from arpeggio_launcher.settings.address_settings import hiding_user_names

PIECES = ['zq', 'ZQ', '777'] * 6 + [*'/?#@:;,\\[]% \n=&é℀', '://', '%40']


def servers_of(url):
    return Servers(Pod({'ARPEGGIO_CONNECTION_DIR': os.devnull}), {'CELERY_BROKER_URL': url})


def why_pod_waits(url, connect_error):
    with mock.patch('os.environ', {'CELERY_BROKER_URL': url}), mock.patch('socket.create_connection') as connect:
        connect.side_effect = connect_error
        return _invalid_url_in(Pod({'ARPEGGIO_CONNECTION_DIR': os.devnull}))


def shown_for(url):
    """What the launcher, kombu and redis-py would log. Nothing connects."""
    try:
        servers = servers_of(url)
        problem = why_pod_waits(url, OSError(url))
        if problem:
            return problem
        shown = [Connection(servers.broker_url).as_uri(), servers.broker_prefix]
        if url.startswith('redis'):
            shown.append({**parse_url(servers.broker_url), 'password': None})
    except Exception as error:
        return repr([error, error.__context__])
    return repr(shown)


@pytest.mark.parametrize('scheme', ['amqp', 'redis', 'rediss', 'sentinel'])
def test_no_part_of_a_random_password_in_a_broker_url_appears_in_messages(scheme):
    draw = random.Random(1)
    for _ in range(1500):
        password = ''.join(draw.choices(PIECES, k=draw.randint(1, 5)))
        url = f'{scheme}://user:{password}@server' + draw.choice(['', ':1', '//', ':1/0', '/shop'])
        url = draw.choice([';', ',', ' ', '']).join([url] * draw.choice([1, 1, 2]))
        assert not re.search('(?i)zq|777', shown_for(url)), url


@pytest.mark.parametrize('password', ['a;b', 'a[b]', 'a@b', 'a:b', 'a b'])
def test_a_broker_password_that_the_operator_accepts_reaches_kombu_unchanged(password):
    assert Connection(servers_of(f'amqp://user:{password}@server/shop').broker_url).password == password


def test_the_worker_log_omits_credentials_that_redis_echoes_in_its_errors(capsys):
    log("unknown command 'AUTH', with args beginning with: 'zq'")
    log('User zq has no permissions')
    assert capsys.readouterr().err == "unknown command 'AUTH'\nUser has no permissions\n"


@pytest.mark.parametrize('server', ['user:secret@server', 'server:5672'])
def test_a_worker_accepts_a_rabbitmq_virtual_host_with_an_at_sign_once_the_server_is_reachable(server):
    url = f'amqp://{server}/team@prod'
    assert Connection(servers_of(url).broker_url).virtual_host == 'team@prod'
    assert why_pod_waits(url, None) is None
    assert 'unreachable' in why_pod_waits(url, OSError())


@pytest.mark.parametrize('name', ['a:b@c', 'a,b@c', 'a b@c', 'a;b@c'])
def test_a_worker_accepts_a_virtual_host_that_looks_like_credentials_once_rabbitmq_lets_it_connect(name):
    url = f'amqp://user:secret@server/{name}'
    assert Connection(servers_of(url).broker_url).virtual_host == name
    with mock.patch.object(Connection, 'ensure_connection', side_effect=[OSError(url), None]):
        assert 'refuses' in why_pod_waits(url, None)
        assert why_pod_waits(url, None) is None


def test_celery_inspect_conf_masks_the_redis_and_sentinel_user_names(monkeypatch):
    monkeypatch.setattr(utils, 'HIDDEN_SETTINGS', hiding_user_names(utils.HIDDEN_SETTINGS))
    conf = {'CELERY_REDIS_USERNAME': 'zq', 'broker_transport_options': {'sentinel_kwargs': {'username': 'zq'}}}
    assert 'zq' not in repr(utils.filter_hidden_settings(conf))
