"""The queue for canvases: whether a TaskQueue reads it, and how a canvas gets there."""

from __future__ import annotations

import math
import time
from typing import Any, Mapping, NamedTuple
from uuid import uuid4

from amqp.exceptions import NotFound
from celery import Celery
from kombu import Connection, serialization

from .kept_client import keep_client
from .shared_with_operator import QUEUE_RULES_KEY
from .steps import Options
from .unsupported import UnsupportedCanvas

RUN_TASK = 'arpeggio.run'
CANVASES_WORD = 4
# `core/celery/result-expiry.ts`. Not a setting of the run, which an older operator would refuse.
EXPIRES_HEADER = 'arpeggio_result_expires'
CHECK_INTERVAL_SECONDS = 5
# `sentCanvasBytes` in `core/base/limits.ts`. The operator reads no longer message, so it could not end its ids.
MAX_MIB = 47


class RunMessage(NamedTuple):
    """The `arpeggio.run` message of a canvas."""

    id: str
    body: str
    # Those of `Producer.publish`.
    options: Options

    @property
    def run_name(self) -> str:
        return f'canvas-{self.id}'


class CanvasQueue:
    def __init__(self, app: Celery, name: str) -> None:
        self._app = app
        self._name = name
        self._fault: str | None = None
        self._asked_at = -math.inf

    def require_reader(self, producer: Any) -> None:
        """A canvas in a queue that nobody reads would stay PENDING for ever."""
        if time.monotonic() - self._asked_at >= CHECK_INTERVAL_SECONDS:
            with self._app.producer_or_acquire(producer) as acquired:
                connection = acquired.connection
                try:
                    self._fault = self._fault_of(connection)
                    self._asked_at = time.monotonic()
                except (*connection.connection_errors, *connection.channel_errors):
                    pass  # The last answer stands. Publishing waits for the broker as the app's settings say.
        if self._fault:
            raise UnsupportedCanvas(self._fault)

    def _fault_of(self, connection: Connection) -> str | None:
        kind = connection.transport.driver_type
        if kind not in ('redis', 'amqp'):
            return f'its broker is {kind}, and Arpeggio works with Redis and RabbitMQ'
        if self._is_marked(connection) if kind == 'redis' else self._exists(connection):
            return None
        return f'no TaskQueue takes canvases from the queue {self._name} of this broker; give one `canvases: {{}}`'

    def _is_marked(self, connection: Connection) -> bool:
        with connection.default_channel.conn_or_acquire() as client:
            return takes_canvases(client.hget(QUEUE_RULES_KEY, self._name))

    def _exists(self, connection: Connection) -> bool:
        """The operator makes the queue, and this package never does."""
        connection.connect()
        try:
            with connection.channel() as channel:
                channel.queue_declare(self._name, passive=True)
        except NotFound:
            return False
        return True

    def _expiry(self) -> str:
        """The seconds for which the app keeps results, and those for failures. 0 is for ever."""
        backend = self._app.backend
        seconds = backend.prepare_expires(None, int)
        return f'{seconds or 0} {getattr(backend, "failure_expires", seconds) or 0}'

    def message_for(self, canvas: object, settings: Mapping[str, Any], more_headers: Options) -> RunMessage:
        """Receivers of signals do not see this message: for the app it is no task."""
        run_id, kwargs = str(uuid4()), {**settings, 'as_celery': True}
        headers, properties, body, _ = self._app.amqp.as_task_v2(
            run_id, RUN_TASK, [canvas], kwargs, ignore_result=True, argsrepr='(...)', kwargsrepr='{...}'
        )
        text = serialization.dumps(body, serializer='json')[2]
        if len(text) > MAX_MIB * 2**20:
            raise UnsupportedCanvas(f'it is more than {MAX_MIB} MiB long as JSON')
        headers = {**headers, EXPIRES_HEADER: self._expiry(), **more_headers}
        delivery = {'exchange': '', 'routing_key': self._name, 'delivery_mode': 2}
        return RunMessage(run_id, text, {**delivery, 'headers': headers, **properties})

    def publish(self, message: RunMessage, of_call: Options) -> None:
        options = {**message.options, 'compression': self._app.conf.task_compression}
        publish_json(self._app, message.body, options, of_call)


def takes_canvases(queue_rules: bytes | None) -> bool:
    """Reads a value of `QUEUE_RULES_KEY` (`rulesText` in `core/traffic/traffic-rules.ts`)."""
    return len((queue_rules or b'').split()) > CANVASES_WORD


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
        # Only now: asking for the channel connects, without the retries of `publish`.
        keep_client(producer.channel)
