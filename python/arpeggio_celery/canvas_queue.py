"""Sends a canvas to the operator as one `arpeggio.run` message, on the queue that `install` names.

`Sender` first checks here that a TaskQueue consumes that queue. This package never creates the queue.
"""

from __future__ import annotations

import contextlib
import math
import time
from typing import Any, Mapping, NamedTuple
from uuid import uuid4

from amqp.exceptions import AccessRefused, NotFound
from celery import Celery
from kombu import Connection, serialization
from kombu.exceptions import OperationalError

from .cached_client import cache_client
from .direct_rule import has_canvas_rules, is_leaving, takes_canvases
from .redis_deadlines import add_deadlines
from .shared_with_operator import EXTENDED_RESULT_HEADER, QUEUE_RULES_KEY
from .steps import Options
from .unread import UnreadWatch
from .unsupported import UnsupportedCanvas

RUN_TASK = 'arpeggio.run'
# See `core/runs/from-celery/reused-id.ts`.
SEND_ID_HEADER = 'arpeggio_send_id'
# See `core/celery/results/result-expiry.ts`.
# This is a header because an older operator would reject an unknown run setting.
EXPIRES_HEADER = 'arpeggio_result_expires'
# `kubectl arpeggio leave` relies on this (`CLIENT_CACHE_MS` in `core/runs/from-celery/leaving.ts`).
CHECK_INTERVAL_SECONDS = 5
# During a memory or disk alarm, RabbitMQ does not answer a connection that has published.
ROUTING_CHECK_TIMEOUT_SECONDS = 1
# `sentCanvasBytes` in `core/base/limits.ts`. The operator cannot read a larger message, so it could not fail its ids.
MAX_MIB = 47


class RunMessage(NamedTuple):
    """The `arpeggio.run` message of a canvas."""

    id: str
    body: str
    # The options of `Producer.publish`.
    options: Options

    @property
    def run_name(self) -> str:
        return f'canvas-{self.id}'


