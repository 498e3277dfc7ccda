import contextlib
import socket
import ssl
import threading
import time

import pytest
import redis
from celery import Celery
from kombu.transport.redis import SentinelManagedSSLConnection

from arpeggio_celery import redis_deadlines, watched_socket
from arpeggio_celery.redis_deadlines import add_deadlines, add_deadlines_to_results

DEADLINE = 0.2


class Server:
    """Replies OK to each command. It can delay the reply to SET and BLPOP, or read slowly."""

    def __init__(self):
        self.listener = socket.create_server(('127.0.0.1', 0))
        self.port = self.listener.getsockname()[1]
        self.connections, self.silent = [], []
        self.delay = self.paused_until = self.seconds_per_read = 0
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        with contextlib.suppress(OSError):
            while True:
                self.connections.append(self.listener.accept()[0])
                threading.Thread(target=self.serve, args=self.connections[-1:], daemon=True).start()

    def serve(self, connection):
        with contextlib.suppress(OSError, ValueError), connection, connection.makefile('rb') as file:
            while True:
                name, *_ = [self.read_word(file) for _ in range(int(file.readline()[1:]))]
                time.sleep(max(self.paused_until - time.monotonic(), self.delay if name in (b'SET', b'BLPOP') else 0))
                if connection not in self.silent:
                    connection.sendall(b'*-1\r\n' if name == b'BLPOP' else b'+OK\r\n')

    def read_word(self, file):
        size, word = int(file.readline()[1:]) + 2, b''
        for start in range(0, size, 100_000):
            word = file.read(min(100_000, size - start))
            time.sleep(self.seconds_per_read if start else 0)
        return word[:-2]

    def silence_open(self):
        self.silent = list(self.connections)

    def client(self, socket_timeout=None):
        pool = redis.ConnectionPool(
            host='127.0.0.1', port=self.port, protocol=2, socket_connect_timeout=60, socket_timeout=socket_timeout
        )
        add_deadlines(pool)
        client = redis.Redis(connection_pool=pool)
        client.set('key', '')
        return client


@pytest.fixture
def server(monkeypatch):
    monkeypatch.setattr(watched_socket, 'CHECK_SECONDS', 0.05)
    monkeypatch.setattr('arpeggio_celery.redis_deadlines.DEADLINE_SECONDS', DEADLINE)
    server = Server()
    with server.listener:
        yield server


def test_one_timeout_makes_the_client_replace_all_its_unresponsive_connections_to_that_redis(server):
    first, *others = [server.client() for _ in range(5)]
    server.silence_open()
    with pytest.raises(redis.TimeoutError):
        first.set('key', '')
    assert all(each.set('key', '') for each in (first, *others))


def test_a_new_redis_connection_is_usable_although_another_connection_times_out_while_it_opens(server):
    client = server.client()

    def connect_during_silence(connection):
        connection.on_connect()
        redis_deadlines._silent_at[connection._slot] = time.monotonic()

    client.connection_pool.connection_kwargs['redis_connect_func'] = connect_during_silence
    client.connection_pool.reset()
    assert client.set('key', '')


def test_a_command_waits_beyond_the_usual_timeout_while_the_whole_redis_server_is_paused(server, monkeypatch):
    monkeypatch.setattr('arpeggio_celery.redis_deadlines.PROBE_TIMEOUTS', {'socket_timeout': 0.05})
    client = server.client()
    server.paused_until = time.monotonic() + 4 * DEADLINE
    assert client.set('key', '')


def test_a_redis_command_eventually_times_out_if_new_connections_get_no_reply_either(server, monkeypatch):
    monkeypatch.setattr(watched_socket, 'MAX_SECONDS', 2 * DEADLINE)
    monkeypatch.setattr('arpeggio_celery.redis_deadlines.PROBE_TIMEOUTS', {'socket_timeout': 0.05})
    client = server.client()
    server.paused_until = time.monotonic() + 60
    with pytest.raises(redis.TimeoutError):
        client.set('key', '')


def test_a_blocking_redis_command_such_as_blpop_does_not_time_out(server):
    client = server.client()
    server.delay = 4 * DEADLINE
    assert client.blpop('list', 0) is None
    assert client.pipeline(transaction=False).get('key').blpop('list', 0).execute() == [b'OK', None]


def test_the_socket_timeout_of_the_app_replaces_the_default_timeout_for_redis_replies(server):
    patient, hasty = server.client(socket_timeout=60), server.client(socket_timeout=1)
    server.delay = 4 * DEADLINE
    assert patient.set('key', '')
    server.delay = 60
    with pytest.raises(redis.TimeoutError):
        hasty.blpop('list', 0)


def test_writing_a_large_value_to_redis_may_take_longer_than_the_usual_timeout(server):
    client = server.client()
    server.seconds_per_read = 0.01
    assert client.set('key', b'x' * 15_000_000)


@pytest.mark.parametrize(('settings', 'deadline'), [({}, DEADLINE), ({'redis_socket_timeout': 120}, 120)])
def test_celerys_default_redis_socket_timeout_is_not_mistaken_for_a_setting_of_the_app(server, settings, deadline):
    app = Celery(set_as_current=False, backend=f'redis://127.0.0.1:{server.port}')
    app.conf.update(settings)
    pool = app.backend.client.connection_pool
    add_deadlines_to_results(pool, app.conf)
    with contextlib.closing(pool.make_connection()._connect()) as sock:
        assert sock._deadline == deadline


@pytest.mark.parametrize('notifies_channel', [False, True])
def test_the_health_check_of_a_redis_broker_behind_tls_sentinels_also_uses_tls(server, monkeypatch, notifies_channel):
    kind = SentinelManagedSSLConnection
    if notifies_channel:
        kind = type('Connection', (kind,), {'__module__': kind.__module__, 'disconnect': lambda *_: None})
    monkeypatch.setattr(redis.SSLConnection, '_connect', redis.Connection._connect)
    monkeypatch.setattr(redis_deadlines, '_answers', lambda probed, _: probed)
    pool = redis.ConnectionPool(kind, host='127.0.0.1', port=server.port, connection_pool=None)
    add_deadlines(pool)
    with contextlib.closing(pool.make_connection()._connect()) as sock:
        assert sock._probe() is SentinelManagedSSLConnection


def test_a_redis_read_keeps_waiting_when_old_eventlet_reports_a_timeout_as_an_ssl_error():
    class OldEventletSocket(socket.socket):
        def recv(self, _):
            raise errors.pop(0)

    errors = [ssl.SSLError('timed out'), ssl.SSLError('timed out'), ssl.SSLError('bad record mac')]
    with OldEventletSocket() as sock, pytest.raises(ssl.SSLError, match='bad record mac'):
        watched_socket.WatchedSocket(sock, 10, lambda: True, lambda: None).recv(1)


@pytest.mark.parametrize('poll_seconds', [0.05, 0.1])
def test_a_lost_reply_to_redis_subscribe_is_detected_although_the_client_polls_with_short_reads(server, poll_seconds):
    """Up to version 5, redis-py polls a subscription with such reads."""
    with socket.create_connection(('127.0.0.1', server.port), poll_seconds) as plain:
        sock = watched_socket.WatchedSocket(plain, DEADLINE, lambda: True, lambda: None)
        server.paused_until = time.monotonic() + 60
        sock.sendall(b'*1\r\n$9\r\nSUBSCRIBE\r\n')
        for _ in range(100):
            with pytest.raises(socket.timeout):
                sock.recv(100)
            if sock.is_reply_lost():
                return
    pytest.fail('the reply is still awaited')
