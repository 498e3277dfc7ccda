"""Intercepts the messages that beat publishes for a due entry, so that they can be stored atomically with its cursor.

`guarded_scheduler.py` turns the capture on for each entry. The hook is in kombu's producer, because applications
override `apply_async` and `send_task`, and some send several tasks for one entry.
"""

from __future__ import annotations

import contextlib
import threading
from typing import Any, Callable, Iterator, NamedTuple, Sequence

from kombu import Producer, Queue
from kombu.utils.encoding import ensure_bytes

from ..connections.addresses import address_of, addresses_of


class Captured(NamedTuple):
    """The first arguments of `Producer._publish`."""

    body: Any
    priority: int | None
    content_type: str
    content_encoding: str
    headers: dict[str, Any]
    properties: dict[str, Any]
    routing_key: str
    mandatory: bool
    immediate: bool
    exchange: str
    declare: Sequence[Any] | None = None

    def queue_name(self) -> str | None:
        """None if only the bindings of an exchange decide."""
        if not self.exchange:
            return self.routing_key
        return next((each.name for each in self.declare or () if isinstance(each, Queue)), None)

    def publish_on(self, channel: Any, **options: Any) -> None:
        headers, properties = dict(self.headers), dict(self.properties)
        content = (self.content_type, self.content_encoding)
        message = channel.prepare_message(ensure_bytes(self.body), self.priority, *content, headers, properties)
        channel.basic_publish(message, exchange=self.exchange, routing_key=self.routing_key, **options)


class Capture:
    def __init__(self, broker_url: str) -> None:
        self._own_addresses = addresses_of(broker_url)
        self._of_thread = threading.local()

    @contextlib.contextmanager
    def messages(self) -> Iterator[list[Captured]]:
        self._of_thread.messages = []
        try:
            yield self._of_thread.messages
        finally:
            del self._of_thread.messages

    def take(self, publish: Callable[..., Any], producer: Producer, *args: Any, **kwargs: Any) -> Any:
        if not hasattr(self._of_thread, 'messages') or address_of(producer.connection) not in self._own_addresses:
            return publish(producer, *args, **kwargs)
        self._of_thread.messages.append(Captured(*args[: len(Captured._fields)]))
        return None

    def skip_subscription(self, subscribe: Callable[..., Any], *args: Any) -> Any:
        """Beat reads no results. Subscribing would lose the run while the results Redis is unreachable."""
        return None if hasattr(self._of_thread, 'messages') else subscribe(*args)