class CanvasQueue:
    def __init__(self, app: Celery, name: str) -> None:
        self._app = app
        self._name = name
        self._fault: str | None = None
        self._checked_at = -math.inf
        self._published_at = -math.inf
        self._unread = UnreadWatch(name)

    def require_reader(self, producer: Any) -> None:
        """Raises UnsupportedCanvas if no TaskQueue consumes the queue: the canvas would stay PENDING forever."""
        if time.monotonic() - self._checked_at >= CHECK_INTERVAL_SECONDS:
            with self._app.producer_or_acquire(producer) as acquired:
                connection = acquired.connection
                try:
                    self._fault = self._fault_of(connection)
                    self._checked_at = time.monotonic()
                except (*connection.connection_errors, *connection.channel_errors):
                    pass  # Keep the last result. Publishing waits for the broker as the app's settings say.
        if self._fault:
            raise UnsupportedCanvas(self._fault)

    def _fault_of(self, connection: Connection) -> str | None:
        kind = connection.transport.driver_type
        if kind not in ('redis', 'amqp'):
            return f"the app's broker is {kind}, and Arpeggio supports only Redis and RabbitMQ"
        is_accepted = self._is_marked(connection) if kind == 'redis' else self._exists(connection)
        # RabbitMQ's queue can be deleted only after clients have stopped using it, so there it proves nothing.
        if (kind == 'amqp' or not is_accepted) and is_leaving(self._app, connection, self._name):
            return f'`kubectl arpeggio leave` has closed the queue {self._name} of this broker'
        if is_accepted:
            return None
        if is_accepted is None:
            return f'the RabbitMQ account may not check whether the queue {self._name} exists; grant it `configure`'
        problem = f'no TaskQueue accepts canvases on the queue {self._name} of this broker'
        return f'{problem}; create one with `canvases: {{}}`'

    def _is_marked(self, connection: Connection) -> bool:
        add_deadlines(connection.default_channel.pool)
        with connection.default_channel.conn_or_acquire() as client:
            if not takes_canvases(client.hget(QUEUE_RULES_KEY, self._name)):
                return False
            with contextlib.suppress(*connection.channel_errors):  # The account may lack LLEN.
                self._unread.observe(client.llen(self._name))
        return True

    def _exists(self, connection: Connection) -> bool | None:
        """Declares the queue passively: only the operator creates it. None if the answer is unknown."""
        connection.connect()
        try:
            with connection.channel() as channel:
                self._unread.observe(channel.queue_declare(self._name, passive=True).message_count)
        except NotFound:
            return False
        except AccessRefused:  # From RabbitMQ 4.2.6 on, the check needs a permission that publishing does not.
            return has_canvas_rules(self._app, connection, self._name) or None
        return True

    def _expiry(self) -> str:
        """How many seconds the app keeps results, and how many it keeps failures. 0 means forever."""
        backend = self._app.backend
        seconds = backend.prepare_expires(None, int)
        return f'{seconds or 0} {getattr(backend, "failure_expires", seconds) or 0}'

    def message_for(self, canvas: object, settings: Mapping[str, Any], more_headers: Options) -> RunMessage:
        """Builds the `arpeggio.run` message. It triggers no Celery signal, because it is not a task of the app."""
        run_id, kwargs = str(uuid4()), {**settings, 'as_celery': True}
        headers, properties, body, _ = self._app.amqp.as_task_v2(
            run_id, RUN_TASK, [canvas], kwargs, ignore_result=True, argsrepr='(...)', kwargsrepr='{...}'
        )
        text = serialization.dumps(body, serializer='json')[2]
        if len(text) > MAX_MIB * 2**20:
            raise UnsupportedCanvas(f'the canvas is larger than {MAX_MIB} MiB as JSON')
        headers = {**headers, EXPIRES_HEADER: self._expiry(), **more_headers}
        if self._app.conf.result_extended:
            headers[EXTENDED_RESULT_HEADER] = True
        delivery = {'exchange': '', 'routing_key': self._name, 'delivery_mode': 2}
        return RunMessage(run_id, text, {**delivery, 'headers': headers, **properties})

    def publish(self, message: RunMessage, of_call: Options) -> None:
        options = {**message.options, 'compression': self._app.conf.task_compression}
        started_at = time.monotonic()
        with self._app.producer_or_acquire(of_call.get('producer')) as producer:
            publish_json(self._app, message.body, options, {**of_call, 'producer': producer})
            was_idle = time.monotonic() - self._published_at >= CHECK_INTERVAL_SECONDS
            if was_idle and producer.connection.transport.driver_name == 'py-amqp':
                self._require_routed(producer)
        self._published_at = started_at
        self._unread.count_sent()

    def _require_routed(self, producer: Any) -> None:
        """Raises if the queue is gone, because RabbitMQ drops a message for a missing queue without an error.

        `kubectl arpeggio leave` deletes only an idle queue, so only the first canvas after a pause needs this check.
        It uses the channel of the publish, on which RabbitMQ handles the two in order.
        """
        connection = producer.connection
        try:
            with producer.channel.connection.transport.having_timeout(ROUTING_CHECK_TIMEOUT_SECONDS):
                producer.channel.queue_declare(self._name, passive=True)
        except NotFound as error:
            self._checked_at = -math.inf
            problem = f'the queue {self._name} was deleted while this canvas was sent to it'
            raise OperationalError(f'{problem}, so the canvas is probably lost; send it again') from error
        except (*connection.connection_errors, *connection.channel_errors):
            pass  # The queue almost certainly exists, and a caller that sent the canvas again would run it twice.


def publish_json(app: Celery, text: str, options: Options, of_call: Options) -> None:
    """`options` are those of `Producer.publish`. The call and the app say how long to wait for the broker."""
    conf = app.conf
    acquiring = app.producer_or_acquire(of_call.get('producer'))
    with acquiring as producer, producer.connection._reraise_as_library_errors():
        producer.publish(
            text,
            content_type='application/json',
            content_encoding='utf-8',
            retry=conf.task_publish_retry if of_call.get('retry') is None else of_call['retry'],
            retry_policy={**conf.task_publish_retry_policy, **(of_call.get('retry_policy') or {})},
            **options,
        )
        # This comes after `publish`, because accessing the channel would connect without retries.
        cache_client(producer.channel)
