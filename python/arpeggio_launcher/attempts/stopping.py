"""Terminates the tasks that Celery's `revoke` cannot reach: those of a draining worker, and replacements of steps.

It also keeps a worker from storing REVOKED for a step that another worker is running.
"""

from __future__ import annotations

import contextlib
import time
from typing import Any, Callable, Iterable

from celery.backends.base import Backend
from celery.utils.functional import maybe_list
from celery.worker import state
from celery.worker.consumer import Consumer
from celery.worker.request import Request

from ..consuming.in_flight_record import InFlightRecord
from ..consuming.instructions import Instructions
from ..consuming.intake import is_shutting_down
from ..consuming.running_tasks import snapshot_of
from ..eta_schedule.schedule import Schedule
from ..shared_with_operator import KILL_MARK_PREFIX, WITHDRAWN_KEY
from ..step_ids import is_of_workflow, is_step_id, replaced_step_of, step_of_client_id


class Withdrawals:
    """Reads the set of withdrawn task ids, to which the operator adds each task that it revokes."""

    def __init__(self, in_flight: InFlightRecord, instructions: Instructions) -> None:
        self._in_flight = in_flight
        self._instructions = instructions

    def among(self, ids: Iterable[str]) -> set[str]:
        unique_ids = list(set(ids))
        with self._in_flight.client.pipeline(transaction=False) as pipe:
            for each in unique_ids:
                pipe.zscore(self._in_flight.prefix + WITHDRAWN_KEY, each)
            return {each for each, score in zip(unique_ids, pipe.execute()) if score is not None}

    def includes(self, request: Request) -> bool:
        return self._instructions.has_withdrawn and bool(self.among({request.id, _step_of(request)}))

    def kill_time_of(self, request: Request) -> float | None:
        """In cluster time. The operator sets it for a step whose run is cancelled, or whose `timeLimit` has passed."""
        if not self._instructions.has_withdrawn:
            return None
        key = self._in_flight.prefix + WITHDRAWN_KEY
        seconds: float | None = self._in_flight.client.zscore(key, KILL_MARK_PREFIX + _step_of(request))
        return seconds

    def stop_unreached(self, consumer: Consumer) -> None:
        """A worker that shuts down receives no revoke, and the operator does not always know the id of a task."""
        if not self._instructions.has_withdrawn:
            return
        # On RabbitMQ, a revoke without `terminate` also marks the id of a plain task.
        steps = [each for each in snapshot_of(state.active_requests) if is_of_workflow(each.id, each.request_dict)]
        unreached = [each for each in steps if is_shutting_down() or _step_of(each) != each.id]
        withdrawn = self.among(map(_step_of, unreached))
        for request in [each for each in unreached if _step_of(each) in withdrawn]:
            if is_shutting_down():
                _terminate(request, consumer)
            else:
                # Only Celery's own loop can be sure that the process has not gone on to another task.
                consumer.call_soon(_terminate, request, consumer)


class StoredTerminations:
    """A draining Celery worker receives no broadcast, so it reads the requests to terminate that others have stored."""

    def __init__(self, schedule: Schedule) -> None:
        self._schedule = schedule
        self._read_at_ms = 0

    def apply_if_draining(self, consumer: Consumer) -> None:
        if not is_shutting_down():
            return
        self._read_at_ms, stored = self._schedule.terminations_since(self._read_at_ms)
        now = time.time()
        for arguments, at_ms in stored:
            sent_at = now - (self._read_at_ms - at_ms) / 1000
            for request in snapshot_of(state.active_requests):
                # As in Celery, a malformed request affects no other.
                with contextlib.suppress(AttributeError, TypeError, ValueError):
                    if request.time_start <= sent_at and _is_named_by(arguments, request):
                        _terminate(request, consumer, arguments.get('signal'))


def _is_named_by(arguments: dict[str, Any], request: Request) -> bool:
    """`arguments` are those of `revoke` or of `revoke_by_stamped_headers`."""
    headers, stamps = arguments.get('headers') or {}, request.request_dict.get('stamps') or {}
    wanted = headers.items() if isinstance(headers, dict) else [each.split('=')[:2] for each in headers]
    return request.id in maybe_list(arguments.get('task_id') or []) or any(
        value in maybe_list(stamps.get(name, [])) for name, values in wanted for value in maybe_list(values)
    )


def _step_of(request: Request) -> str:
    return replaced_step_of(request) or step_of_client_id(request.id, request.request_dict) or str(request.id)


def _terminate(request: Request, consumer: Consumer, signal: object = None) -> None:
    # Pools of threads cannot end a task. The operator then reports it as not stopped.
    if request in state.active_requests:
        with contextlib.suppress(NotImplementedError):
            request.terminate(consumer.pool, signal or 'SIGTERM')


class OwnRevocations:
    """Celery 5.6 and later store REVOKED for every id that they are told to revoke, also if another worker runs it."""

    def __init__(self, withdrawals: Withdrawals) -> None:
        self._withdrawals = withdrawals
        self._is_terminating = False
        # The operator names a step's encoded id beside the id that a client gave it.
        self._names_steps = False

    def revoke(
        self, revoke: Callable[..., Any], panel: object, ids: object, terminate: bool = False, *args: Any, **kwargs: Any
    ) -> Any:
        self._is_terminating = terminate
        self._names_steps = isinstance(ids, (set, list)) and any(map(is_step_id, ids))
        try:
            return revoke(panel, ids, terminate, *args, **kwargs)
        finally:
            self._is_terminating = self._names_steps = False

    def store_if_held(
        self, mark: Callable[..., None], backend: Backend, task_id: str, *args: Any, **kwargs: Any
    ) -> None:
        """Tasks outside Workflows keep Celery's behaviour, as does a step that a client revokes without terminating."""
        held = state.requests.get(task_id)
        is_own = kwargs.get('request') is not None or (held is not None and held not in state.active_requests)
        is_step = self._names_steps or is_step_id(task_id)
        if is_own or not is_step or not (self._is_terminating or self._withdrawals.among([task_id])):
            mark(backend, task_id, *args, **kwargs)
