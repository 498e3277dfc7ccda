"""A watchdog thread for a worker whose main loop is stuck, or that takes no messages although it could.

It first makes the worker reconnect, which leaves running tasks alone. If that does not help while messages wait, it
exits the worker, so that its container restarts. A worker that has a task is never stopped.

It counts checks, not time: a task that holds the GIL, or a greenlet that does not yield, pauses this thread too.
"""

from __future__ import annotations

import contextlib
import math
import time
from typing import NamedTuple

from celery.bootsteps import RUN
from celery.worker import state
from redis import Redis

from ..consuming.intake import Intake, is_shutting_down
from ..consuming.running_tasks import has_task, requests_in_work
from ..eta_schedule.schedule import Schedule
from ..full_redis.time_limits import MemoryWaits
from ..pod import Pod
from ..pod_status import log
from .forced_exits import exit_with_children
from .main_loop import MainLoop

POLL_SECONDS = 5
RECONNECT_SECONDS = 30
# The loop is transferring a large message if this much passes between two checks. Heartbeats are far less.
MIN_TRANSFER_BYTES = 16_384


class Stall(NamedTuple):
    description: str
    may_restart: bool


class Progress(NamedTuple):
    # The passes of the main loop, the consumer's restarts, and the id of its connection.
    passes: tuple[int, int, int]
    transferred: int
    taken: int
    overdue_fetch: float | None


class StallWatch:
    def __init__(
        self, pod: Pod, loop: MainLoop, intake: Intake, schedule: Schedule, waits: MemoryWaits, client: Redis
    ) -> None:
        self._pod, self._loop, self._intake = pod, loop, intake
        self._schedule, self._waits, self._client = schedule, waits, client
        self._seconds = int(pod.options.get('idleSeconds') or RECONNECT_SECONDS)
        self._progress: Progress | None = None
        # The consecutive checks that have found a stall, and those that have also allowed a restart.
        self._stalled = self._restartable = 0

    def watch_for_ever(self) -> None:
        while True:
            time.sleep(POLL_SECONDS)
            # The servers may be unreachable, and the main loop changes what is read here.
            with contextlib.suppress(Exception):
                self.check()

    def check(self) -> None:
        stall, checks = self._find_stall(), math.ceil(self._seconds / POLL_SECONDS)
        self._stalled = self._stalled + 1 if stall else 0
        self._restartable = self._restartable + 1 if stall and stall.may_restart else 0
        if stall and self._restartable >= 2 * checks:
            exit_with_children('WorkerStalled', f'{stall.description} for {2 * self._seconds} s; restarting it')
        if stall and self._stalled % checks == 0:
            log(f'{stall.description} for {self._seconds * self._stalled // checks} s; closing its broker connections')
            self._loop.reconnect()

    def _find_stall(self) -> Stall | None:
        loop, intake = self._loop, self._intake
        taken = sum(state.total_count.values()) + self._schedule.offered
        passes = (loop.passes, loop.consumer.restart_count, id(loop.consumer.connection))
        now = Progress(passes, loop.bytes_transferred(), taken, intake.overdue_fetch())
        before, self._progress = self._progress, now
        if before is None or self._is_waiting_rightly():
            return None
        if loop.consumer.controller.blueprint.state != RUN:
            # The loop has ended. RabbitMQ would redeliver the messages of running tasks if their connection closed.
            return None if requests_in_work() else Stall('this worker has been stopping without a task', False)
        is_transferring = now.transferred - before.transferred >= MIN_TRANSFER_BYTES
        if loop.passes and now.passes == before.passes and not is_transferring:
            is_free = not has_task() and not requests_in_work()
            # The app's own bootstep or handler may be what blocks the loop, which costs nothing until a message waits.
            is_needed = is_shutting_down() or (self._is_idle_while_work_waits() and self._do_servers_answer())
            return Stall('the main loop of this worker has been blocked', is_free and is_needed)
        if now.taken == before.taken and not is_transferring and self._is_idle_while_work_waits():
            return Stall('messages are waiting, but this worker has consumed none', True)
        if now.overdue_fetch is not None and now.overdue_fetch == before.overdue_fetch:
            return Stall('this worker has a free slot, but has asked for no message', False)
        return None

    def _is_waiting_rightly(self) -> bool:
        """Whether the main loop may be running a task, or waiting for a free greenlet, a model or a write to Redis."""
        pod = self._pod
        if pod.pool_type == 'solo' and has_task():
            return True
        if pod.pool_type in ('gevent', 'eventlet') and len(state.reserved_requests) >= pod.slots:
            return True
        return not self._intake.slots() or self._waits.is_waiting()

    def _is_idle_while_work_waits(self) -> bool:
        intake = self._intake
        try:
            return not intake.is_closed() and not has_task() and intake.work_waits(self._loop.consumer)
        except Exception:
            return False

    def _do_servers_answer(self) -> bool:
        """During an outage the loop waits for a connection, and a restart would not help."""
        try:
            self._client.ping()
            with self._loop.consumer.app.connection_for_read() as connection:
                connection.ensure_connection(max_retries=0)
        except Exception:
            return False
        return True
