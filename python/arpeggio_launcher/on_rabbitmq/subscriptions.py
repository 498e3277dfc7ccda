"""Starts and cancels the worker's RabbitMQ consumers, one for each queue, on one connection.

The intake cancels them while the worker is full or must take no more tasks, and for a queue that has reached a limit. A
queue with `perKey` or `unique` is consumed only to move its messages into per-key queues in Redis (`parking.py`).
"""

from __future__ import annotations

import time
from collections import deque
from typing import Any, Callable

from amqp import spec
from kombu import Consumer, Queue
from kombu.common import Broadcast
from kombu.message import Message

from .existing_queues import auto_deleted_queues
from .queue_limits import QueueLimits
from .unavailable_queues import unavailable_queues

# How long deliveries may still arrive after the worker has cancelled its subscriptions.
IN_FLIGHT_SECONDS = 1
# py-amqp keeps the callback of a subscription that is cancelled without a reply. Only late deliveries need it.
MAX_CANCELLED_TAGS = 5000


class Subscriptions:
    def __init__(self, consumer: Consumer, limits: QueueLimits) -> None:
        self.consumer = consumer
        self._limits = limits
        self._stopped_at: float | None = None
        self._to_park: Queue = None
        self._cancelled_tags: deque[str] = deque()
        # The prefetch count of the next subscription.
        self.prefetch_count = 0
        # Larger counts, for the queues whose calls run in batches.
        self.batch_counts: dict[str, int] = {}

    @property
    def is_stopped(self) -> bool:
        return self._stopped_at is not None

    def may_still_receive(self) -> bool:
        return self._stopped_at is None or time.monotonic() - self._stopped_at < IN_FLIGHT_SECONDS

    def queue_of(self, message: Message) -> str | None:
        """None for a message of an earlier connection, and while there is no connection."""
        tag = message.delivery_info.get('consumer_tag')
        tags = list(self.consumer._active_tags.items()) if self.consumer else []
        return next((queue for queue, each in tags if each == tag), None)

    def get_one(self, queue: str) -> None:
        """Delivers a message that waits in a subscribed queue, outside the subscription's prefetch count."""
        channel = self.consumer.channel
        deliver = channel.callbacks[self.consumer._active_tags[queue]]
        channel._callbacks[spec.Basic.GetOk] = lambda *fields: deliver(channel._on_get_ok(*fields))
        channel.send_method(spec.Basic.Get, 'Bsb', (0, queue, False))

    def is_broadcast(self, queue: str) -> bool:
        return self.consumer is not None and isinstance(self.consumer._queues.get(queue), Broadcast)

    def leave(self, queue: str) -> None:
        if self.is_broadcast(queue) or queue in auto_deleted_queues:
            return  # RabbitMQ would delete the queue with its only consumer.
        tag = self.consumer._active_tags.pop(queue, None)
        if tag:
            self.consumer.channel.basic_cancel(tag, nowait=True)
            self._cancelled_tags.append(tag)
        if len(self._cancelled_tags) > MAX_CANCELLED_TAGS:
            self.consumer.channel._remove_tag(self._cancelled_tags.popleft())

    def stop(self) -> None:
        """Cancels all subscriptions except those for broadcasts, and for parking, which takes no slot."""
        for queue in list(self.consumer._active_tags):
            if not self._limits.is_keyed_queue(queue):
                self.leave(queue)
        self._stopped_at = time.monotonic()

    def listen(self) -> bool:
        """Subscribes to all queues whose limits let a task begin now. Returns whether it added a subscription."""
        consumer, before = self.consumer, len(self.consumer._active_tags)
        self._stopped_at = None
        for queue in list(consumer._queues.values()):
            should_subscribe = queue.name not in consumer._active_tags and not self._limits.is_keyed_queue(queue.name)
            if should_subscribe and self._limits.may_begin(queue.name):
                consumer._basic_consume(queue, no_ack=consumer.no_ack, nowait=True)
        return len(consumer._active_tags) > before

    def listen_to_park(self, name: str, prefetch_count: int) -> None:
        """Subscribes without waiting for a reply: with greenlets, another one reads from the connection."""
        consumer = self.consumer
        if name in consumer._active_tags or name not in consumer._queues:
            return
        self._to_park = consumer._queues[name]
        try:
            consumer.channel.send_method(spec.Basic.Qos, 'lBb', (0, prefetch_count, False))
            consumer._basic_consume(self._to_park, no_ack=False, nowait=True)
            consumer.channel.send_method(spec.Basic.Qos, 'lBb', (0, self.prefetch_count, False))
        finally:
            self._to_park = None

    def consume(self, consume: Callable[..., Any], consumer: Consumer, queue: Queue, *args: Any, **kwargs: Any) -> Any:
        """Keeps Celery from subscribing to a keyed or unavailable queue, or to any while subscriptions are stopped.

        Consuming beside the operator would reorder parked messages.
        """
        is_for_tasks = consumer is self.consumer and queue is not self._to_park and not isinstance(queue, Broadcast)
        if is_for_tasks and (self.is_stopped or self._limits.is_keyed_queue(queue.name)):
            return None
        if queue.name in unavailable_queues:
            return None
        if not (is_for_tasks and queue.name in self.batch_counts):
            return consume(consumer, queue, *args, **kwargs)
        consumer.channel.send_method(spec.Basic.Qos, 'lBb', (0, self.batch_counts[queue.name], False))
        tag = consume(consumer, queue, *args, **kwargs)
        consumer.channel.send_method(spec.Basic.Qos, 'lBb', (0, self.prefetch_count, False))
        return tag

    def max_priority_of(self, name: str) -> int | None:
        queue = self.consumer._queues.get(name)
        limit = queue and (queue.max_priority or (queue.queue_arguments or {}).get('x-max-priority'))
        return limit if isinstance(limit, int) else None
