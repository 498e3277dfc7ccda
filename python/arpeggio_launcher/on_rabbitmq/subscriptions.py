"""The queues to which the worker listens on one connection."""

from __future__ import annotations

import time

from kombu import Consumer
from kombu.message import Message

from .queue_limits import QueueLimits

# What was on its way when the worker stopped listening has arrived by then.
IN_FLIGHT_SECONDS = 1


class Subscriptions:
    def __init__(self, consumer: Consumer, limits: QueueLimits) -> None:
        self.consumer = consumer
        self._limits = limits
        self._stopped_at: float | None = None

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

    def leave(self, queue: str) -> None:
        tag = self.consumer._active_tags.pop(queue, None)
        if tag:
            self.consumer.channel.basic_cancel(tag, nowait=True)

    def stop(self) -> None:
        for queue in list(self.consumer._active_tags):
            self.leave(queue)
        self._stopped_at = time.monotonic()

    def listen(self) -> None:
        """Listens to all queues whose limits let a task begin now."""
        consumer = self.consumer
        for queue in list(consumer._queues.values()):
            if queue.name not in consumer._active_tags and self._limits.may_begin(queue.name):
                consumer._basic_consume(queue, no_ack=consumer.no_ack, nowait=True)
        self._stopped_at = None
