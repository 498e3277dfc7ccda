"""A watchdog thread that exits a worker that takes no messages although some are waiting, so that
its container restarts.

After some broken connections, Celery's workers stay stalled forever. A worker that has a task is never stopped.
"""

from __future__ import annotations

import os
import signal
import time

from billiard import active_children
from celery.worker import state
from celery.worker.consumer import Consumer

from ..connections.redis_errors import REDIS_ERRORS
from ..consuming.intake import Intake
from ..eta_schedule.schedule import Schedule
from ..pod_status import report_termination

POLL_SECONDS = 5


def watch_for_stall(intake: Intake, consumer: Consumer, schedule: Schedule, max_idle_seconds: float) -> None:
    """Runs in a thread of the worker."""
    taken, since = -1, None
    while True:
        time.sleep(POLL_SECONDS)
        try:
            before, taken = taken, sum(state.total_count.values()) + schedule.offered
            is_idle = taken == before and not intake.is_closed() and not state.reserved_requests
            is_stalled = is_idle and intake.work_waits(consumer)
        except (*REDIS_ERRORS, RuntimeError):  # RuntimeError: a set changed while it was read here.
            is_stalled = False
        since = (since or time.monotonic()) if is_stalled else None
        if since and time.monotonic() - since >= max_idle_seconds:
            idle = f'this worker has consumed none for {int(max_idle_seconds)} s'
            report_termination('WorkerStalled', f'messages are waiting, but {idle}; restarting it')
            for child in active_children():
                os.kill(child.pid, signal.SIGKILL)
            os._exit(75)
