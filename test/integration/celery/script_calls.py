"""Runs scripts through the launcher's shortcut while something disturbs it. Each case returns what it saw."""

import contextlib
import functools
import json
import os
import select
import signal
import sys
import threading
import time
from unittest import mock

import redis

from arpeggio_celery.redis_deadlines import add_deadlines
from arpeggio_launcher.connections import script_calls
from arpeggio_launcher.replacing import replace_all, wrap, wrapping

URL = os.environ['CELERY_RESULT_BACKEND']
ECHO = 'return ARGV[1]'
app = None  # `runPython` imports it.
admin = redis.Redis.from_url(URL)
execute_command = redis.Redis.execute_command
replace_all([wrap('redis.client:Redis.execute_command(self)', script_calls.run_on_busy_connection)])
# The machine may stall between two calls.
script_calls.MAX_IDLE_SECONDS = 600


def busy(**options):
    client = redis.Redis.from_url(URL, **options)
    add_deadlines(client.connection_pool)
    for _ in range(2):
        echo(client)
    return client


def echo(client, word='word'):
    return client.eval(ECHO, 0, word).decode()


def path_of(client):
    """Who has run a script: `shortcut` or `redis-py`."""
    with mock.patch.object(script_calls, 'pack', wraps=script_calls.pack) as pack:
        reply = echo(client)
    assert reply == 'word' or not pack.called
    return 'shortcut' if pack.called else 'redis-py'


def connection_of(client):
    (connection,) = client.connection_pool._available_connections
    return connection


def until_readable(connection):
    select.select([connection._sock], [], [], 60)


def words():
    sent = ['é\r\n', b'\xff', memoryview(b'view'), 7, 0.5, '', 'x' * 1_000_000]
    client = busy()
    return [client.eval('return ARGV', 0, *sent) == admin.eval('return ARGV', 0, *sent), path_of(client)]


def one_connection():
    client = busy(max_connections=1)
    before = client.client_id()
    return [path_of(client), client.client_id() == before]


def error_reply():
    client = busy()
    before = client.client_id()
    try:
        client.evalsha('0' * 40, 0)
    except redis.exceptions.NoScriptError:
        return [path_of(client), client.client_id() == before]


def closed():
    client = busy()
    own_id = client.eval(ECHO, 0, client.client_id())
    admin.client_kill_filter(_id=int(own_id))
    until_readable(connection_of(client))
    return [path_of(client), path_of(client)]


def unread_reply():
    """As after a signal in the middle of a pipeline: one reply is left in the buffer of redis-py."""
    client = busy()
    connection = connection_of(client)
    connection.send_packed_command([b'ECHO first\r\nECHO second\r\n'])
    connection.read_response()
    return [path_of(client)]


def time_limit():
    def interrupt(*_, **__):
        os.kill(os.getpid(), signal.SIGUSR1)

    client = busy(max_connections=1)
    signal.signal(signal.SIGUSR1, lambda *_: sys.exit())
    with contextlib.suppress(SystemExit), mock.patch.object(redis.Connection, 'read_response', interrupt):
        echo(client, 'interrupted')
    return [connection_of(client)._sock is None, echo(client, 'next')]


def forked():
    client = busy()
    child = os.fork()
    if not child:
        os._exit(path_of(client) != 'redis-py')
    return [os.waitpid(child, 0)[1], path_of(client)]


def threads():
    client, wrong = busy(max_connections=4), []

    def call(name):
        wrong.append(sum(echo(client, f'{name} {each}') != f'{name} {each}' for each in range(100)))

    callers = [threading.Thread(target=call, args=[each]) for each in range(4)]
    for step in (threading.Thread.start, threading.Thread.join):
        list(map(step, callers))
    return [wrong, len(client.connection_pool._in_use_connections)]


def former_master():
    client = busy()
    connection = connection_of(client)
    with mock.patch.object(client.connection_pool, 'owns_connection', return_value=False):
        return [path_of(client), connection._sock is None]


def idle():
    client = busy()
    connection_of(client)._sock.received_at = time.monotonic() - 601
    return [path_of(client), path_of(client)]


def retrying():
    return [path_of(busy(retry_on_timeout=True))]


def of_app():
    client = redis.Redis.from_url(URL)
    return [path_of(client), path_of(client)]


def traced():
    def tracing(call):
        return functools.wraps(call)(lambda *args, **kwargs: call(*args, **kwargs))

    client, paths = busy(), []
    for owner, name, value in (
        (redis.Redis, 'execute_command', tracing(redis.Redis.execute_command)),
        (redis.Redis, 'execute_command', wrapping(script_calls.run_on_busy_connection)(tracing(execute_command))),
        (redis.Connection, 'send_command', tracing(redis.Connection.send_command)),
    ):
        with mock.patch.object(owner, name, value):
            paths.append(path_of(client))
    return [*paths, path_of(client)]


def report(*names):
    print(json.dumps({name: globals()[name]() for name in names}))
