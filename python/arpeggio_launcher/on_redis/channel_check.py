"""Saves one Redis connection for each kombu channel that only publishes.

A new channel pings the server on its connection for BRPOP, which then stays open even if the channel never consumes.
"""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any, Callable

from kombu.transport.redis import Channel


def ping_on_publishing_connection(init: Callable[..., None], channel: Channel, *args: Any, **kwargs: Any) -> None:
    # `client` is a cached property, so kombu creates the real one when it first consumes.
    vars(channel)['client'] = SimpleNamespace(ping=lambda: channel._create_client().ping())
    try:
        init(channel, *args, **kwargs)
    finally:
        vars(channel).pop('client', None)
