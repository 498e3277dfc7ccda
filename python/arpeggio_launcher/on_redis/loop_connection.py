"""Lets Celery's main loop send its heartbeats, acknowledgements and replies to commands on one connection to Redis.

Each kombu channel has a pool, and so a connection, although the loop sends one command at a time. Tasks, other threads
and forked processes still use the pool of their channel, so none of them can delay the loop. A channel that only
publishes opens no connection for consuming.
"""

from __future__ import annotations

import os
import threading
from operator import attrgetter
from types import SimpleNamespace
from typing import Any, Callable

from celery.worker.worker import WorkController
from kombu.transport.redis import Channel

_settings_of = attrgetter(
    'transport_cls', 'hostname', 'port', 'virtual_host', 'userid', 'password', 'ssl', 'transport_options'
)


class LoopConnection:
    def __init__(self) -> None:
        self._worker: WorkController = None
        # The process and the thread of the loop.
        self._loop: tuple[int, int] | None = None

    def record_worker(self, sender: WorkController, **_: object) -> None:
        self._worker, self._loop = sender, (os.getpid(), threading.get_ident())

    def create_client(self, create: Callable[..., Any], channel: Channel, asynchronous: bool = False) -> Any:
        """The loop uses the pool of the consumer's first channel, which Celery closes when it reconnects."""
        if not asynchronous and self._loop == (os.getpid(), threading.get_ident()):
            connection = getattr(getattr(self._worker, 'consumer', None), 'connection', None)
            # The public attributes would connect.
            first = next(iter(getattr(getattr(connection, '_connection', None), 'channels', None) or ()), channel)
            if first is not channel and _is_interchangeable(first, channel):
                _ = channel.pool  # Creating the pool completes the channel's prefix for broadcasts.
                channel = first
        return create(channel, asynchronous)


def ping_on_publishing_connection(init: Callable[..., None], channel: Channel, *args: Any, **kwargs: Any) -> None:
    """A new channel pings the server on its connection for BRPOP, which would stay open even if it never consumes."""
    # `client` is a cached property, so kombu creates the real one when it first consumes.
    vars(channel)['client'] = SimpleNamespace(ping=lambda: channel._create_client().ping())
    try:
        init(channel, *args, **kwargs)
    finally:
        vars(channel).pop('client', None)


def _is_interchangeable(*channels: Channel) -> bool:
    one, other = (getattr(each.connection, 'client', None) for each in channels)
    return bool(one and other and _settings_of(one) == _settings_of(other))
