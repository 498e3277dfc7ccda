"""Controls consumption from a Redis broker: fetches as many messages as the worker may start, and
delivers them to Celery.

These methods wrap kombu's Redis transport. A message is in the in-flight record before the worker receives it
(`held_messages.py`), so a crash cannot lose it. Only the channel for tasks is affected, and not those of remote control
or of the application's own consumers.
"""

from __future__ import annotations

import contextlib
import random
import time
from typing import Any, Callable, Iterator

from celery import bootsteps
from celery.worker import state
from celery.worker.consumer import Consumer
from celery.worker.request import Request
from celery.worker.worker import WorkController
from kombu.transport import virtual
from kombu.transport.redis import Channel, MultiChannelPoller, QoS

from ..admission.screening import Screening
from ..connections.redis_errors import REDIS_ERRORS
from ..consuming.batch_load import batch_load
from ..consuming.in_flight_record import InFlightRecord
from ..consuming.instructions import Instructions
from ..consuming.intake import Intake, is_shutting_down
from ..consuming.running_tasks import slots_taken_by
from ..dead_letters.faults import envelope_in
from ..eta_schedule.schedule import Schedule
from ..pod import Pod
from ..suspects.isolation import Isolation
from .fetcher import Fetcher
from .held_messages import HeldMessages, Taken
from .lost_connection import LostConnection


