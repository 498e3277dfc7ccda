"""Keeps a process of the prefork pool from waiting forever for a lock of a Redis connection pool.

Unlike Celery, the launcher has threads that use Redis while the main process forks. A lock that one of them holds stays
locked in the child, and recent releases of redis-py do not replace it there.
"""

from __future__ import annotations

import os
import threading
from typing import Callable

from redis import ConnectionPool


def replace_inherited_locks(reset: Callable[..., None], pool: ConnectionPool) -> None:
    """redis-py calls `reset` in a pool's constructor, and before the pool's first use in another process."""
    if getattr(pool, 'pid', os.getpid()) != os.getpid():
        for owner in (pool, *vars(pool).values()):
            if type(owner).__module__.startswith('redis.') and hasattr(owner, '_lock'):
                owner._lock = threading.RLock()
    reset(pool)
