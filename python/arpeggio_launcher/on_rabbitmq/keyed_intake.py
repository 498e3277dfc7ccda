"""Extends the RabbitMQ intake with keyed queues: those with `perKey` concurrency limits or `unique` deduplication.

Their messages are first moved into per-key queues in Redis (`parking.py`), and are fetched from there
(`key_queue_fetcher.py`). A worker fetches as soon as a slot is free, so keyed queues would get every slot. To prevent
that, they alternate with the queues that RabbitMQ delivers.
"""

from __future__ import annotations

import contextlib
import math
import time
from typing import Any, Callable

from celery.worker import state
from celery.worker.consumer import Consumer
from celery.worker.consumer.tasks import Tasks
from celery.worker.request import Request
from kombu.message import Message

from ..admission.screening import Screening
from ..connections.redis_errors import REDIS_ERRORS
from ..consuming.batch_load import batch_load
from ..consuming.in_flight_record import InFlightRecord
from ..consuming.instructions import Instructions
from ..consuming.intake import HeldEta, is_shutting_down
from ..consuming.message_origin import origin_of
from ..consuming.running_tasks import slots_taken_by
from ..pod import Pod
from ..suspects.isolation import Isolation
from .intake import RabbitIntake
from .key_queue_fetcher import Capacity, KeyQueueFetcher
from .keyed_messages import KeyedMessage, KeyedMessages
from .parking import Parking, keyed_queues_of
from .subscriptions import Subscriptions

# How long a free slot is reserved for a delivery from RabbitMQ after the worker has resubscribed.
DELIVERY_SECONDS = 0.1


