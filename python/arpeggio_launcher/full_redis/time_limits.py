"""Suspends a task's time limits while a full or refusing Redis keeps it waiting, in the pools prefork and gevent.

Such a task may have succeeded already. Its limits restart from the end of its last wait. For the limits of coroutines,
see `coroutines/memory_waits.py`. A batch restarts the limits in the same way for each of its stages.
"""

from __future__ import annotations

import mmap
import os
import sys
import time
from typing import Any, Callable, Iterator

from kombu.asynchronous import get_event_loop

from ..coroutines.memory_waits import sleep_for_memory

# Two processes that share a slot can only extend each other's limits.
SLOTS = 4096


class MemoryWaits:
    """When the latest wait of each process ends, by the monotonic clock. Forked processes share this memory."""

    def __init__(self, pool_type: str) -> None:
        self._pool_type = pool_type
        self._ends = memoryview(mmap.mmap(-1, SLOTS * 8)).cast('d')

    def sleep(self, seconds: float) -> None:
        self._ends[os.getpid() % SLOTS] = time.monotonic() + seconds
        limit = _gevent_limit()
        if limit is not None:
            limit.cancel()
        try:
            sleep_for_memory(self._pool_type, seconds)
        finally:
            if limit is not None:
                limit.start()

    def restart_limits(self) -> None:
        """Gives the current job its whole time limits again."""
        if self._pool_type == 'asyncio':
            from ..coroutines.pool import restart_limits

            restart_limits()
        elif self._pool_type == 'gevent':
            _set_gevent_limit(getattr(_gevent_limit(), 'seconds', None))
        self._ends[os.getpid() % SLOTS] = time.monotonic()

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

    def handle_timeouts(self, handle: Callable[..., Iterator[None]], handler: Any) -> Iterator[None]:
        """During a shutdown billiard checks the limits itself, from the time at which each task began."""
        self._restart_clocks(handler)
        for _ in handle(handler):
            yield
            self._restart_clocks(handler)

    def _restart_clocks(self, handler: Any) -> None:
        for job in list(handler.cache.values()):
            if job._time_accepted:
                job._time_accepted = max(job._time_accepted, self._wait_end_of(job))

    def _wait_end_of(self, job: object) -> float:
        pid = getattr(job, '_worker_pid', None)
        return float(self._ends[pid % SLOTS]) if pid else 0

    def _postpone(self, pool: Any, job: int, limit: float, check_again: Callable[[], None]) -> bool:
        wait_end = self._wait_end_of(pool._cache.get(job))
        remaining = wait_end + limit - time.monotonic()
        if not wait_end or remaining <= 0:
            return False
        pool._tref_for_id[job] = get_event_loop().call_later(remaining, check_again)
        return True


def apply_with_gevent_limit(
    apply: Callable[..., Any], *args: Any, timeout: float, timeout_callback: Callable[..., Any], **kwargs: Any
) -> Any:
    """Runs a task under a timer that `MemoryWaits.sleep` can suspend. Celery still handles its expiry."""

    def on_expiry(is_soft: bool, _: None) -> Any:
        _set_gevent_limit(None)
        return timeout_callback(is_soft, timeout)

    _set_gevent_limit(timeout)
    try:
        return apply(*args, timeout=None, timeout_callback=on_expiry, **kwargs)
    finally:
        _set_gevent_limit(None)


def end_gevent_limit() -> None:
    """Celery calls a job's callback within its time limit, which would interrupt the conclusion of a whole batch."""
    if _gevent_limit() is not None:
        _set_gevent_limit(None)


def _gevent_limit() -> Any:
    gevent = sys.modules.get('gevent')
    return getattr(gevent.getcurrent(), 'arpeggio_time_limit', None) if gevent else None


def _set_gevent_limit(seconds: float | None) -> None:
    """It takes a new timer, because one that is started again only continues."""
    gevent, limit = sys.modules['gevent'], _gevent_limit()
    if limit is not None:
        limit.close()
    gevent.getcurrent().arpeggio_time_limit = gevent.Timeout.start_new(seconds) if seconds else None
