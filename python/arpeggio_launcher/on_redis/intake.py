"""Asks Redis for a message only while the worker may begin a task, and only from queues whose limits allow one.

Celery takes from all queues at once. So the worker leaves out those that are shut now, and puts back what came from
them all the same. A new rule is known with the next report.
"""

from __future__ import annotations

import json
import random
from typing import Any, Callable, Iterator
from weakref import WeakSet

from celery.worker.consumer import Consumer
from celery.worker.request import Request
from kombu.transport.redis import Channel, Transport

from ..books_of_held_messages import Books
from ..intake import Intake, routing_key_of
from ..orders import Orders
from ..pod import Pod
from ..queue_limits import QueueLimits
from ..servers import REDIS_ERRORS
from ..shared_with_operator import PRIORITY_SEPARATOR, PRIORITY_STEPS
from ..suspects.isolation import Isolation
from .lost_connection import LeftBehind, LostConnection

# Moves a message from the books to the front of its queue.
PUT_BACK = """
local books, index, list, tag, message = KEYS[1], KEYS[2], KEYS[3], ARGV[1], ARGV[2]
if redis.call('HDEL', books, tag) == 0 then return end
redis.call('ZREM', index, tag)
redis.call('RPUSH', list, message)
"""


class FixedOrder:
    """Stands in for kombu's cycle of queues during one request."""

    def __init__(self, queues: list[str]) -> None:
        self._queues = queues

    def consume(self, _count: int) -> list[str]:
        return self._queues


class RedisIntake(Intake):
    def __init__(self, pod: Pod, books: Books, orders: Orders, isolation: Isolation, options: dict[str, Any]) -> None:
        """`options` are the transport options that the launcher gives to kombu."""
        super().__init__(pod, orders, isolation)
        self.lost_connection = LostConnection(books)
        self._books = books
        self._options = options
        self._limits = QueueLimits(books, orders)
        self._put_back = books.client.register_script(PUT_BACK)
        self._channels: WeakSet[Channel] = WeakSet()

    def ask_unless_closed(self, ask: Callable[..., None], channel: Channel, *args: Any, **kwargs: Any) -> None:
        self._channels.add(channel)
        # Only the channel for tasks has a prefetch count. Remote control goes on.
        if not (channel.qos.prefetch_count and self.is_closed()):
            ask(channel, *args, **kwargs)

    def ask_open_queues(self, ask: Callable[..., None], channel: Channel, *args: Any, **kwargs: Any) -> None:
        if not self._orders.queue_rules:
            return ask(channel, *args, **kwargs)
        cycle = channel._queue_cycle
        channel._queue_cycle = FixedOrder(self._open_queues(channel))
        try:
            return ask(channel, *args, **kwargs)
        finally:
            channel._queue_cycle = cycle

    def deliver_or_put_back(
        self, deliver: Callable[..., None], transport: Transport, message: dict[str, Any], queue: str
    ) -> None:
        if not self._limits.has_rules(queue) or self._takes_place(transport, message, queue):
            deliver(transport, message, queue)

    def asks_for_nothing(self, channel: Channel) -> bool:
        """Whether this channel for tasks has to look again by itself, because no answer of Redis will wake it."""
        if not (channel.active_queues and channel.qos.prefetch_count):
            return False
        is_shut = bool(self._orders.queue_rules) and all(map(self._limits.is_shut, channel.active_queues))
        return self.is_closed() or is_shut or not channel.qos.can_consume()

    def give_up(self, request: Request) -> None:
        """kombu moves the message from the books to its queue."""

    def may_still_receive(self) -> bool:
        return any(channel._in_poll for channel in list(self._channels))

    def tag_of(self, request: Request) -> str:
        tag: str = request.message.delivery_tag
        return tag

    def queue_of(self, request: Request) -> str:
        return routing_key_of(request, self._pod)

    def is_handed_over(self, request: Request) -> bool:
        return True

    def work_waits(self, consumer: Consumer) -> bool:
        with self._books.client.pipeline() as pipe:
            pipe.hlen(self._books.messages_key)
            # Somebody may have told the worker to leave a queue alone. What waits in a queue with rules may have to.
            for queue in consumer.task_consumer.queues:
                for name in [] if self._limits.has_rules(queue.name) else self._lists_of(queue.name):
                    pipe.llen(self._books.prefix + name)
            held, *lengths = pipe.execute()
        return not held and any(lengths)

    def return_left_behind(self) -> None:
        channel = next((each for each in list(self._channels) if not each.closed), None)
        if channel:
            self.lost_connection.return_left_behind(channel)

    def _lists_of(self, queue: str) -> Iterator[str]:
        separator = self._options.get('sep', PRIORITY_SEPARATOR)
        for step in self._options.get('priority_steps', PRIORITY_STEPS):
            yield f'{queue}{separator}{step}' if step else queue

    def _open_queues(self, channel: Channel) -> list[str]:
        """The queue that comes first is served first. Those with a higher weight come first more often."""
        queues, weight_of = channel._queue_cycle.consume(len(channel.active_queues)), self._orders.weight_of
        if any(weight_of(queue) != 1 for queue in queues):
            queues = sorted(queues, key=lambda queue: -(random.random() ** (1 / weight_of(queue))))
        try:
            return [queue for queue in queues if self._limits.may_begin(queue)]
        except REDIS_ERRORS:
            return []

    def _takes_place(self, transport: Transport, message: dict[str, Any], queue: str) -> bool:
        """Puts the message back if another worker has taken the last place since this one asked."""
        books, tag, info = self._books, message['properties']['delivery_tag'], message['properties']['delivery_info']
        left: LeftBehind | None = LeftBehind(message, info)
        try:
            entry = json.dumps([message, info['exchange'], info['routing_key']])
            if self._limits.may_begin(queue, tag, entry, is_nowhere_else=True):
                return True
            left = None
            channel = next(iter(transport.channels))
            name = channel._q_for_pri(queue, channel._get_message_priority(message, reverse=False))
            keys = [books.messages_key, books.index_key, books.prefix + name]
            self._put_back(keys=keys, args=[tag, json.dumps(message)])
        except REDIS_ERRORS:
            self.lost_connection.left_behind[tag] = left
        return False
