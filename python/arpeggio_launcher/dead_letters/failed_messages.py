"""Writes the message of a failed task to the dead letters, if its TaskQueue has `keepFailed` or the task is unknown.

Each failure is first offered to `failed-calls.lua`, which keeps it if the pod's release is failing or may be.
The dead letter is written before the message is acknowledged. `core/tasks/execution/failed-dead-letter.ts` has the same
rule.
"""

from __future__ import annotations

import contextlib
import functools
import time
from typing import Any, Callable, Iterator

from celery.worker.consumer import Consumer
from celery.worker.request import Request
from kombu.message import Message
from kombu.utils.json import dumps

from .. import shared_with_operator as shared
from ..connections.redis_errors import REDIS_ERRORS
from ..connections.refused_writes import refused_writes
from ..consuming.in_flight_record import InFlightRecord
from ..consuming.message_origin import origin_of
from ..ending import Ending
from ..eta_schedule.entries import text_on_rabbit
from ..pod import Pod
from ..pod_status import log
from ..step_ids import is_of_workflow
from .unknown_task import unknown_task_in
from .writer import encode_dead_letter, keep_dead_letter


class FailedMessages:
    def __init__(self, pod: Pod, in_flight: InFlightRecord) -> None:
        self._pod = pod
        self._in_flight = in_flight
        self._script = in_flight.client.register_script(shared.FAILED_CALLS_LUA)
        self._backoff_until = 0.0

    def keep(self, request: Request, ending: Ending) -> None:
        """A task that reached the requeue limit is kept for any queue, like one that has killed too many workers."""
        title, message, fields = f'{request.name}[{request.id}]', request.message, request.request_dict
        with _logging_errors(title):
            if ending.abandon_reason and shared.MAX_DEATHS_HEADER not in fields:
                self._write(message, encode_dead_letter('Poison', ending.abandon_reason, _text_of(message), request))
            elif not is_of_workflow(request.id, fields):
                letter = encode_dead_letter('Failed', str(ending.details['error']), _text_of(message), request)
                if not self._offer(message, fields, letter, False) and self._keeps_failed(request):
                    self._write(message, letter)

    def keep_unknown(
        self, on_unknown: Callable[..., Any], consumer: Consumer, body: Any, message: Message, error: Exception
    ) -> Any:
        task = unknown_task_in(message)
        if not is_of_workflow(task.id, task.fields):
            with _logging_errors(f'{task.name}[{task.id}]'):
                letter = encode_dead_letter('Failed', task.error[: shared.MAX_ERROR_CHARACTERS], _text_of(message))
                if not self._offer(message, task.fields, letter, True):
                    self._write(message, letter)
        return on_unknown(consumer, body, message, error)

    def _offer(self, message: Message, fields: dict[str, Any], letter: str, is_unknown: bool) -> bool:
        """False for an ordinary failure, and without Redis."""
        if time.monotonic() < self._backoff_until:
            return False
        pod = self._pod
        pool = f'{pod.namespace}:{pod.worker_pool}'
        # A verdict knows a call by its shadow name, if it has one.
        call = [pod.uid, origin_of(message), str(fields.get('shadow') or fields.get('task')), int(is_unknown), letter]
        try:
            return bool(self._script(args=[self._in_flight.prefix, pool, 'keep', *call]))
        except (*REDIS_ERRORS, UnicodeError):
            self._backoff_until = time.monotonic() + shared.HEALTH_REPORT_LIMITS['backoffMs'] / 1000
            return False

    def _keeps_failed(self, request: Request) -> bool:
        """A task that stores no failure does not wait for the answer: with RabbitMQ it needs no Redis otherwise."""
        client, key = self._in_flight.client, self._in_flight.prefix + shared.KEPT_FAILURES_KEY
        read = functools.partial(client.hexists, key, origin_of(request.message))
        return bool(refused_writes.repeat(read) if request.store_errors else read())

    def _write(self, message: Message, letter: str) -> None:
        refused_writes.repeat(lambda: keep_dead_letter(self._in_flight, origin_of(message), letter))


def _text_of(message: Message) -> str:
    return str(dumps(message._raw)) if hasattr(message, '_raw') else text_on_rabbit(message, origin_of(message))


@contextlib.contextmanager
def _logging_errors(title: str) -> Iterator[None]:
    """No error may keep Celery from ending the task."""
    try:
        yield
    except Exception as failure:
        log(f'{title} has failed, and its message could not be stored as a dead letter: {failure!r}')
