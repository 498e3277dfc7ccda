"""Limits how often Celery may requeue the same task (`docs/look-up/guarantees.md`). `conclusion.py`
asks before each requeue.

Celery has no limit, and a pool's late acknowledgement activates settings that do nothing in an app that acknowledges
early. The runs are counted in Redis, because RabbitMQ requeues a message unchanged.
"""

from __future__ import annotations

import contextlib
from typing import TYPE_CHECKING

from celery import Task
from celery.exceptions import TimeLimitExceeded, WorkerLostError
from celery.worker.request import Request

from ..connections.redis_errors import REDIS_ERRORS
from ..settings.named_settings import is_late_in_app
from ..shared_with_operator import MAX_DEATHS, ON_LOST_HEADER

if TYPE_CHECKING:
    from ..consuming.in_flight_record import InFlightRecord
    from ..settings.app_settings import AppSettings

# The key prefix of the counter of a task's requeues. The task id and its `retries` follow.
RUNS_KEY = 'arp:requeued:'
RUNS_SECONDS = 7 * 86_400
# The same as the delivery limit of a quorum queue in RabbitMQ 4.
MAX_REJECTIONS = 20


class Requeues:
    def __init__(self, in_flight: InFlightRecord, settings: AppSettings) -> None:
        self._in_flight = in_flight
        self._settings = settings

    def is_late(self, task: Task) -> bool:
        return is_late_in_app(task, self._settings.own_acks_late)

    def runs_if_last(self, request: Request, error: BaseException | None) -> int | None:
        """Counts this run.

        Returns the number of runs if it was the last allowed, and None if the task may run again.
        """
        limit = self._max_runs(request, error)
        if limit is None or limit == 1:
            return limit
        key = self._key_of(request)
        with contextlib.suppress(*REDIS_ERRORS), self._in_flight.client.pipeline() as pipe:
            runs: int = pipe.incr(key).expire(key, RUNS_SECONDS).execute()[0]
            if runs >= limit:
                self._in_flight.client.delete(key)
                return runs
        return None

    def forget(self, request: Request) -> None:
        """Resets the count, so that a later call with the same id starts from zero."""
        if request.delivery_info.get('redelivered') or request.request_dict.get('redelivered'):
            with contextlib.suppress(*REDIS_ERRORS):
                self._in_flight.client.delete(self._key_of(request))

    def _max_runs(self, request: Request, error: BaseException | None) -> int | None:
        if request.acknowledged or (isinstance(error, WorkerLostError) and ON_LOST_HEADER in request.request_dict):
            return 1
        is_late = self.is_late(request.task)
        if not isinstance(error, (WorkerLostError, TimeLimitExceeded)):  # The application's own code has asked for it.
            return None if is_late else MAX_REJECTIONS
        return MAX_DEATHS if is_late else 1

    def _key_of(self, request: Request) -> str:
        return f'{self._in_flight.prefix}{RUNS_KEY}{request.id}.{request.request_dict.get("retries") or 0}'
