"""Repairs and trims the connection pools of redis-py."""

from __future__ import annotations

import os
import threading
import time
from typing import Callable

from redis import ConnectionPool, Redis

UNUSED_SECONDS = 10


def replace_inherited_locks(reset: Callable[..., None], pool: ConnectionPool) -> None:
    """redis-py calls `reset` in a pool's constructor, and before the pool's first use in another process.

    Unlike Celery, the launcher has threads that use Redis while the main process forks. A lock that one of them holds
    stays locked in the child, which would wait forever: recent releases of redis-py do not replace it there.
    """
    if getattr(pool, 'pid', os.getpid()) != os.getpid():
        for owner in (pool, *vars(pool).values()):
            if type(owner).__module__.startswith('redis.') and hasattr(owner, '_lock'):
                owner._lock = threading.RLock()
    reset(pool)


def close_spares(*clients: Redis) -> None:
    """Closes the further connections that a pool has opened while several threads used it at once."""
    for pool in (client.connection_pool for client in clients):
        with pool._lock:
            opened = [each for each in pool._available_connections if each._sock]
            # A pool hands out its last connection first. That one stays open, so the next command need not connect.
            for connection in opened[:-1]:
                if getattr(connection._sock, 'received_at', 0) < time.monotonic() - UNUSED_SECONDS:
                    connection.disconnect()


def prefer_open_connections(pool: ConnectionPool) -> None:
    """A pool hands out the connection that it got back last, so a refused one would hide the open ones forever."""
    with pool._lock:
        pool._available_connections.sort(key=lambda each: getattr(each, '_sock', None) is not None)