class KeyedIntake(RabbitIntake):
    def __init__(
        self,
        pod: Pod,
        in_flight: InFlightRecord,
        instructions: Instructions,
        isolation: Isolation,
        screening: Screening,
        start_of_results: str,
    ) -> None:
        super().__init__(pod, in_flight, instructions, isolation, start_of_results)
        done_seconds = self.held.done_seconds
        self._keyed = KeyedMessages(in_flight, self._in_flight, screening, done_seconds, self.on_permit_released)
        self._parking = Parking(self._in_flight, instructions, pod, in_flight.incarnation)
        # Created for a connection as soon as one of its queues is keyed.
        self._fetcher: KeyQueueFetcher | None = None
        self._is_rabbitmq_next = False
        self._awaits_rabbitmq_until = 0.0

    def start_listening(self, start: Callable[..., None], step: Tasks, consumer: Consumer) -> None:
        self._stop_taking()
        with contextlib.suppress(*REDIS_ERRORS):  # The first lease renewal comes only after Celery has subscribed.
            self._instructions.take_rules(self._in_flight.read_rules())
        super().start_listening(start, step, consumer)
        self._parking.begin(self._subscriptions)
        self._start_taking()

    def consume_unless_keyed(self, *args: Any, **kwargs: Any) -> Any:
        return self._subscriptions.consume(*args, **kwargs)

    def park_before_celery(self, create: Callable[..., Any], *args: Any, **kwargs: Any) -> Callable[[Message], Any]:
        return self._parking.divert(create(*args, **kwargs), self._move_to_parking)

    def settle_broken_connection(self, on_close: Callable[..., Any], consumer: Consumer) -> Any:
        self._stop_taking()
        self._parking.mark_acks_unconfirmed()
        closed = super().settle_broken_connection(on_close, consumer)
        self._keyed.abandon(lambda message: message.request is None)  # Such a message waits in Celery's timer.
        return closed

    def abandon(self, request: Request) -> None:
        if _is_keyed(request):
            self._keyed.abandon(lambda message: message is request.message)
        else:
            super().abandon(request)

    def give_back(self, requests: list[Request]) -> list[Request]:
        self._keyed.abandon(lambda message: message.request in requests)
        return super().give_back([each for each in requests if not _is_keyed(each)])

    def requeue_lost(self, request: Request, marks: dict[str, Any]) -> bool:
        if not _is_keyed(request):
            return super().requeue_lost(request, marks)
        self._keyed.in_flight.add_headers(self.tag_of(request), marks)
        return not self.give_back([request])

    def return_refused(self, request: Request, eta: str | None) -> None:
        if not _is_keyed(request):
            super().return_refused(request, eta)
            return
        if eta:
            with contextlib.suppress(*REDIS_ERRORS):
                self._keyed.in_flight.add_headers(self.tag_of(request), {'eta': eta})
        request.acknowledged = True
        self.abandon(request)
        self.on_permit_released()

    def hold_until_eta(self, request: Request, held: HeldEta) -> bool:
        if not _is_keyed(request):
            self.etas.add(request, held)
        return not _is_keyed(request)

    def expect_settlement(self, request: Request, returns: bool) -> None:
        fetcher = self._fetcher
        super().expect_settlement(request, returns)
        if _is_keyed(request):
            self._keyed.settle(request.message, returns)
        elif fetcher:
            fetcher.on_free_slot()

    def on_permit_released(self) -> None:
        fetcher = self._fetcher
        if fetcher:
            fetcher.fetch_soon()

    def may_still_receive(self) -> bool:
        return super().may_still_receive() or self._keyed.may_still_receive()

    def tag_of(self, request: Request) -> str:
        return str(request.message.delivery_tag) if _is_keyed(request) else super().tag_of(request)

    def compare_record(self) -> None:
        super().compare_record()
        self._keyed.compare()

    def end(self) -> None:
        # What a cold shutdown may have cut off is left to the operator, which knows when the task has stopped.
        if state.should_terminate is None:
            self._keyed.abandon(lambda message: not (message.request and message.request.time_start))
        super().end()

    def _take(self, request: Request, since: float | None = None) -> None:
        if not _is_keyed(request):
            super()._take(request, since)
        elif request.message.acknowledged:
            state.task_ready(request)  # It has been requeued, and will be delivered again.
        else:
            request.message.request = request
            self._begin(request)

    def _begin(self, request: Request) -> None:
        self._is_rabbitmq_next, self._awaits_rabbitmq_until = _is_keyed(request), 0
        super()._begin(request)

    def _holds(self, request: Request) -> bool:
        return not request.message.acknowledged if _is_keyed(request) else super()._holds(request)

    def _refill(self, subscriptions: Subscriptions) -> None:
        """While the keyed queues may have messages, `_capacity` decides whose turn it is."""
        if not self._fetcher or self._fetcher.is_idle() or not keyed_queues_of(self._consumer, self._instructions):
            super()._refill(subscriptions)

    def _retry_waiting(self) -> None:
        self._move_to_parking()
        super()._retry_waiting()
        self._start_taking()
        with contextlib.suppress(*REDIS_ERRORS):
            self._parking.maintain(keyed_queues_of(self._consumer, self._instructions))

    def _start_taking(self) -> None:
        if self._fetcher is None and keyed_queues_of(self._consumer, self._instructions):
            self._fetcher = KeyQueueFetcher(self._consumer, self._keyed, self._instructions, self._capacity)
            self._fetcher.on_fetched = self._refill_soon

    def _stop_taking(self) -> None:
        fetcher, self._fetcher = self._fetcher, None
        if fetcher:
            fetcher.close()

    def _move_to_parking(self) -> None:
        """Parks the requests that the worker received before it knew that their queue is keyed."""
        for waiting in (self._surplus, self._blocked) if self._instructions.queue_rules else ():
            for each in [each for each in waiting if self._instructions.has_key_rules(origin_of(each.request.message))]:
                if each not in waiting:  # Another greenlet has taken it meanwhile.
                    continue
                waiting.remove(each)
                state.task_ready(each.request)
                self._parking.add(each.request.message)

    def _capacity(self) -> Capacity:
        """Raises `REDIS_ERRORS`."""
        pod = self._pod
        is_blocked = self._isolation.blocks_intake() or self.rate_limits.skips_no_more()
        if self._instructions.is_cordoned() or is_blocked or is_shutting_down():
            return Capacity(0, 0)
        if self._is_rabbitmq_next and not self._is_full():
            self._yield_to_rabbitmq()
        in_work = self._in_work()
        slots = self.slots() - slots_taken_by(in_work) - self._entering - self.rate_limits.beyond_capacity(_is_keyed)
        slots = min(slots, pod.slots * pod.prefetch - len(in_work) + batch_load.excess())
        free = batch_load.messages_for(slots) if batch_load.is_pure else math.ceil(slots)
        if time.monotonic() < self._awaits_rabbitmq_until or not self.slots():
            free = 0
        elif not (pod.acks_late or self._is_rabbitmq_next or any(map(_is_keyed_and_unstarted, in_work))):
            free = max(free, 1)  # With early acknowledgements, RabbitMQ keeps the pool's own queue filled.
        return Capacity(min(free, 1) if self._isolation.running or pod.pool_type == 'solo' else free, len(in_work))

    def _yield_to_rabbitmq(self) -> None:
        """A worker with long tasks listens only while it has a free slot."""
        if self._surplus:
            self._take(*self._surplus.pop(0))
        elif self._subscriptions.is_stopped and self._subscriptions.listen():
            self._awaits_rabbitmq_until = time.monotonic() + DELIVERY_SECONDS


def _is_keyed(request: Request) -> bool:
    return isinstance(request.message, KeyedMessage)


def _is_keyed_and_unstarted(request: Request) -> bool:
    return _is_keyed(request) and not request.time_start
