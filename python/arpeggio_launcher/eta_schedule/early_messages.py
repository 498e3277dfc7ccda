"""Stores a message in the schedule at the moment when Celery would hand it to its timer.

By then Celery has checked the task's name, its expiry and its revocation, has read the eta in the right time zone,
and has sent `task-received`.
"""

from __future__ import annotations

import time
from typing import Any, Callable

from celery import Celery, Task
from celery.worker import state
from celery.worker.consumer import Consumer
from celery.worker.request import Request
from celery.worker.request import logger as request_logger

from ..pod_status import log
from ..servers import REDIS_ERRORS
from .schedule import Entry, Schedule

STORE_AGAIN_SECONDS = 2


class TimerOfStrategy:
    """Stands in for the consumer's timer while Celery makes the handler of a task, which keeps `call_at`."""

    def __init__(self, timer: Any, call_at: Callable[..., None]) -> None:
        self._timer = timer
        self.call_at = call_at

    def __getattr__(self, name: str) -> Any:
        return getattr(self._timer, name)


class EarlyMessages:
    def __init__(self, schedule: Schedule, entry_of: Callable[[Request], Entry | None]) -> None:
        """`entry_of` is called while the message is delivered. It returns None for a message that has to stay here."""
        self._schedule = schedule
        self._entry_of = entry_of

    def divert_from_timer(
        self, make_handler: Callable[..., Any], task: Task, app: Celery, consumer: Consumer, **kwargs: Any
    ) -> Any:
        timer = consumer.timer

        def call_at(eta: float, begin: Callable[..., None], args: tuple[Any, ...], **options: Any) -> None:
            request = args[0]
            if _seconds_until(request) <= 0:
                begin(*args)  # Through the timer, the worker would take another message before this one has its slot.
            else:
                self._store(
                    request, self._entry_of(request), consumer, lambda: timer.call_at(eta, begin, args, **options)
                )

        consumer.timer = TimerOfStrategy(timer, call_at)
        try:
            return make_handler(task, app, consumer, **kwargs)
        finally:
            consumer.timer = timer

    def _store(self, request: Request, entry: Entry | None, consumer: Consumer, keep: Callable[[], object]) -> None:
        """`keep` leaves the message to Celery's timer."""
        seconds = _seconds_until(request)
        try:
            verdict = self._schedule.store(entry, seconds) if entry and seconds > 0 else 'Off'
        except REDIS_ERRORS as error:
            log(f'{request.name}[{request.id}] could not be scheduled, the worker tries again: {error}')
            consumer.timer.call_after(min(seconds, STORE_AGAIN_SECONDS), self._store, (request, entry, consumer, keep))
            return
        if verdict == 'Off':
            keep()
            return
        consumer.qos.decrement_eventually()  # Celery has made room for one more message.
        if verdict == 'Revoked':
            state.revoked.add(request.id)
            request.revoked()
        else:
            # At once: on Redis the message keeps its tag, and may be back before a deferred acknowledgement.
            request.message.ack_log_error(request_logger, consumer.connection_errors)


def _seconds_until(request: Request) -> float:
    return float(request.eta.timestamp()) - time.time()
