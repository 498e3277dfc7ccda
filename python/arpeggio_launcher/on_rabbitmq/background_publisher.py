"""Publishes messages from a thread, on a connection of its own, so that their sender never waits for RabbitMQ.

`control_messages.py` uses it. While RabbitMQ accepts nothing, the messages wait in memory, and the oldest are dropped.
"""

from __future__ import annotations

import contextlib
import threading
import time
from collections import deque
from typing import Any, NamedTuple

from amqp.exceptions import ChannelError
from kombu import Connection, Producer, serialization

from ..pod_status import log
from ..sending.alarms import report_alarm
from .deadlines import is_blocked

MAX_WAITING_BYTES = 8 << 20
MAX_BATCH_SIZE = 100
# A batch that fails this often on an open connection has a message that AMQP cannot carry.
MAX_BATCH_ATTEMPTS = 5
HEARTBEAT_SECONDS = 20
RETRY_SECONDS = 1
POLL_SECONDS = 0.05


class Publication(NamedTuple):
    exchange: str
    body: bytes | str
    # The other arguments of `Producer.publish`.
    options: dict[str, Any]


class BackgroundPublisher:
    """Takes the place of a kombu `Producer`. Any thread may call it."""

    def __init__(self, like: Connection) -> None:
        options = {**like.transport_options, 'confirm_publish': False}
        # `clone` fails for a connection of a pool.
        self._connection = Connection(**{**like.info(), 'heartbeat': HEARTBEAT_SECONDS, 'transport_options': options})
        self._changed = threading.Condition()
        self._waiting: deque[Publication] = deque()
        self._waiting_bytes = 0
        self._batch: list[Publication] = []
        self._batch_attempts = 0
        self._has_overflowed = False
        self._is_failing = False
        self._is_closing = False
        self._refused_exchanges: set[str] = set()
        self._thread = threading.Thread(target=self._publish_until_closed, daemon=True)
        self._thread.start()

    def publish(self, body: object, serializer: str | None = None, **options: Any) -> None:
        content_type, content_encoding, data = serialization.dumps(body, serializer)
        options.update(content_type=content_type, content_encoding=content_encoding, retry=False)
        if is_blocked(self._connection._connection):  # Each heartbeat renews the report.
            report_alarm(is_on=True)
        with self._changed:
            if self._waiting_bytes > MAX_WAITING_BYTES and not self._has_overflowed:
                self._has_overflowed = True
                log('RabbitMQ does not accept events and replies to commands fast enough, so the oldest are dropped')
            while self._waiting_bytes > MAX_WAITING_BYTES:
                self._take_oldest()
            self._waiting.append(Publication(getattr(options['exchange'], 'name', options['exchange']), data, options))
            self._waiting_bytes += len(data)
            self._changed.notify_all()

    def flush(self, seconds: float) -> None:
        """Waits until RabbitMQ has all messages, but not while it is unreachable or blocks publishers."""
        deadline = time.monotonic() + seconds
        with self._changed:
            while (self._waiting or self._batch) and not self._is_stuck() and time.monotonic() < deadline:
                self._changed.wait(POLL_SECONDS)

    def close(self, seconds: float) -> None:
        with self._changed:
            self._is_closing = True
            self._changed.notify_all()
        # From Python 3.13 on, eventlet's `Thread.join` raises if its timeout passes.
        deadline = time.monotonic() + (0 if self._is_stuck() else seconds)
        while self._thread.is_alive() and time.monotonic() < deadline:
            time.sleep(POLL_SECONDS / 10)

    def _is_stuck(self) -> bool:
        return self._is_failing or is_blocked(self._connection._connection)

    def _take_oldest(self) -> Publication:
        self._waiting_bytes -= len(self._waiting[0].body)
        return self._waiting.popleft()

    def _publish_until_closed(self) -> None:
        has_logged = False
        while self._fill_batch():
            try:
                self._publish_batch()
            except Exception as error:
                if self._is_failing and not has_logged:  # Not for a connection that had only gone stale.
                    has_logged = True
                    log(f'events and replies to commands wait until RabbitMQ accepts their connection: {error!r}')
                with contextlib.suppress(Exception):
                    self._connection.collect()
                time.sleep(RETRY_SECONDS if self._is_failing else 0)
                self._is_failing = True
            else:
                has_logged = False
                with self._changed:
                    self._batch, self._batch_attempts, self._is_failing = [], 0, False
                    self._has_overflowed &= bool(self._waiting)
                    self._changed.notify_all()
        with contextlib.suppress(Exception):
            self._connection.release()

    def _fill_batch(self) -> bool:
        """Returns False at the end. A batch has one exchange, because a refusal loses all of it."""
        with self._changed:
            batch, waiting = self._batch, self._waiting
            # An empty batch serves as the heartbeat.
            self._changed.wait_for(lambda: batch or waiting or self._is_closing, HEARTBEAT_SECONDS / 2)
            while waiting and len(batch) < MAX_BATCH_SIZE and (not batch or batch[0].exchange == waiting[0].exchange):
                batch.append(self._take_oldest())
            return bool(batch) or not self._is_closing

    def _publish_batch(self) -> None:
        self._connection.ensure_connection(max_retries=0)
        channel = self._connection.default_channel
        producer = Producer(channel, auto_declare=False)
        self._batch_attempts += 1
        try:
            for each in self._batch:
                producer.publish(each.body, **each.options)
            channel.basic_qos(0, 0, False)  # Its reply shows that RabbitMQ has read the batch.
        except ChannelError as error:
            for exchange in {each.exchange for each in self._batch} - self._refused_exchanges:
                self._refused_exchanges.add(exchange)
                log(f'RabbitMQ refuses messages for the exchange {exchange}, so they are dropped: {error}')
        except Exception as error:
            if self._batch and self._batch_attempts >= MAX_BATCH_ATTEMPTS:
                log(f'{len(self._batch)} events or replies to commands cannot be sent, so they are dropped: {error!r}')
                self._batch, self._batch_attempts = [], 0
            raise