class RedisIntake(Intake):
    def __init__(
        self,
        pod: Pod,
        in_flight: InFlightRecord,
        instructions: Instructions,
        isolation: Isolation,
        screening: Screening,
        schedule: Schedule,
    ) -> None:
        super().__init__(pod, instructions, isolation)
        self._held = HeldMessages(in_flight)
        self.lost_connection = LostConnection(in_flight, self._held, instructions)
        self.fetcher: Fetcher | None = None
        self._in_flight = in_flight
        self._screening = screening
        self._schedule = schedule
        # The latest channel for tasks. Also when it is closed, it knows the names of the lists.
        self._channel: Channel = None
        # The latest claim of `take_ahead`.
        self._claim_ahead: object = None
        # The message that Celery is getting, and its tag, until kombu counts it as delivered.
        self._delivering: tuple[object, str] | None = None

    def follow_connections(self, instance: WorkController, **_: object) -> None:
        """The step starts when the consumer of tasks is made and has no message yet, and stops with its connection."""
        intake = self

        class ArpeggioIntake(bootsteps.StartStopStep):
            requires = ('celery.worker.consumer.tasks:Tasks',)

            def start(self, consumer: Consumer) -> None:
                intake.start_taking(consumer)

            def stop(self, _consumer: Consumer) -> None:
                intake.stop_taking()

            terminate = stop

        instance.app.steps['consumer'].add(ArpeggioIntake)

    def start_taking(self, consumer: Consumer) -> None:
        self.stop_taking()
        self._channel = consumer.task_consumer.channel
        is_prefork = self._pod.pool_type == 'prefork'
        fetcher = Fetcher(consumer, self._in_flight, self._held, self._schedule, is_prefork)
        self.fetcher = self._channel.arpeggio_fetcher = fetcher

    def stop_taking(self) -> None:
        fetcher, self.fetcher = self.fetcher, None
        if fetcher:
            fetcher.abandon_request()
            fetcher.acks.send_alone()
            fetcher.watch.close()
            self._held.abandon([])  # The next connection may lead to another server.
        with contextlib.suppress(*REDIS_ERRORS):
            self.compare_record()
            if fetcher:
                fetcher.idle.stop_watching(self._in_flight)

    def fetch_if_due(self, brpop_start: Callable[..., None], channel: Channel, *args: Any, **kwargs: Any) -> None:
        """kombu calls this in each pass of its loop in which no reply is pending and the prefetch count allows more."""
        fetcher: Fetcher | None = getattr(channel, 'arpeggio_fetcher', None)
        if fetcher is None:
            brpop_start(channel, *args, **kwargs)
        elif fetcher is self.fetcher and time.monotonic() >= fetcher.due_at and not self.is_closed():
            if self._held.is_unsure():
                self._try_to_compare()
            if not (fetcher.fetch_successor(self.slots()) or fetcher.poll(self._instructions.queue_rules)):
                self._fetch(fetcher)

    def read_reply(self, brpop_read: Callable[..., Any], channel: Channel, **options: Any) -> Any:
        fetcher = getattr(channel, 'arpeggio_fetcher', None)
        if fetcher is None:
            return brpop_read(channel, **options)
        fetcher.read(lambda taken: self._deliver(fetcher, taken))
        if batch_load.sizes and self._held.is_unsure():  # Requeues what `_deliver` has not passed on.
            self._try_to_compare()
        return True

    def read_watcher(self, handle: Callable[..., Any], poller: MultiChannelPoller, fileno: int, event: int) -> Any:
        """For pools without an event loop."""
        fetcher = self.fetcher_of(poller)
        return (fetcher is not None and fetcher.watch.read(fileno)) or handle(poller, fileno, event)

    def count_as_delivered(self, append: Callable[..., None], qos: QoS, message: virtual.Message, tag: str) -> None:
        """Lets kombu record only the messages that the script has not taken."""
        if self._delivering is None or self._delivering[0] is not message._raw:
            # A recorded broadcast would be requeued if this worker died, for a worker that has already run it.
            is_broadcast = (message.delivery_info or {}).get('exchange') in qos.channel._fanout_to_queue
            record: Callable[..., None] = virtual.QoS.append if is_broadcast else append
            return record(qos, message, tag)
        message.delivery_tag, self._delivering = self._delivering[1], None
        virtual.QoS.append(qos, message, message.delivery_tag)
        return None

    def fetch_after_ack(self, ack: Callable[..., None], qos: QoS, tag: str) -> None:
        fetcher = self.fetcher
        if fetcher and fetcher.channel is qos.channel and self._may_wait(fetcher, tag):
            fetcher.acks.add(tag)
            virtual.QoS.ack(qos, tag)
        else:
            ack(qos, tag)
        if fetcher:
            fetcher.on_task_ended()

    def on_permit_released(self) -> None:
        fetcher = self.fetcher
        if fetcher:
            fetcher.on_task_ended()

    def fetcher_of(self, poller: MultiChannelPoller) -> Fetcher | None:
        fetcher = self.fetcher
        return fetcher if fetcher and fetcher.channel in poller._channels else None

    def is_closed(self) -> bool:
        return super().is_closed() or (bool(batch_load.sizes) and self._free_slots() <= 0)

    def is_filling(self) -> bool:
        return bool(self.fetcher and self.fetcher.claim_size > 1 and not self.is_closed())

    def expect_batches(self, request: Request) -> None:
        """kombu's count leaves out the calls of batches from now on. `_free_slots` limits those."""
        qos = self._channel.qos
        if 'can_consume' not in vars(qos):
            qos.can_consume_max_estimate = lambda: (
                qos.prefetch_count + len(qos._dirty) - len(qos._delivered) + batch_load.calls
            )
            qos.can_consume = lambda: qos.can_consume_max_estimate() > 0

    def take_ahead(self, running: Request) -> None:
        fetcher = self.fetcher
        if not fetcher or fetcher.channel._in_poll or fetcher.is_refused or self._held.is_unsure():
            return
        qos = fetcher.channel.qos
        # kombu reads a reply only below its count. Results that are being stored use that up too.
        qos.prefetch_count = max(qos.prefetch_count, 2 * self._pod.slots + 2)
        if qos.can_consume() and fetcher.channel.active_queues:
            self._fetch(fetcher, isAhead=True)
            self._claim_ahead = fetcher.request

    def abandon(self, request: Request) -> None:
        """Nothing to do: kombu moves the message from the in-flight record to its queue."""

    def give_back(self, requests: list[Request]) -> list[Request]:
        broadcasts = [each for each in requests if self.tag_of(each) not in self._in_flight.held]
        tags = [self.tag_of(each) for each in requests if each not in broadcasts]
        for tag in tags:
            virtual.QoS.ack(self._channel.qos, tag)
        self._held.abandon(tags)
        self._try_to_compare()
        return broadcasts

    def requeue_lost(self, request: Request, marks: dict[str, Any]) -> bool:
        self._in_flight.add_headers(self.tag_of(request), marks)
        has_left = not self.give_back([request])
        self.on_permit_released()
        return has_left

    def return_refused(self, request: Request, eta: str | None) -> None:
        if eta:
            with contextlib.suppress(*REDIS_ERRORS):
                self._in_flight.add_headers(self.tag_of(request), {'eta': eta})
        request.acknowledged = True
        self.give_back([request])
        self.on_permit_released()

    def expect_settlement(self, request: Request, returns: bool) -> None:
        tag = request.message.delivery_tag
        if not returns:
            self._in_flight.to_remove.add(tag)
            if not request.task.acks_late:
                self._in_flight.acknowledged_early.append(tag)
        elif request.message.channel.closed or is_shutting_down():  # Celery's loop may not run until all tasks end.
            self._held.abandon([tag])

    def may_still_receive(self) -> bool:
        return bool(self._held.request) or self._held.is_unsure()

    def tag_of(self, request: Request) -> str:
        tag: str = request.message.delivery_tag
        return tag

    def is_dispatched(self, request: Request) -> bool:
        return True

    def work_waits(self, consumer: Consumer) -> bool:
        lists = [self._in_flight.prefix + name for name in self._lists_without_rules(consumer)]
        if not lists or (self.fetcher and self.fetcher.is_refused) or not self._in_flight.client.exists(*lists):
            return False
        with self._in_flight.client.pipeline() as pipe:
            pipe.hlen(self._in_flight.messages_key)
            for name in lists:
                pipe.llen(name)
            held, *lengths = pipe.execute()
        return not held and any(lengths)

    def overdue_fetch(self) -> float | None:
        fetcher = self.fetcher
        if not fetcher or fetcher.channel._in_poll or time.monotonic() < fetcher.due_at or self.is_closed():
            return None
        return fetcher.sent_at if fetcher.channel.active_queues and fetcher.channel.qos.can_consume() else None

    def compare_record(self) -> None:
        self._held.compare_record(self._list_of)
        fetcher = self.fetcher
        if fetcher and not fetcher.channel.closed:
            self.lost_connection.return_left_behind(fetcher.channel)

    def _try_to_compare(self) -> None:
        with contextlib.suppress(*REDIS_ERRORS):
            self.compare_record()

    def _free_slots(self) -> float:
        return self.slots() * (self._pod.prefetch if self.prefetches() else 1) - slots_taken_by(state.reserved_requests)

    def _may_wait(self, fetcher: Fetcher, tag: str) -> bool:
        """Whether an acknowledgement may wait for the next request. A suspect that runs alone must not pass it."""
        in_flight = self._in_flight
        has_ended = tag in in_flight.to_remove and tag in in_flight.held and not in_flight.acknowledged_early
        # With solo, a task stops the loop and its timers.
        has_free_loop = fetcher.hub is not None and self._pod.pool_type != 'solo' and not is_shutting_down()
        # A request that has counted this task as running brings only tasks that could have run beside it anyway.
        is_counted = fetcher.request is None or fetcher.request.atWork > len(state.reserved_requests)
        return has_ended and has_free_loop and is_counted

    def _list_of(self, queue: str, text: bytes) -> str:
        try:
            priority = self._channel._get_message_priority(envelope_in(text), reverse=False)
        except Exception:  # The text is no message.
            priority = 0
        return str(self._channel._q_for_pri(queue, priority))

    def _lists_without_rules(self, consumer: Consumer) -> Iterator[str]:
        """The lists of the consumed queues, except queues with rules, whose messages may have good reason to wait."""
        tasks = consumer.task_consumer
        for queue in tasks.queues if tasks else []:
            if queue.name not in self._instructions.queue_rules:
                yield from (tasks.channel._q_for_pri(queue.name, step) for step in tasks.channel.priority_steps)

    def _fetch(self, fetcher: Fetcher, **fields: object) -> None:
        channel, pod, weight_of = fetcher.channel, self._pod, self._instructions.weight_of
        queues = channel._queue_cycle.consume(len(channel.active_queues))
        limit = channel.qos.can_consume_max_estimate() or 1
        is_for_batch = batch_load.latest_size > 1
        if is_for_batch:
            limit = batch_load.messages_for(self._free_slots())
        elif not self.prefetches():
            limit = min(limit, self.slots() - len(state.reserved_requests))
        if self._isolation.running or (pod.pool_type == 'solo' and not is_for_batch):
            limit = 1
        if self._instructions.queue_rules and any(weight_of(queue) != 1 for queue in queues):
            # The queue that comes first is served first. Those with a higher weight come first more often.
            queues, limit = sorted(queues, key=lambda queue: -(random.random() ** (1 / weight_of(queue)))), 1
        is_pure = is_for_batch and batch_load.is_pure
        fetcher.fetch(queues, max(1, limit), len(state.reserved_requests), is_pure, **fields)

    def _deliver(self, fetcher: Fetcher, taken: Taken) -> None:
        # While its claim waited, the worker may have lost its free slot, or have been told to leave the queue.
        if fetcher.has_waited and (self.is_closed() or taken.queue not in fetcher.channel.active_queues):
            self._held.abandon([taken.tag])
            self._try_to_compare()
            return
        # A claim for a batch may bring other tasks, which an idle worker should get.
        is_surplus = batch_load.sizes and batch_load.latest_size == 1 and self._free_slots() <= 0
        if is_surplus and fetcher.request is not self._claim_ahead:
            fetcher.claim_size = 1
            self._held.abandon([taken.tag])
            return
        self._delivering = (None, taken.tag)
        try:
            envelope = self._screening.envelope_of(taken.queue, taken.text, lambda: self._in_flight.forget(taken.tag))
            if envelope is None:
                return
            self._delivering = (envelope, taken.tag)
            fetcher.channel.connection._deliver(envelope, taken.queue)
        except BaseException:
            if self._delivering:
                self._held.abandon([taken.tag])
            raise
        if self._delivering:  # The application has declared the queue with `no_ack`.
            self._in_flight.forget(taken.tag)
