"""Retries publishing through a broker outage, for all tasks that a worker sends: next steps, callbacks and retries.

Celery gives up after a few attempts, and then fails the task that has just succeeded. Here the sender retries
indefinitely. With RabbitMQ it soon stores the message in Redis instead, and the operator sends it
(`io/brokers/rabbitmq/republish.ts`). So the task can end, and neither its time limit nor the end of its pod loses the
message. During an alarm it does so at once (`sending/alarms.py`).

While Redis refuses a message, the sender waits as in `connections/refused_writes.py`.
"""

from __future__ import annotations

import math
import time
from functools import partial
from typing import Any, Callable

from amqp.exceptions import MessageNacked, NotFound
from celery import current_task
from celery.app.amqp import AMQP
from kombu import Producer
from kombu.exceptions import OperationalError
from redis.exceptions import DataError, NoPermissionError

from ..connections.addresses import address_of, addresses_of
from ..connections.rabbit_errors import is_queue_unavailable
from ..connections.redis_errors import is_refusal, is_temporary_refusal
from ..connections.refused_writes import refused_writes
from ..consuming.in_flight_record import InFlightRecord
from ..context_state import read_state
from ..pod_status import log
from .alarms import is_alarm_reported, publish_or_defer
from .deferred_messages import defer_to_operator, disconnect

# The operator polls for deferred messages twice a minute, so retrying here is quicker after a short outage.
DEFER_AFTER_SECONDS = 10
# How long after a deferral further messages for that queue are deferred without an attempt. A group has many.
FOLLOW_SECONDS = 5
PAUSE_STEP_SECONDS = 0.2
MAX_PAUSE_SECONDS = 2
# If one queue of an exchange is full, the others get a copy with each attempt.
MAX_REFUSALS = 30


class RetryingPublisher:
    def __init__(self, in_flight: InFlightRecord, broker_url: str, defer_after_seconds: float | None) -> None:
        self._in_flight = in_flight
        self._own_addresses = addresses_of(broker_url)
        self._is_rabbitmq = is_rabbitmq = broker_url.lower().startswith('amqp')
        self._defer_after_seconds = (defer_after_seconds or DEFER_AFTER_SECONDS) if is_rabbitmq else math.inf
        self._attempt = partial(publish_or_defer, in_flight, _publish_once) if is_rabbitmq else _publish_once
        # By queue, when a message was last deferred after a failed attempt. A success removes the entry.
        self._deferred_at: dict[str, float] = {}

    def make_sender(self, create_sender: Callable[..., Any], amqp: AMQP) -> Callable[..., Any]:
        send = create_sender(amqp)
        retries_by_default = amqp.app.conf.task_publish_retry

        def send_with_retries(producer: Producer, *args: Any, **options: Any) -> Any:
            # An app or a call that disables retries, or has its own retry policy, keeps that behaviour.
            retries = retries_by_default if options.get('retry') is None else options['retry']
            is_own = not retries or options.get('retry_policy')
            # Another broker may be gone for good, and the operator would send its messages to that of the pool.
            is_elsewhere = address_of(producer.connection) not in self._own_addresses
            if is_elsewhere or (is_own and not self._is_rabbitmq):
                return send(producer, *args, **options)
            if self._is_rabbitmq and 'expiration' in options and _is_expiring_member(args[1][0]):
                del options['expiration']  # RabbitMQ would delete this member, and its chord would hang.
            # An alarm is no failure that Celery would report to the caller, so it defers such a message too.
            publish = partial(publish_or_defer, self._in_flight, _publish_as_given) if is_own else self.publish
            return send(_RetryingProducer(producer, publish), *args, **options)

        return send_with_retries

    def publish(self, producer: Producer, body: object, options: dict[str, Any]) -> Any:
        queue, began = options.get('routing_key') or '', time.monotonic()
        defer = partial(defer_to_operator, self._in_flight, body, options)
        if began - self._deferred_at.get(queue, -math.inf) < FOLLOW_SECONDS and defer():
            return None
        pause, refusals = 0.0, 0
        while True:
            try:
                sent = refused_writes.repeat(
                    lambda: self._attempt(producer, body, options), lambda error: _is_awaited(error, options)
                )
            except Exception as error:
                refusals += isinstance(error, MessageNacked) and bool(options.get('exchange'))
                if not is_transient(error, producer) or refusals > MAX_REFUSALS:
                    raise
                disconnect(producer)
                # The first attempt may have timed out on a silent connection, while a new one works.
                is_late = pause > 0 and time.monotonic() - began >= self._defer_after_seconds
                if (is_late or queue in self._deferred_at) and defer():
                    self._deferred_at[queue] = time.monotonic()
                    log(f'a task for {queue} is stored in Redis until RabbitMQ accepts it: {error!r}')
                    return None
                if pause == PAUSE_STEP_SECONDS:  # Once, and not for a pooled connection that had only gone stale.
                    log(f'a task for {queue} could not be sent; retrying until the broker accepts it: {error!r}')
            else:
                self._deferred_at.pop(queue, None)
                return sent
            time.sleep(pause)
            pause = min(pause + PAUSE_STEP_SECONDS, MAX_PAUSE_SECONDS)


class _RetryingProducer:
    """Replaces the producer while Celery sends one task. A second message is the event `task-sent`."""

    def __init__(self, producer: Producer, publish: Callable[[Producer, object, dict[str, Any]], Any]) -> None:
        self._producer = producer
        self._publish = publish
        self._has_sent = False

    def __getattr__(self, name: str) -> Any:
        return getattr(self._producer, name)

    def publish(self, body: object, **options: Any) -> Any:
        if self._has_sent:
            # Celery keeps an event that it cannot send. During an alarm, its confirm would keep the task from ending.
            return None if is_alarm_reported() else _publish_once(self._producer, body, options)
        self._has_sent = True
        return self._publish(self._producer, body, options)


def _publish_as_given(producer: Producer, body: object, options: dict[str, Any]) -> Any:
    return producer.publish(body, **options)


def _publish_once(producer: Producer, body: object, options: dict[str, Any]) -> Any:
    producer.connection.ensure_connection(max_retries=0)
    return producer.publish(body, **{**options, 'retry': False, 'retry_policy': {}})


def _is_awaited(error: BaseException, options: dict[str, Any]) -> bool:
    """A task's own call gets a lasting refusal, as in Celery. Its retry and what follows its end must not be lost."""
    request = current_task.request if current_task else None
    # With an exchange, each attempt could give the other queues a copy.
    if request is None or options.get('exchange'):
        return is_temporary_refusal(error)
    is_outcome = read_state(request).has_returned or request.id == options.get('correlation_id')
    return is_refusal(error) if is_outcome else is_temporary_refusal(error)


def is_transient(error: Exception, producer: Producer) -> bool:
    """Whether a retry may succeed: the broker is unreachable or full, or the queue is unavailable."""
    if isinstance(error, (DataError, NoPermissionError)) or 'WRONGTYPE' in str(error):
        return False
    if isinstance(error, NotFound):
        return is_queue_unavailable(error)
    connection = producer.connection
    passing = (
        OperationalError,
        MessageNacked,
        *connection.connection_errors,
        *connection.recoverable_connection_errors,
    )
    return isinstance(error, passing)


def _is_expiring_member(headers: dict[str, Any]) -> bool:
    """Without the header `expires`, no worker would enforce a time to live that the app has set itself."""
    return bool(headers.get('group') and headers.get('expires'))
