"""Records in each received message the queue that it came from, because its routing key may differ from that name."""

from __future__ import annotations

from typing import Any, Callable

from kombu import Queue
from kombu.message import Message

ORIGIN = 'arpeggio_queue'


def record_origin(
    consume: Callable[..., Any], queue: Queue, consumer_tag: str = '', callback: Any = None, *args: Any, **kwargs: Any
) -> Any:
    def deliver(message: Any) -> Any:
        set_origin(message, queue.name)
        return callback(message)

    return consume(queue, consumer_tag, callback and deliver, *args, **kwargs)


def set_origin(message: Message, queue: str) -> None:
    # A copy: on Redis the original is part of the message's text.
    message.delivery_info = {**(message.delivery_info or {}), ORIGIN: queue}


def origin_of(message: Message) -> str:
    queue: str = message.delivery_info[ORIGIN]
    return queue
