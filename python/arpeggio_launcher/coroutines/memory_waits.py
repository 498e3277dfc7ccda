"""Lets a task wait for memory in a full Redis without harm to coroutines (`full_redis/policy.py` decides who waits)."""

from __future__ import annotations

import math
import time

from .owner import is_within_coroutine_task

_latest_end = -math.inf


def sleep_for_memory(pool_type: str, seconds: float) -> None:
    global _latest_end
    if is_within_coroutine_task():
        _latest_end = max(_latest_end, time.monotonic() + seconds)
    sleep_in_task(pool_type, seconds)


def sleep_in_task(pool_type: str, seconds: float) -> None:
    """Pauses only the calling task, in any type of pool."""
    if pool_type != 'asyncio':
        time.sleep(seconds)
        return
    from .blocking_calls import sleep_cooperatively  # It needs greenlet, which other pools may lack.

    sleep_cooperatively(seconds)


def seconds_left_of(limit: float) -> float:
    """What remains of a time limit that has restarted with the end of the latest wait within a coroutine.

    That applies to all coroutines of the process, because their calls may be queued behind those that wait.
    """
    return _latest_end + limit - time.monotonic()
