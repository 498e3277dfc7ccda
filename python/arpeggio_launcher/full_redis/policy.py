"""Decides how a worker retries each write that Redis has rejected because it is at `maxmemory`.

The worker's own state has a bounded size, so it is written immediately. Results, new messages and a task's own keys may
use a memory reserve. Beyond that, a task may write as much as acknowledging its message will free, and otherwise waits.
So neither Celery nor the task sees the OOM error, which would fail the task.

A task also waits for a connection while Redis is at `maxclients`.
"""

from __future__ import annotations

import os
import threading
from typing import Any, Callable, Sequence

from celery import current_task
from celery.backends.redis import RedisBackend
from kombu.transport.redis import Channel
from redis import Connection, ConnectionPool, Redis
from redis.exceptions import ConnectionError as RedisConnectionError
from redis.exceptions import ResponseError

from ..connections.addresses import address_of, addresses_of
from ..connections.pools import prefer_open_connections
from ..connections.redis_errors import describe_client_limit
from ..connections.servers import Servers
from ..context_state import edit_state
from ..pod_status import log
from ..shared_with_operator import KEY_OVERHEAD_BYTES, STORE_IF_FREE_LUA
from .refused_calls import (
    APP_BOUNDED,
    APP_RESERVE,
    BOUNDED,
    RESERVE,
    SCRIPT_COMMANDS,
    Handler,
    RefusedCall,
    handle_refusals,
    is_redis_full,
    run_in_script,
)
from .time_limits import MemoryWaits

FIRST_PAUSE_SECONDS, MAX_PAUSE_SECONDS = 0.1, 2.0
PUSH_COMMANDS = ('LPUSH', 'RPUSH')
SET_COMMANDS = ('SET', 'SETEX', 'PSETEX', 'SETNX')
# The commands that locks, caches and counters use. They never block, and reply the same within a script.
APP_COMMANDS = {
    *SET_COMMANDS,
    *PUSH_COMMANDS,
    *('GET', 'MSET', 'APPEND', 'INCRBY', 'DECRBY', 'DEL', 'EXISTS', 'EXPIRE', 'PEXPIRE', 'TTL', 'PTTL', 'PUBLISH'),
    *('HGET', 'HSET', 'HSETNX', 'HMSET', 'HINCRBY', 'HDEL', 'LTRIM', 'LLEN'),
    *('SADD', 'SREM', 'ZADD', 'ZREM', 'ZREMRANGEBYSCORE', 'ZCARD'),
}
# Lua's `unpack` fails at about 8,000 values, which would leave a transaction half applied.
MAX_APP_COMMAND_ARGS = 4_000


