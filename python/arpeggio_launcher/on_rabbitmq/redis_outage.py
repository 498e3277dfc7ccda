"""Decides which tasks may begin unrecorded while the results Redis is unavailable.

Those are the tasks that need nothing from Redis, as in a plain Celery worker. The in-flight record gets them when Redis
is back. Until then their messages stay unacknowledged, and the copies that RabbitMQ may redeliver wait.
"""

from __future__ import annotations

import time

from celery.worker.request import Request
from redis.exceptions import AuthenticationError
from redis.exceptions import ConnectionError as RedisConnectionError
from redis.exceptions import TimeoutError as RedisTimeout

from ..connections.redis_errors import is_temporary_refusal
from ..consuming.instructions import Instructions
from ..endings.watched_request import OBEYS_MESSAGE
from ..full_redis.refused_calls import is_redis_full
from ..pod_status import log
from .queue_limits import QueueLimits
from .rabbit_record import RabbitRecord, may_be_copy
from .record_batcher import own_headers_of

# One error is no outage: Redis has to fail for this long. During an outage, it is asked once in this time.
RETRY_SECONDS = 0.4


class RedisOutage:
    def __init__(self, in_flight: RabbitRecord, instructions: Instructions, limits: QueueLimits) -> None:
        self.is_on = False
        self._in_flight = in_flight
        self._instructions = instructions
        self._limits = limits
        self._first_error_at: float | None = None
        self._last_error_at = 0.0
        self._last_notice = ''
        # A cordon expires here, since the operator cannot renew it either.
        self._was_cordoned = False

    @property
    def has_failed(self) -> bool:
        """Whether the last attempt to record a task has failed, for any reason."""
        return self._first_error_at is not None

    def may_ask_redis(self) -> bool:
        return not self.is_on or time.monotonic() - self._last_error_at >= RETRY_SECONDS

    def record_error(self, error: Exception) -> None:
        now = self._last_error_at = time.monotonic()
        since = self._first_error_at = self._first_error_at or now
        self.is_on = is_outage(error) and now - since >= RETRY_SECONDS
        if is_redis_full(error):
            notice = 'Redis is full, so tasks wait in RabbitMQ. Raise maxmemory, or delete stored results'
        elif self.is_on:
            notice = f'only plain tasks with ignore_result start, because the results Redis is unavailable: {error}'
        else:
            notice = f'a task cannot start yet, because the results Redis is unavailable: {error}'
        if notice != self._last_notice:
            self._last_notice = notice
            log(notice)

    def record_success(self) -> None:
        self.is_on, self._first_error_at, self._last_notice = False, None, ''

    def remember_cordon(self) -> None:
        self._was_cordoned = self._instructions.is_cordoned()

    def allows_queue(self, queue: str) -> bool:
        is_cordoned = self._was_cordoned or self._instructions.is_cordoned()
        is_open = queue in self._in_flight.batching.queues and self._limits.is_unlimited(queue)
        return self.is_on and is_open and not is_cordoned

    def allows(self, request: Request, queue: str) -> bool:
        """Celery itself discards the tasks whose revoke it has received."""
        may_be_revoked = self._in_flight.permit.may_be_withdrawn(request.message)
        return self.allows_queue(queue) and not may_be_revoked and _needs_no_redis(request)


def is_outage(error: Exception) -> bool:
    is_unreachable = isinstance(error, (RedisConnectionError, RedisTimeout, OSError)) or is_temporary_refusal(error)
    return is_unreachable and not (isinstance(error, AuthenticationError) or is_redis_full(error))


def _needs_no_redis(request: Request) -> bool:
    """Celery subscribes to the result of each task that it sends next."""
    asked = request.request_dict.get('ignore_result') if OBEYS_MESSAGE else None
    if not (request.task.ignore_result if asked is None else asked) or request.eta or may_be_copy(request.message):
        return False
    context = request._context
    return not (own_headers_of(request.message) or context.chord or context.chain or context.callbacks)
