"""Gives every wait for the pool's RabbitMQ a deadline, in the worker and in its task processes.

py-amqp waits forever for a reply, and a proxy or a frozen server may keep a dead connection open. Writes have a
deadline already, since py-amqp sets `TCP_USER_TIMEOUT`. Connections to other brokers get no deadline.

Pools turn publisher confirms on, which Celery does not by default. `disconnect_if_interrupted` and
`select_confirms_again` keep a task from waiting for a confirm that cannot come.
"""

from __future__ import annotations

import contextlib
import functools
import socket
import ssl
import time
from typing import Any, Callable
from weakref import WeakSet

from amqp import Channel, Connection, Message
from amqp.abstract_channel import AbstractChannel
from amqp.exceptions import AMQPError, MessageNacked, RecoverableConnectionError

from ..connections.addresses import address_of
from ..consuming.running_tasks import snapshot_of
from ..sending.alarms import defer_unconfirmed, report_alarm
from ..startup.loading_processes import is_pool_process

SILENCE_SECONDS = 15
# A published message may still be on its way when the wait for its confirm begins.
SLOW_BYTES_PER_SECOND = 100_000

_blocked: WeakSet[Connection] = WeakSet()


def connect_with_deadline(own: set[tuple[object, ...]], establish: Callable[..., Any], transport: Any) -> Any:
    """`own` has the address of the pool's broker."""
    client = transport.client
    if address_of(client) not in own:
        return establish(transport)
    client.connect_timeout = client.connect_timeout or SILENCE_SECONDS  # Celery removes it for gevent.
    connection = establish(transport)
    connection.arpeggio_has_deadline = connection.read_timeout is None
    connection.transport._quick_recv = functools.partial(_receive, connection.transport._quick_recv)
    return connection


def wait_with_deadline(
    wait: Callable[..., Any],
    channel: AbstractChannel,
    method: object,
    callback: object = None,
    timeout: float | None = None,
    returns_tuple: bool = False,
) -> Any:
    """Any bytes from the server restart the deadline. The app's own timeouts win."""
    connection = channel.connection
    if timeout is not None or not getattr(connection, 'arpeggio_has_deadline', False):
        return wait(channel, method, callback, timeout, returns_tuple)
    seconds = SILENCE_SECONDS + getattr(channel, 'arpeggio_unconfirmed_bytes', 0) / SLOW_BYTES_PER_SECOND
    frames, heard_at = connection.bytes_recv, time.monotonic()
    while True:
        try:
            return wait(channel, method, callback, seconds, returns_tuple)
        except socket.timeout:
            if connection.bytes_recv != frames:
                frames, heard_at = connection.bytes_recv, time.monotonic() - seconds
            # During an alarm, RabbitMQ sends a blocked connection only its heartbeats, if it has any.
            misses_heartbeats = 0 < 2 * connection.heartbeat <= time.monotonic() - heard_at
            if misses_heartbeats or not is_blocked(connection):
                break_connection(connection)
                raise RecoverableConnectionError(f'RabbitMQ has not replied for {seconds:.0f} s') from None


def allow_for_size(publish: Callable[..., Any], channel: Channel, message: Message, *args: Any, **kwargs: Any) -> Any:
    channel.arpeggio_unconfirmed_bytes = len(message.body or '')
    try:
        return publish(channel, message, *args, **kwargs)
    finally:
        channel.arpeggio_unconfirmed_bytes = 0


def disconnect_if_interrupted(call: Callable[..., Any], channel: Channel, *args: Any, **kwargs: Any) -> Any:
    """With prefork, a soft time limit or a revoke with `terminate` can raise an exception in the middle of a frame.

    py-amqp keeps using that connection, and its next wait for a reply, even that of `close`, may never end.
    """
    try:
        return call(channel, *args, **kwargs)
    except BaseException as error:
        if is_pool_process() and not isinstance(error, (AMQPError, MessageNacked, OSError)):
            with contextlib.suppress(Exception):  # The task must get the signal's exception.
                channel.connection.collect()
        raise


def select_confirms_again(reopen: Callable[..., None], channel: Channel) -> None:
    """py-amqp 5.3 reopens a channel after an error without asking for confirms, but still waits for them."""
    channel._confirm_selected = False
    reopen(channel)


def mark_blocked(blocks: bool, notify: Callable[..., Any], connection: Connection, *args: Any) -> Any:
    if not hasattr(connection, 'arpeggio_has_deadline'):  # The alarm of another broker does not concern the pool.
        return notify(connection, *args)
    report_alarm(is_on=blocks)
    if blocks:
        _blocked.add(connection)
        defer_unconfirmed()
    else:
        _blocked.discard(connection)
    return notify(connection, *args)


def is_blocked(connection: Connection | None) -> bool:
    """Whether RabbitMQ has stopped reading from the connection, because of a memory or disk alarm."""
    return connection in _blocked


def has_alarm() -> bool:
    """As far as this process knows: RabbitMQ tells only the connections that publish."""
    return any(each.connected for each in snapshot_of(_blocked))


def break_connection(connection: Connection) -> None:
    """Makes every further read and write fail. kombu would silently reopen a closed one, without its consumers."""
    with contextlib.suppress(AttributeError, OSError):
        connection._transport.sock.shutdown(socket.SHUT_RDWR)


def _receive(receive: Callable[[int], bytes], size: int) -> bytes:
    """Without this, Celery's loop would spin until the rest of a frame has arrived, which may be never."""
    try:
        return receive(size)
    except (BlockingIOError, ssl.SSLWantReadError):
        raise socket.timeout from None