class FullRedis:
    def __init__(self, servers: Servers, broker: Redis, messages_key: str, pool_type: str) -> None:
        self.waits = MemoryWaits(pool_type)
        self._broker, self._messages_key = broker, messages_key
        self._results_url = servers.results_url
        self._broker_addresses = addresses_of(servers.broker_url)
        self._broker_key, self._results_key = servers.broker_prefix + 'arp:probe', servers.results_prefix + 'arp:probe'
        self._broker_server = _server_of(broker.connection_pool)
        self._results_server = _server_of(servers.connect_to_results().connection_pool)
        self.has_two_servers = self._broker_server != self._results_server
        # The process and the thread of Celery's consumer.
        self._consumer: tuple[int, int] | None = None
        handle_refusals(broker.connection_pool, self._write_in_flight_record)

    def record_consumer_thread(self, **_: object) -> None:
        self._consumer = os.getpid(), threading.get_ident()

    def find_handler(self, call: RefusedCall) -> Handler | None:
        """A task's own client counts too. Otherwise a backlog of tasks that take a lock would drain into failures."""
        pool = call.client.connection_pool
        handler: Handler | None = getattr(pool, 'arpeggio_on_full', None)
        if handler or not current_task or not APP_COMMANDS.issuperset(call.names()):
            return handler
        if any(len(command_args) > MAX_APP_COMMAND_ARGS for command_args, _ in call.commands):
            return None
        return self._write_for_app if _server_of(pool) in (self._broker_server, self._results_server) else None

    def pool_of_channel(self, get_pool: Callable[..., Any], channel: Channel, *args: Any, **kwargs: Any) -> Any:
        pool = get_pool(channel, *args, **kwargs)
        if channel.connection and address_of(channel.connection.client) in self._broker_addresses:
            handle_refusals(pool, self._write_to_broker)
        return pool

    def pool_of_backend(self, get_pool: Callable[..., Any], backend: RedisBackend, **params: Any) -> Any:
        pool = get_pool(backend, **params)
        if backend.url == self._results_url:
            handle_refusals(pool, self._write_to_results)
        return pool

    def get_connection(self, get: Callable[..., Any], pool: ConnectionPool, *args: Any, **kwargs: Any) -> Any:
        """Only a task waits here: other threads retry by themselves. The app's own clients get the error."""
        pause = FIRST_PAUSE_SECONDS
        while True:
            try:
                return get(pool, *args, **kwargs)
            except RedisConnectionError as error:
                cause = describe_client_limit(error)
                if cause is None or not (hasattr(pool, 'arpeggio_on_full') or hasattr(pool, 'arpeggio_is_ours')):
                    raise
                prefer_open_connections(pool)
                if not current_task:
                    raise
            if pause == FIRST_PAUSE_SECONDS:
                log(f'{current_task.name}[{current_task.request.id}] is waiting for a connection. {cause}')
            self.waits.sleep(pause)
            pause = min(2 * pause, MAX_PAUSE_SECONDS)

    def ping_on_connect(self, on_connect: Callable[..., None], connection: Connection) -> None:
        """redis-py 4 may have no handshake. It would then notice a refusal only after `get_connection`."""
        on_connect(connection)
        server = getattr(connection, 'host', None), getattr(connection, 'port', None)
        if not (connection.password or connection.db) and server in (self._broker_server, self._results_server):
            connection.send_command('PING', check_health=False)
            connection.read_response()

    def _write_in_flight_record(self, call: RefusedCall) -> list[Any]:
        """Our scripts decide by themselves what they may write. Whoever pushes a message has another way to send it."""
        if call.names()[-1] in (*SCRIPT_COMMANDS, *PUSH_COMMANDS):
            raise call.error
        return run_in_script(call.client, call.commands, BOUNDED, self._broker_key)

    def _write_to_broker(self, call: RefusedCall) -> list[Any]:
        """Besides tasks, kombu writes only bindings, locks and the replies of remote control."""
        is_task = any(
            command_args[0] in PUSH_COMMANDS and '.pidbox' not in str(command_args[1])
            for command_args, _ in call.commands
        )
        if is_task and not self._is_consumer():
            return self._write_or_wait(call, self._broker_key, is_on_broker_server=True)
        return self._write_bounded(call, self._broker_key)

    def _write_to_results(self, call: RefusedCall) -> list[Any]:
        if self._is_consumer():
            return self._write_bounded(call, self._results_key)
        return self._write_or_wait(call, self._results_key, self._results_server == self._broker_server)

    def _write_for_app(self, call: RefusedCall) -> list[Any]:
        """Other writes than a lock's do not wait: the task may hold a lock that expires, or may not need the write."""
        is_on_broker_server = _server_of(call.client.connection_pool) == self._broker_server
        own_key = self._broker_key if is_on_broker_server else self._results_key
        try:
            replies = _try_reserve(call, own_key, APP_RESERVE)
            if replies is None and is_on_broker_server and self._charge_to_message(call):
                replies = run_in_script(call.client, call.commands, APP_BOUNDED, own_key)
        except ResponseError:  # The app's account may not run the script, so nothing was written.
            raise call.error from None
        if replies is not None:
            return replies
        if not _acquires_lock(call):
            raise call.error
        return self._wait_for_reserve(call, own_key, APP_RESERVE)

    def _is_consumer(self) -> bool:
        """The consumer must not wait. It writes only the end and the errbacks of a message that it will acknowledge."""
        return not current_task and self._consumer == (os.getpid(), threading.get_ident())

    def _write_or_wait(self, call: RefusedCall, own_key: str, is_on_broker_server: bool) -> list[Any]:
        replies = _try_reserve(call, own_key, RESERVE)
        if replies is not None:
            return replies
        if is_on_broker_server and self._charge_to_message(call):
            return self._write_bounded(call, own_key)
        return self._wait_for_reserve(call, own_key, RESERVE)

    def _write_bounded(self, call: RefusedCall, own_key: str) -> list[Any]:
        """Some managed services refuse even these. Celery's consumer survives that only as a broken connection."""
        replies = _try_reserve(call, own_key, BOUNDED)
        if replies is not None:
            return replies
        if self._is_consumer():
            raise RedisConnectionError(f'Redis is full: {call.error}') from call.error
        return self._wait_for_reserve(call, own_key, BOUNDED)

    def _wait_for_reserve(self, call: RefusedCall, own_key: str, mode: str) -> list[Any]:
        who = f'{current_task.name}[{current_task.request.id}]' if current_task else 'the worker'
        log(
            f'Redis is full, so {who} is blocked until it can store its result or send its messages. '
            'Raise maxmemory, delete stored results or purge a queue'
        )
        replies: list[Any] | None = None
        pause = FIRST_PAUSE_SECONDS
        while replies is None:
            self.waits.sleep(pause)
            replies, pause = _try_reserve(call, own_key, mode), min(2 * pause, MAX_PAUSE_SECONDS)
        log(f'Redis has free memory again, so {who} continues')
        return replies

    def _charge_to_message(self, call: RefusedCall) -> bool:
        """Whether the running task has written less beyond the reserve than its message takes, this write included."""
        request = current_task.request if current_task else None
        if request is None or not request.id:
            return False
        state = edit_state(request)
        if state.message_bytes is None:
            task_id, entries = str(request.id).encode(), self._broker.hvals(self._messages_key)
            # Other messages may name this task, as their parent for example.
            state.message_bytes = min((len(each) for each in entries if task_id in each), default=0)
        # A value that replaces another counts once, so a task may report its progress any number of times.
        written = dict(state.written_bytes or {'': 0})
        for command_args, _ in call.commands:
            if command_args[0] in SET_COMMANDS:
                written[repr(command_args[1])] = _bytes_of(command_args)
            elif command_args[0] != 'PUBLISH':
                written[''] += _bytes_of(command_args)
        if sum(written.values()) > state.message_bytes:
            return False
        state.written_bytes = written
        return True


