"""Runs RedBeat under its own lock. It keeps its last runs itself, so it gets no cursors.

The pod's lease tells the operator who sends. It also replaces the lock in an app that has turned that off.
"""

from __future__ import annotations

import contextlib
import time
from typing import Callable

from celery.beat import Scheduler

from ..connections.redis_errors import REDIS_ERRORS
from .guarded_scheduler import MAX_TICK_SECONDS
from .sender import Sender
from .state_store import Superseded


def is_redbeat(kind: type) -> bool:
    return any(each.__module__.startswith('redbeat.') for each in kind.__mro__)


def add_lease(scheduler: Scheduler, sender: Sender, check_for_exit: Callable[[], None]) -> None:
    """Returns when no other pod has the lease: RedBeat would retry a lock that is taken only after minutes."""
    own_tick = scheduler.tick

    def hold() -> bool:
        check_for_exit()
        with contextlib.suppress(Superseded, *REDIS_ERRORS):
            sender.hold()
            for name in list(sender.cursors):  # Those of an earlier scheduler would stay in the pool's status.
                sender.move(name, None)
            return True
        return False

    def tick() -> float:
        seconds = own_tick() if hold() or scheduler.lock else MAX_TICK_SECONDS
        deadline = time.monotonic() + (seconds or 0)
        while deadline - time.monotonic() > MAX_TICK_SECONDS:
            time.sleep(MAX_TICK_SECONDS)
            hold()
        return max(0, deadline - time.monotonic())

    while not hold():
        time.sleep(MAX_TICK_SECONDS)
    sender.release()  # A beat outside the pool may still have the lock.
    scheduler.tick = tick
