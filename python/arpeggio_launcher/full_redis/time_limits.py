"""Keeps the time limits of the pool prefork from ending a task that waits for memory in Redis.

Such a task may have succeeded already. Its limits count anew from the end of its last wait.
"""

from __future__ import annotations

import mmap
import os
import time
from typing import Any, Callable

from kombu.asynchronous import get_event_loop

# Two processes that share a slot can only extend each other's limits.
SLOTS = 4096


class MemoryWaits:
    """When the latest wait of each process ends, by the monotonic clock. Forked processes share this memory."""

    def __init__(self) -> None:
        self._ends = memoryview(mmap.mmap(-1, SLOTS * 8)).cast('d')

    def sleep(self, seconds: float) -> None:
        self._ends[os.getpid() % SLOTS] = time.monotonic() + seconds
        time.sleep(seconds)

    def is_waiting(self) -> bool:
        """Whether a thread of this process waits."""
        return bool(self._ends[os.getpid() % SLOTS] > time.monotonic())

    def on_soft_timeout(self, expire: Callable[..., None], pool: Any, job: int, soft: float, *args: Any) -> None:
        if not self._postpone(pool, job, soft, lambda: pool._on_soft_timeout(job, soft, *args)):
            expire(pool, job, soft, *args)

    def on_hard_timeout(self, expire: Callable[..., None], pool: Any, job: int) -> None:
        hard = getattr(pool._cache.get(job), '_timeout', None) or 0
        if not self._postpone(pool, job, hard, lambda: pool._on_hard_timeout(job)):
            expire(pool, job)

    def _postpone(self, pool: Any, job: int, limit: float, check_again: Callable[[], None]) -> bool:
        pid = getattr(pool._cache.get(job), '_worker_pid', None)
        wait_end = self._ends[pid % SLOTS] if pid else 0
        remaining = wait_end + limit - time.monotonic()
        if not wait_end or remaining <= 0:
            return False
        pool._tref_for_id[job] = get_event_loop().call_later(remaining, check_again)
        return True