def _acquires_lock(call: RefusedCall) -> bool:
    (command_args, _), *others = call.commands
    return not others and (command_args[0] == 'SETNX' or (command_args[0] == 'SET' and 'NX' in command_args[3:]))


def _try_reserve(call: RefusedCall, own_key: str, mode: str) -> list[Any] | None:
    try:
        return run_in_script(call.client, call.commands, mode, own_key)
    except ResponseError as error:
        if is_redis_full(error):
            return None
        raise


def _bytes_of(command_args: Sequence[Any]) -> int:
    """An estimate of the memory that a command needs."""
    copies: int = command_args[2] if command_args[1] == STORE_IF_FREE_LUA else 1
    stored = command_args[3:] if command_args[0] in SCRIPT_COMMANDS else command_args[1:]
    return copies * (KEY_OVERHEAD_BYTES + sum(len(each) for each in stored if isinstance(each, (str, bytes))))


def _server_of(pool: ConnectionPool) -> object:
    """Equal for pools that name their server alike, whatever their databases and accounts."""
    if hasattr(pool, 'sentinel_manager'):
        sentinels = frozenset(_server_of(each.connection_pool) for each in pool.sentinel_manager.sentinels)
        return pool.service_name, sentinels
    options = pool.connection_kwargs
    return options.get('host'), int(options.get('port') or 6379)
