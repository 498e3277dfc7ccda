"""Holds messages with a future eta unacknowledged, as Celery does, so that RabbitMQ keeps them.

A message is republished to its queue before `consumer_timeout`, when the worker stops, and when it is due but cannot
begin here. A requeue would count against the `delivery-limit` of a quorum queue.
`io/brokers/rabbitmq/held-deliveries.ts` does the same in a TypeScript worker.
"""

from __future__ import annotations

import contextlib
import random
import time
from collections import deque
from typing import Callable

from celery.worker import state
from celery.worker.consumer import Consumer
from celery.worker.request import Request
from kombu.message import Message

from ..connections.redis_errors import REDIS_ERRORS
from ..consuming.intake import HeldEta
from ..eta_schedule.remote_control import TIMER_PRIORITY
from ..shared_with_operator import ETA_HOLD_SECONDS
from .republish import republish_batch

# How soon a message that is not due is offered again after RabbitMQ has refused it.
RETRY_SECONDS = 30
# How long a stopping worker republishes. RabbitMQ requeues the remaining messages.
STOP_SECONDS = 10
# Celery's loop waits for the confirms of one batch, and then does its other work for at least the pause.
BATCH_SIZE = 50
PAUSE_SECONDS = 0.1


class HeldEtas:
    def __init__(self, hold_seconds: Callable[[], float], can_begin: Callable[[Request], bool]) -> None:
        self._hold_seconds = hold_seconds
        self._can_begin = can_begin
        self._held: dict[Request, HeldEta] = {}
        # The held requests that wait for a batch.
        self._to_republish: deque[Request] = deque()
        self._known_revokes = 0

    def add(self, request: Request, held: HeldEta) -> None:
        """A message that RabbitMQ has requeued is republished at once, which resets its delivery count."""
        held.consumer.qos.resubscribe_only_for(request.message, held.consumer.timer)
        was_requeued = request.message.headers.get('x-delivery-count')
        # Without jitter, messages that arrived together would return to the queue together, and delay its other tasks.
        seconds = min(self._hold_seconds(), ETA_HOLD_SECONDS) * random.uniform(0.5, 1)
        self._hold(request, held, 0 if was_requeued else seconds)

    def forget(self) -> None:
        """Call it when the connection has ended, and RabbitMQ has requeued the messages."""
        self._held = {}
        self._to_republish.clear()

    def discard_revoked(self) -> None:
        if len(state.revoked) == self._known_revokes:
            return
        self._known_revokes = len(state.revoked)
        for request in [each for each in self._held if each.id in state.revoked]:
            held = self._held.pop(request, None)
            if held:
                held.consumer.qos.decrement_eventually()
                request.revoked()

    def republish_all(self) -> None:
        stop_at = time.monotonic() + STOP_SECONDS
        while self._held and time.monotonic() < stop_at:
            batch = dict(self._held.popitem() for _ in range(min(BATCH_SIZE, len(self._held))))
            if len(_replace_with_copies(batch)) == len(batch):
                return

    def _hold(self, request: Request, held: HeldEta, at_most_seconds: float) -> None:
        """`inspect scheduled` lists the requests that are the first argument of a timer's entry."""
        self._held[request] = held
        seconds = max(0, min(_seconds_until(request), at_most_seconds))
        request._eta_timer_entry = held.consumer.timer.call_after(
            seconds, self._end_hold, (request,), priority=TIMER_PRIORITY
        )

    def _end_hold(self, request: Request) -> None:
        held = self._held.get(request)
        if held is None:
            return
        seconds = _seconds_until(request)
        if seconds <= 0 and self._can_begin(request):
            del self._held[request]
            held.begin()
        elif 0 < seconds < 1:  # A timer may fire a moment early.
            self._hold(request, held, seconds)
        else:
            self._to_republish.append(request)
            if len(self._to_republish) == 1:
                held.consumer.timer.call_after(PAUSE_SECONDS, self._republish_next, (held.consumer,))

    def _republish_next(self, consumer: Consumer) -> None:
        began_at = time.monotonic()
        requests = [self._to_republish.popleft() for _ in range(min(BATCH_SIZE, len(self._to_republish)))]
        has_more = bool(self._to_republish)
        batch = {each: self._held.pop(each) for each in requests if each in self._held}
        refused = _replace_with_copies(batch) if batch else []
        if has_more:  # Receiving the copies takes about three times as long as sending them.
            pause = min(1, PAUSE_SECONDS + 3 * (time.monotonic() - began_at))
            consumer.timer.call_after(pause, self._republish_next, (consumer,))
        for request in refused:
            if _seconds_until(request) <= 0:
                batch[request].begin()
            else:
                self._hold(request, batch[request], RETRY_SECONDS)


def _replace_with_copies(batch: dict[Request, HeldEta]) -> list[Request]:
    """Returns the requests for which RabbitMQ has confirmed no new message."""
    consumer = next(iter(batch.values())).consumer
    _note(batch, is_republished=True)
    republish_batch([each.message for each in batch], consumer.app.producer_pool)
    refused = {each: held for each, held in batch.items() if not hasattr(each.message, 'is_republished')}
    for request in [each for each in batch if each not in refused]:
        if state.requests.get(request.id) is request:
            state.task_ready(request)
        consumer.qos.decrement_eventually()  # Celery has raised the prefetch count for this message.
        with contextlib.suppress(Exception):  # Celery's loop notices a broken connection by itself.
            Message.ack(request.message)  # The method of the base class, which is not replaced.
    _note(refused, is_republished=False)
    return list(refused)


def _note(batch: dict[Request, HeldEta], *, is_republished: bool) -> None:
    """The notes only guide the operator. The first failure ends them, so that a silent Redis costs one timeout."""
    with contextlib.suppress(*REDIS_ERRORS):
        for request, held in batch.items():
            seconds = _seconds_until(request)
            # The next worker discards a revoked message, and its note would keep a pod for nothing.
            if seconds > 0 and request.id not in state.revoked:
                held.note(seconds, is_republished)


def _seconds_until(request: Request) -> float:
    return float(request.eta.timestamp()) - time.time()
