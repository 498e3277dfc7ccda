"""Runs a script, such as the one that stores a result, with less work than redis-py does for a command.

A busy worker uses the same connection again and again. This wrapper of `execute_command` borrows it from its pool for
one call, so the pool's limit and the number of connections stay the same. redis-py still opens every connection and
parses every reply. The call is left to redis-py if the app traces or retries commands, or if anything is unusual.
"""

from __future__ import annotations

import os
import select
import time
from types import BuiltinFunctionType, FunctionType
from typing import Any, Callable, Sequence

from redis import VERSION, Connection, ConnectionPool, Redis, ResponseError
from redis.sentinel import SentinelConnectionPool

from arpeggio_celery.watched_socket import WatchedSocket

from .. import replacing
from ..private_names import SCRIPT_CALLS, allows_speedup
from .redis_errors import REDIS_ERRORS

try:
    from redis.observability.providers import get_observability_instance

    _records_metrics = get_observability_instance().is_enabled
except ImportError:
    _records_metrics = bool  # Returns False: older releases of redis-py have no metrics.

# The connections of redis-py 3 have no `retry`, and a release after 8 may do more for a command.
POOLS = (ConnectionPool, SentinelConnectionPool) if (4,) <= VERSION < (9,) and allows_speedup(SCRIPT_CALLS) else ()
# A connection that has been idle for longer gets the pool's checks, among them those for a server that has gone silent.
MAX_IDLE_SECONDS = 1


def run_on_busy_connection(execute: Callable[..., Any], client: Redis, *args: Any, **options: Any) -> Any:
    pool = client.connection_pool
    is_plain = args[0] in ('EVAL', 'EVALSHA') and not (options or client.connection) and _is_untraced(execute, client)
    connection = _borrow(pool) if is_plain and type(pool) in POOLS and pool.pid == os.getpid() else None
    if connection is not None:
        try:
            if _is_clean(connection):
                connection.send_packed_command([pack(args, connection.encoder)])
                sock, reply = connection._sock, connection.read_response()
                sock.is_drained = True
                return reply
        except BaseException as error:
            if not isinstance(error, ResponseError):  # After a time limit's signal, the next call would get this reply.
                connection.disconnect()
            raise
        finally:
            _give_back(pool, connection)
    return execute(client, *args, **options)


def _is_untraced(execute: Callable[..., Any], client: Redis) -> bool:
    """A tracer may come before the launcher's patch or after it. `functools.wraps` does not copy `__globals__`."""
    outer, send = type(client).execute_command, Connection.send_command
    return (
        type(outer) is type(execute) is type(send) is FunctionType
        and outer.__globals__ is vars(replacing)
        and execute.__globals__.get('__name__') == 'redis.client'
        and send.__globals__.get('__name__') == 'redis.connection'
        and not _records_metrics()
    )


def _borrow(pool: ConnectionPool) -> Connection | None:
    """Only the connections of Celery, kombu and the launcher have a `WatchedSocket`."""
    with pool._lock:
        connection = pool._available_connections[-1] if pool._available_connections else None
        sock = getattr(connection, '_sock', None)
        if connection is None or type(sock) is not WatchedSocket or connection.retry._retries:
            return None
        if time.monotonic() - sock.received_at > MAX_IDLE_SECONDS or getattr(connection, 'credential_provider', None):
            return None
        pool._in_use_connections.add(pool._available_connections.pop())
        return connection


def _is_clean(connection: Connection) -> bool:
    """Whether the connection is open and has nothing to read. gevent replaces `poll`, and eventlet removes it."""
    sock, poll = connection._sock, getattr(select, 'poll', None)
    try:
        if not (sock and sock.is_drained and isinstance(poll, BuiltinFunctionType)):
            return not connection.can_read()
        poller = poll()
        poller.register(sock.fileno(), select.POLLIN)
        return not poller.poll(0)
    except (*REDIS_ERRORS, ValueError):  # Another thread may close the socket.
        return False


def _give_back(pool: ConnectionPool, connection: Connection) -> None:
    """The pool closes a connection to a former master, or to a node that has announced its maintenance."""
    with pool._lock:
        if pool.owns_connection(connection) and not getattr(connection, '_should_reconnect', False):
            pool._in_use_connections.discard(connection)
            pool._available_connections.append(connection)
            return
    pool.release(connection)


def pack(args: Sequence[Any], encoder: Any) -> bytes:
    parts = [b'*%d\r\n' % len(args)]
    for each in args:
        word = each.encode(encoder.encoding, encoder.encoding_errors) if type(each) is str else encoder.encode(each)
        parts += (b'$%d\r\n' % len(word), word, b'\r\n')
    return b''.join(parts)
