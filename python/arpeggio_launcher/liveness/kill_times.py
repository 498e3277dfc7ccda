"""Kills a step that goes on after a cancel of its run or its `timeLimit`, as one does that waits in a C call.

The operator decides which steps, and stores their kill times (`io/brokers/revokes/kill-times.ts`). A task that has
raised an exception is cleaning up, and is left alone. So is one that shares its process with other tasks.
"""

from __future__ import annotations

import contextlib
import os
import re
import signal
import sys
import time
from dataclasses import dataclass
from typing import Any, Callable, Iterable

from celery.worker import state
from celery.worker.request import Request

from ..attempts.stopping import Withdrawals
from ..cluster_clock import cluster_clock
from ..connections.redis_errors import REDIS_ERRORS
from ..consuming.call_state import state_of
from ..consuming.in_flight_record import InFlightRecord
from ..consuming.intake import Intake
from ..consuming.running_tasks import running_requests
from ..pod import Pod
from ..pod_status import log
from .process_replacement import ProcessReplacement

# A task that has run for less cannot be near its kill time.
MIN_RUNNING_SECONDS = 20
# For so long before its kill time, a child of the prefork pool is asked whether it is cleaning up.
PROBE_SECONDS = 5
PROBE_SIGNAL = 61


@dataclass(eq=False)
class KillTimes:
    pod: Pod
    intake: Intake
    in_flight: InFlightRecord
    withdrawals: Withdrawals
    replacement: ProcessReplacement
    # The terminated requests whose code still runs.
    stopping: Iterable[Request]
    on_code_stopped: Callable[[Request], None]

    def enforce(self) -> None:
        """Called periodically in the main process."""
        pod = self.pod
        is_prefork = pod.pool_type == 'prefork'
        if not (is_prefork or pod.pool_type == 'solo' or (pod.pool_type == 'threads' and pod.slots == 1)):
            return
        for request in list(self.stopping) if is_prefork else running_requests():
            is_old = time.time() - (request.time_start or time.time()) > MIN_RUNNING_SECONDS
            kill_time = self.withdrawals.kill_time_of(request) if is_old else None
            if kill_time is None:
                continue
            seconds_left = kill_time - cluster_clock.now_ms() / 1000
            if is_prefork:
                with contextlib.suppress(OSError):  # The process has ended.
                    self._kill_child(request, seconds_left)
            elif seconds_left <= 0 and request in state.active_requests and not _handles_exception(request):
                self._restart_worker(request)

    def answer_probes(self, start: Callable[..., None], child: object, *args: Any, **kwargs: Any) -> None:
        """Runs in a new child of the prefork pool. Only a probe finds an exception of the app's own SIGTERM handler."""

        def answer(*_: object) -> None:
            if sys.exc_info()[1] is not None:
                signal.signal(PROBE_SIGNAL, signal.SIG_IGN)
                self.intake.has_stopped = True  # It could not answer for another task.

        signal.signal(PROBE_SIGNAL, answer)
        start(child, *args, **kwargs)

    def _kill_child(self, request: Request, seconds_left: float) -> None:
        if seconds_left > PROBE_SECONDS or _has_raised(request.worker_pid) or not state_of(request).runs_code:
            return
        os.kill(request.worker_pid, PROBE_SIGNAL if seconds_left > 0 else signal.SIGKILL)
        if seconds_left <= 0:
            self.on_code_stopped(request)
            self._count(request)

    def _restart_worker(self, request: Request) -> None:
        self.intake.has_stopped = True
        self._count(request)
        with contextlib.suppress(*REDIS_ERRORS):
            request._announce_revoked('terminated', True, signal.SIGKILL, False)
            self.on_code_stopped(request)
            self.in_flight.forget(self.intake.tag_of(request))  # Celery's loop will not acknowledge it.
        self.replacement.restart_at_once(lost=set())

    def _count(self, request: Request) -> None:
        log(f'{request.name}[{request.id}] is killed, because it did not stop after a cancel or its timeLimit')
        self.replacement.count(request.name)


def _has_raised(pid: int) -> bool:
    """Celery's handler of SIGTERM removes itself before it raises. True also if the kernel does not show handlers."""
    with open(f'/proc/{pid}/status', errors='replace') as file:
        masks = {name: int(bits, 16) for name, bits in re.findall(r'(?m)^Sig(Cgt|Ign):\s*(\w+)', file.read())}
    caught, ignored = masks.get('Cgt', 0), masks.get('Ign', 0)
    return not ((caught | ignored) >> signal.SIGTERM - 1 & 1 and caught >> PROBE_SIGNAL - 1 & 1)


def _handles_exception(request: Request) -> bool:
    """Python shows the exceptions of other threads from 3.10 on, as tuples before 3.12."""
    by_thread: dict[int, Any] = getattr(sys, '_current_exceptions', dict)()
    handled = by_thread.get(state_of(request).thread)
    return (handled[1] if isinstance(handled, tuple) else handled) is not None
