"""Makes a kombu channel reuse one Redis client.

kombu creates a new client for each message, which is a tenth of the cost of sending a small canvas.
"""

from __future__ import annotations

from typing import Any


def cache_client(channel: Any) -> None:
    """Lets a channel use one client as long as it has the same pool. The pool still gives each command a connection."""
    create = getattr(channel, '_create_client', None)
    if create is None or '_create_client' in vars(channel):
        return
    cached: Any = None

    def create_once(asynchronous: bool = False) -> Any:
        nonlocal cached
        if asynchronous:
            return create(asynchronous=True)
        # kombu replaces the pool after a lost connection, and after a fork.
        if cached is None or cached.connection_pool is not channel.pool:
            cached = create()
        return cached

    channel._create_client = create_once
