"""Applies the deadlines of `arpeggio_celery/redis_deadlines.py` to the Redis connections of Celery and kombu.

A reply that a loop only polls for, that of a claim or a subscription, has no read that could time out. These wrappers
check it in each pass of its loop. The app's own Redis clients are not affected.
"""

from __future__ import annotations

import contextlib
import time
from typing import Any, Callable

from celery.backends.redis import RedisBackend, ResultConsumer
from celery.worker.heartbeat import Heart
from kombu.transport.redis import Channel, MultiChannelPoller
from redis.exceptions import TimeoutError as RedisTimeout

from arpeggio_celery.redis_deadlines import add_deadlines, add_deadlines_to_results
from arpeggio_celery.watched_socket import WatchedSocket

# How long a subscription may receive nothing before it is pinged.
QUIET_SECONDS = 20
# A busy loop makes several passes for each task.
MIN_CHECK_PAUSE_SECONDS = 0.1


def check_claim(register: Callable[..., None], poller: MultiChannelPoller, channel: Channel) -> None:
    """The error makes Celery reconnect. The intake then requeues whatever the lost reply had claimed."""
    connection = channel._in_poll
    if connection and hasattr(channel, 'arpeggio_fetcher') and _is_reply_lost(connection):
        connection.disconnect()
        raise RedisTimeout('Redis does not reply on the connection for tasks')
    register(poller, channel)


def expect_reply(connection: object) -> None:
    sock = getattr(connection, '_sock', None)
    if isinstance(sock, WatchedSocket):
        sock.expect_reply()


def check_broadcasts(
    reconnect: Callable[[], None], register: Callable[..., None], poller: MultiChannelPoller, channel: Channel
) -> None:
    """With gevent and eventlet the error ends only the greenlet for remote control, which `reconnect` starts again."""
    sock, now = channel._in_listen and channel._in_listen._sock, time.monotonic()
    if sock and sock is getattr(channel, 'arpeggio_checked', None) and now < channel.arpeggio_check_at:
        return  # kombu has nothing to do for a socket that it has just registered.
    if channel._in_listen and _is_subscription_lost(channel.subclient):
        reconnect()
        raise RedisTimeout('Redis does not reply on the connection for remote control')
    register(poller, channel)
    channel.arpeggio_checked, channel.arpeggio_check_at = sock, now + MIN_CHECK_PAUSE_SECONDS


def send_heartbeat_once(send: Callable[..., Any], heart: Heart, event: str, retry: bool = True) -> Any:
    """kombu would retry forever, and the main loop could neither end a task nor stop the worker."""
    return send(heart, event, retry=False)


def pool_of_channel(get_pool: Callable[..., Any], *args: Any, **kwargs: Any) -> Any:
    pool = get_pool(*args, **kwargs)
    add_deadlines(pool)
    return pool


def pool_of_backend(get_pool: Callable[..., Any], backend: RedisBackend, **params: Any) -> Any:
    pool = get_pool(backend, **params)
    add_deadlines_to_results(pool, backend.app.conf)
    return pool


def check_results(drain: Callable[..., Any], consumer: ResultConsumer, *args: Any, **kwargs: Any) -> Any:
    """For a task that waits in `get()`. When Celery reconnects, it also reads the results that it has missed."""
    if consumer._pubsub and consumer.subscribed_to:
        with getattr(consumer, '_locked', contextlib.nullcontext)(), consumer.reconnect_on_error():
            if consumer._pubsub and _is_subscription_lost(consumer._pubsub):
                raise RedisTimeout('Redis does not reply on the connection for results')
    return drain(consumer, *args, **kwargs)


def _is_subscription_lost(pubsub: Any) -> bool:
    sock = getattr(pubsub.connection, '_sock', None)
    is_idle = isinstance(sock, WatchedSocket) and sock.is_subscribed and sock.asked_at is None
    if sock and is_idle and time.monotonic() - sock.received_at >= QUIET_SECONDS:
        # As redis-py's own health check, whose reply it passes on to nobody.
        pubsub.connection.send_command('PING', pubsub.HEALTH_CHECK_MESSAGE, check_health=False)
        pubsub.health_check_response_counter = getattr(pubsub, 'health_check_response_counter', 0) + 1
    return _is_reply_lost(pubsub.connection)


def _is_reply_lost(connection: object) -> bool:
    sock = getattr(connection, '_sock', None)
    return isinstance(sock, WatchedSocket) and sock.is_reply_lost()
