"""Reports the calls of a queue with `throttle` to `report-call.lua`, which decides whether an API has refused one.

The process that runs the task reports, before Celery stores a failure or sends a retry. A refused call ends with
`Refused`, and `endings/conclusion.py` returns its message. `worker-image/runtime/throttled-calls.ts` does the same.
"""

from __future__ import annotations

import contextlib
import json
import time
from typing import TYPE_CHECKING, Any, Callable, Sequence

from celery import Task
from celery.app.task import Context
from celery.exceptions import Reject, TaskPredicate
from celery.worker.request import Request

from ..connections.redis_errors import REDIS_ERRORS
from ..connections.refused_writes import refused_writes
from ..http_errors import retry_after_ms, status_of
from ..replacing import Wrapper
from ..shared_with_operator import ON_LOST_HEADER, REPORT_CALL_LUA
from .message_origin import origin_of

if TYPE_CHECKING:  # `arpeggio run` imports this module without `redis`.
    from .in_flight_record import InFlightRecord
    from .instructions import Instructions

# Only the main process knows the rules of queues. It passes this entry in the `properties` of a request, which Celery
# copies into no other message. The entry is there until the call has been reported.
UNREPORTED = 'throttle'
# While Redis is unreachable, the report of an error is repeated this often, once a second.
MAX_ATTEMPTS = 60


class Refused(Reject):
    """An API has refused the call, which returns to its queue and may run again after `delay_ms`."""

    delay_ms = 0


class Throttle:
    def __init__(self, in_flight: InFlightRecord, instructions: Instructions) -> None:
        self._in_flight = in_flight
        self._instructions = instructions
        self._script = in_flight.client.register_script(REPORT_CALL_LUA)

    def mark(self, request: Request) -> None:
        """Runs in the main process. A claim from Redis may bring a message before a lease renewal brings the rules."""
        claimed = self._in_flight.throttled_queues
        queue = origin_of(request.message) if claimed or self._instructions.queue_rules else ''
        if queue in claimed or self._instructions.has_throttle(queue):
            fields = request.request_dict
            may_return = request.task.acks_late and not request.acknowledged and ON_LOST_HEADER not in fields
            call = {'queue': queue, 'call': f'{request.id}.{fields.get("retries") or 0}', 'mayReturn': may_return}
            fields['properties'] = {**(fields.get('properties') or {}), UNREPORTED: call}

    def call_and_report(self, call: Wrapper, task: Task, request: Context, args: Any, kwargs: Any) -> Any:
        marked = _mark_in(request)
        # A task that calls its own function does so with the same request.
        if marked is None or 'began' in marked:
            return call(task, request, args, kwargs)
        marked['began'] = time.monotonic()
        try:
            value = call(task, request, args, kwargs)
        except Exception as error:
            self._raise_if_refused(task, request, error)
            raise
        self.report_success(task, [request], marked['began'])
        return value

    def retry_unless_refused(self, retry: Callable[..., Any], task: Task, *args: Any, **options: Any) -> Any:
        """Also sees the errors of `autoretry_for`. A retry with other arguments or another queue is a new call."""
        error = options.get('exc')
        if isinstance(error, Refused):  # That of the call's batch.
            raise error
        is_same_call = not args and all(options.get(name) is None for name in ('args', 'kwargs', 'queue'))
        if isinstance(error, Exception) and is_same_call and options.get('throw', True):
            self._raise_if_refused(task, task.request, error)
        return retry(task, *args, **options)

    def report_success(self, task: Task, requests: Sequence[Context], began: float) -> None:
        """For one call, or the calls of a batch. A success that goes unreported only delays the next starts."""
        marked = [each.properties.pop(UNREPORTED) for each in requests if _mark_in(each)]
        if marked:
            with contextlib.suppress(*REDIS_ERRORS):
                self._send(task, marked, began)

    def refusal_of(self, task: Task, requests: Sequence[Context], began: float, error: object) -> Refused | None:
        """Reports the error of one call, or of a batch. None unless the calls return to their queue."""
        marked = list(filter(None, map(_mark_in, requests)))
        if not marked or not isinstance(error, Exception) or isinstance(error, TaskPredicate):
            return None
        for _ in range(MAX_ATTEMPTS):
            try:
                delay_ms = self._send(task, marked, began, error=_describe(error))
            except REDIS_ERRORS:
                refused_writes.sleep(1)
                continue
            refused = Refused(f'throttled by {type(error).__name__}', True)
            refused.delay_ms = delay_ms
            return refused if delay_ms >= 0 else None
        return None

    def _raise_if_refused(self, task: Task, request: Context, error: Exception) -> None:
        marked = _mark_in(request)
        if marked and 'began' in marked:
            refused = self.refusal_of(task, [request], marked['began'], error)
            del request.properties[UNREPORTED]
            if refused:
                raise refused from None

    def _send(self, task: Task, marked: list[dict[str, Any]], began: float, **outcome: object) -> int:
        report = {
            'queue': marked[0]['queue'],
            'task': task.name,
            'calls': [each['call'] for each in marked],
            'elapsedMs': round((time.monotonic() - began) * 1000),
            'mayReturn': all(each['mayReturn'] for each in marked),
        }
        return int(self._script(args=[self._in_flight.prefix, json.dumps({**report, **outcome})]))


def _mark_in(request: Context) -> dict[str, Any] | None:
    mark = (request.get('properties') or {}).get(UNREPORTED)
    return mark if isinstance(mark, dict) else None


def _describe(error: Exception) -> dict[str, Any]:
    classes = [each.__name__ for each in type(error).__mro__]
    facts = {'classes': classes, 'status': status_of(error), 'retryAfterMs': retry_after_ms(error)}
    return {name: value for name, value in facts.items() if value is not None}
