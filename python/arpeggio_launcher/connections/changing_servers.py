"""Keeps a worker connected to Redis and RabbitMQ through a failover, or a rotated password or CA.

These methods wrap redis-py and kombu. A client keeps its credentials until the server rejects them, and then rereads
the mounted Secret, so the Secret and the server may change in either order. The application's connections to other
servers are not affected.
"""

from __future__ import annotations

import contextlib
import os
import re
import socket
from typing import Any, Callable, Dict, Hashable, Tuple
from urllib.parse import unquote
from weakref import WeakSet

from amqp.exceptions import AccessRefused, RecoverableConnectionError
from kombu import Connection as BrokerConnection
from redis.connection import Connection, SSLConnection
from redis.exceptions import AuthenticationError, ReadOnlyError, ResponseError
from redis.exceptions import ConnectionError as RedisConnectionError
from redis.sentinel import SentinelManagedConnection

from ..pod import Pod
from .addresses import address_of, plain_host
from .servers import Servers, split_urls

Account = Tuple[str, str]
Accounts = Dict[Hashable, Account]

# Some releases of Redis put these words into the error of a script.
DEMOTED = re.compile(r'\b(READONLY|UNBLOCKED|MASTERDOWN)\b|Link with MASTER is down')
# Releases of redis-py differ in the class of this error.
REFUSED = re.compile(r'^(WRONGPASS|NOAUTH)\b|without any password configured')


class ChangingServers:
    def __init__(self, pod: Pod, servers: Servers, on_refusal: Callable[[], None]) -> None:
        self._pod = pod
        self._on_refusal = on_refusal
        self._first = _accounts_of(servers)
        self._current = dict(self._first)
        # The process that has yet to reach RabbitMQ for the first time.
        self._starting_process: int | None = os.getpid()
        self._main_process = os.getpid()
        self._to_masters: WeakSet[SentinelManagedConnection] = WeakSet()

    def connect_to_redis(self, connect: Callable[..., Any], connection: Connection, *args: Any, **kwargs: Any) -> Any:
        address = None if connection._sock else self._own_address(connection)
        while address is not None:
            tried = self._current[address]
            connection.username, connection.password = tried[0] or None, tried[1] or None
            if isinstance(connection, SSLConnection):
                self._trust_secret(connection)
            try:
                return connect(connection, *args, **kwargs)
            except RedisConnectionError as error:
                is_refused = isinstance(error, AuthenticationError)
                if is_refused and self._current[address] != tried:
                    continue
                if is_refused or 'CERTIFICATE_VERIFY_FAILED' in str(error):
                    self._on_refusal()
                raise
        return connect(connection, *args, **kwargs)

    def read_from_redis(self, read: Callable[..., Any], connection: Connection, *args: Any, **kwargs: Any) -> Any:
        """Turns "read-only replica" and "wrong password" into connection errors, so that Celery
        reconnects and retries.
        """
        try:
            return read(connection, *args, **kwargs)
        except (AuthenticationError, ResponseError) as error:
            is_refused = isinstance(error, AuthenticationError) or REFUSED.search(str(error))
            is_demoted = isinstance(error, ReadOnlyError) or DEMOTED.search(str(error))
            address = self._own_address(connection) if is_refused or is_demoted else None
            if address is None:
                raise
            connection.disconnect()
            if not is_refused:
                raise RedisConnectionError(f'this Redis is no longer the primary: {error}') from error
            self._read_again(address)
            raise AuthenticationError(str(error)) from error

    def leave_old_master(
        self, connect_to: Callable[..., None], connection: SentinelManagedConnection, address: tuple[str, int]
    ) -> None:
        """When one connection finds another master through the Sentinels, the others are cut off from the old one.

        Celery would wait forever for a master that hangs, or whose node is gone.
        """
        connect_to(connection, address)
        if os.getpid() != self._main_process:
            return  # The pool's processes have copies of the connections.
        name = connection.connection_pool.service_name
        for each in list(self._to_masters):
            if each.connection_pool.service_name == name and (each.host, each.port) != tuple(address) and each._sock:
                with contextlib.suppress(OSError):
                    each._sock.shutdown(socket.SHUT_RDWR)
        self._to_masters.add(connection)

    def connect_to_rabbitmq(self, establish: Callable[..., Any], transport: Any) -> Any:
        client = transport.client
        address = address_of(client)
        if not self._is_own(address, client, (client.userid or 'guest', client.password or 'guest')):
            return establish(transport)
        while True:
            tried = self._current[address]
            client.userid, client.password = tried
            try:
                connection = establish(transport)
            except AccessRefused as error:
                self._read_again(address)
                if self._current[address] != tried:
                    continue
                if self._starting_process == os.getpid():
                    raise
                # Celery would shut the worker down, although the Secret may be only a minute behind.
                raise RecoverableConnectionError(str(error)) from error
            self._starting_process = None
            return connection

    def _trust_secret(self, connection: SSLConnection) -> None:
        """redis-py reads the file for each connection. The key `ca.crt` may also have been added or removed."""
        ca_file = self._pod.ca_file()
        if ca_file or str(connection.ca_certs).startswith(self._pod.connection_folder):
            connection.ca_certs = ca_file

    def _own_address(self, connection: Connection) -> Hashable | None:
        if isinstance(connection, SentinelManagedConnection):
            address: Hashable = (connection.connection_pool.service_name, int(connection.db or 0))
        elif hasattr(connection, 'port'):
            address = (plain_host(connection.host), int(connection.port), int(connection.db or 0))
        else:
            return None  # A socket file.
        is_own = self._is_own(address, connection, (connection.username or '', connection.password or ''))
        return address if is_own else None

    def _is_own(self, address: Hashable, client: Any, account: Account) -> bool:
        """Whether the client uses the connection's server and account. Marks it, because its account may change."""
        if address in self._first and account in (self._first[address], self._current[address]):
            client.arpeggio_follows_secret = True
        return address in self._first and hasattr(client, 'arpeggio_follows_secret')

    def _read_again(self, address: Hashable) -> None:
        """Rereads the account from the Secret. If the Secret now names another server, the old account stays."""
        with contextlib.suppress(KeyError, ValueError):
            self._current[address] = _accounts_of(Servers(self._pod, {}))[address]


def _accounts_of(servers: Servers) -> Accounts:
    accounts = _redis_accounts(servers.results_url, servers.results_sentinels)
    if not servers.is_rabbitmq:
        return {**accounts, **_redis_accounts(servers.broker_url, servers.broker_sentinels)}
    broker = BrokerConnection(servers.broker_url)
    return {**accounts, address_of(broker): (broker.userid or 'guest', broker.password or 'guest')}


def _redis_accounts(url: str, sentinels: dict[str, Any]) -> Accounts:
    if not url.lower().startswith(('redis', 'sentinel')):
        return {}
    addresses = split_urls(url)
    first = addresses[0]
    db, account = int(first.path.strip('/') or 0), (unquote(first.username or ''), unquote(first.password or ''))
    if not sentinels:
        return {(plain_host(first.hostname), first.port or 6379, db): account}
    own = sentinels['sentinel_kwargs']
    accounts: Accounts = {
        (plain_host(each.hostname), each.port or 26379, 0): (own.get('username', ''), own.get('password', ''))
        for each in addresses
    }
    return {**accounts, (sentinels['master_name'], db): account}
