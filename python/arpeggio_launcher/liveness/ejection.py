"""Reports how this worker's attempts end to `report-health.lua`, and carries out its verdict on the pod.

A failure is reported before its slot is freed. Successes are collected, and reported from a thread.
`io/brokers/ejection/pod-health.ts` describes the reports and the verdicts.
"""

from __future__ import annotations

import json
import os
import signal
import sys
import threading
import time
from collections import deque
from typing import Any

from celery import signals
from celery.exceptions import MaxRetriesExceededError, Retry
from celery.utils.serialization import UnpickleableExceptionWrapper
from celery.worker.request import Request

from .. import shared_with_operator as shared
from ..cluster_clock import cluster_clock
from ..connections.redis_errors import REDIS_ERRORS
from ..consuming.call_state import state_of
from ..consuming.in_flight_record import InFlightRecord
from ..consuming.instructions import Instructions
from ..consuming.intake import is_shutting_down
from ..consuming.rate_limits import RateLimits
from ..consuming.running_tasks import is_merged, requests_in_work
from ..ending import Ending
from ..pod import Pod
from ..pod_status import log, report_termination
from ..raised_errors import brief, message_of
from ..step_ids import call_of

LIMITS = shared.HEALTH_REPORT_LIMITS
SUCCESSES = frozenset(['Returned', 'Unstored', 'Replaced', 'Ignored'])
OUT = ('Wait', 'Skip:')


class Ejection:
    def __init__(self, pod: Pod, in_flight: InFlightRecord, instructions: Instructions, limits: RateLimits) -> None:
        self._fatal_errors: list[dict[str, str]] = pod.ejection.get('fatalErrors') or []
        self._instructions = instructions
        self._limits = limits
        self._script = in_flight.client.register_script(shared.REPORT_HEALTH_LUA)
        pool = f'{pod.namespace}:{pod.worker_pool}'
        self._worker = {
            'prefix': in_flight.prefix,
            'pool': pool,
            'pod': pod.uid,
            'incarnation': in_flight.incarnation,
            'pausesForVerdict': bool(pod.ejection.get('pausesForVerdict')),
        }
        # By task, when its latest unreported successful attempt began.
        self._succeeded: dict[str, float] = {}
        self._retried: deque[str] = deque(maxlen=LIMITS['retriedCalls'])
        # The tasks whose latest attempt has succeeded.
        self._completing: set[str] = set()
        self._verdict = 'Serve'
        self._has_fatal_error = False
        self._idle_report_at = 0.0
        self._backoff_until = 0.0
        self._is_urgent = threading.Event()
        self._reporting = threading.Lock()
        for event in (signals.task_failure, signals.task_retry):
            event.connect(self._describe_original, weak=False)

    def on_end(self, request: Request, ending: Ending) -> None:
        # All calls of a batch are one attempt.
        if is_merged(request) or state_of(request).batch_index > 0:
            return
        if ending.state in SUCCESSES:
            self._record_success(request)
        elif ending.state in ('Raised', 'Retrying'):
            error = ending.error.exc if isinstance(ending.error, Retry) else ending.error
            # A retry without an exception only polls. So did a task that has used up such retries.
            if error is not None and not isinstance(error, MaxRetriesExceededError):
                self._record_failure(request, getattr(ending.info, 'arpeggio_failure', None) or self._describe(error))

    def report_for_ever(self) -> None:
        while not is_shutting_down():
            if self._verdict != 'Serve' or self._succeeded or time.monotonic() >= self._idle_report_at:
                self.report()
            if self._verdict == 'Restart' and not requests_in_work() and not is_shutting_down():
                report_termination('PodEjected', 'the worker of this ejected pod exits, so that its container restarts')
                os.kill(os.getpid(), signal.SIGTERM)
                return
            self._is_urgent.wait(LIMITS['pausedIntervalMs' if self._verdict == 'Pause' else 'intervalMs'] / 1000)
            self._is_urgent.clear()
        self.report()

    def report(self, failure: dict[str, Any] | None = None) -> None:
        with self._reporting:
            reply = 'Serve' if time.monotonic() < self._backoff_until else self._send(failure)
            verdict = 'Restart' if self._has_fatal_error else reply
            if verdict.startswith(OUT) and not self._verdict.startswith(OUT):
                log("this pod is ejected for now; see its WorkerPool's status.ejections")
            self._verdict = self._instructions.health_verdict = verdict
            kind = verdict.partition(':')[0]
            slots = {'Serve': sys.maxsize, 'Skip': sys.maxsize, 'Pause': 0}
            self._instructions.max_slots = slots[kind] if kind in slots else len(requests_in_work()) + 1

    def _record_success(self, request: Request) -> None:
        # With prefork, the end of a short task may arrive before its start.
        attempt = state_of(request).attempt
        self._succeeded[request.name] = attempt.event['beganAtMs'] if attempt else cluster_clock.now_ms()
        if attempt is None or attempt.step or attempt.event['retries']:
            call, is_retry = call_of(request)
            if is_retry:
                self._retried.append(call)
        if request.name not in self._completing:
            # A broken sibling keeps failing until it learns of this success.
            self._completing.add(request.name)
            self._is_urgent.set()

    def _record_failure(self, request: Request, failure: dict[str, Any]) -> None:
        if failure['isFatal']:
            self._has_fatal_error = True
        self._completing.discard(request.name)
        self.report({**failure, 'task': request.name, 'call': call_of(request)[0]})
        if self._verdict == 'Pause':
            self._is_urgent.set()

    def _describe_original(self, einfo: Any = None, reason: object = None, **_: object) -> None:
        """Runs where the task ran. The main process gets only a base class of an exception that cannot be unpickled."""
        error = reason.args[1] if isinstance(reason, Retry) and len(reason.args) > 1 else sys.exc_info()[1]
        if einfo is not None and isinstance(error, BaseException):
            einfo.arpeggio_failure = self._describe(error)

    def _describe(self, error: BaseException) -> dict[str, Any]:
        types, message = _types_of(error), message_of(error)
        is_fatal = any(
            fatal.get('type', types[0]).rpartition('.')[2] in types and fatal.get('message', '') in message
            for fatal in self._fatal_errors
        )
        return {'errorType': types[0], 'error': brief(error), 'isFatal': is_fatal}

    def _send(self, failure: dict[str, Any] | None) -> str:
        """Without a verdict, the pod stays in service."""
        self._idle_report_at = time.monotonic() + LIMITS['idleIntervalMs'] / 1000
        report = {
            'retried': [self._retried.popleft() for _ in range(len(self._retried))],
            'succeeded': {task: cluster_clock.now_ms() - self._succeeded.pop(task) for task in list(self._succeeded)},
            'expiresInMs': self._limits.take_shortest_expiry_ms(),
            'isBusy': bool(requests_in_work()),
            'skipsNoMore': self._limits.skips_no_more(),
            'isStopping': is_shutting_down(),
            **({'failure': failure} if failure else {}),
        }
        # Redis cannot parse the JSON escape of a lone surrogate.
        text = json.dumps(report, ensure_ascii=False).encode(errors='replace')
        try:
            return bytes(self._script(args=[json.dumps(self._worker), text])).decode()
        except REDIS_ERRORS:
            self._backoff_until = time.monotonic() + LIMITS['backoffMs'] / 1000
            return 'Serve'


def _types_of(error: BaseException) -> list[str]:
    """The name of the error's class, and then those of its base classes."""
    if isinstance(error, UnpickleableExceptionWrapper):
        return [error.exc_cls_name]
    return [each.__name__ for each in type(error).__mro__]
