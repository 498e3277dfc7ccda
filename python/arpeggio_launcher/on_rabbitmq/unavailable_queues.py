"""Lets a worker serve its other queues while one exists but is unavailable, because its RabbitMQ node is away.

For a stopped node RabbitMQ answers with 404, as for a missing queue, and Celery ends the worker. For a killed or frozen
node it does not answer for a minute, which blocks the channel that all queues share. So the worker probes its queues on
another connection, and neither declares nor consumes an unavailable one until it is back.
"""

from __future__ import annotations

import contextlib
import functools
import socket
import threading
import time
from typing import Any, Callable, Iterable

import kombu
from amqp import Connection, spec
from amqp.exceptions import NotFound, RecoverableConnectionError
from celery import Celery
from celery.worker.consumer import Consumer

from ..connections.rabbit_errors import is_queue_unavailable
from ..pod_status import log
from .deadlines import SILENCE_SECONDS, break_connection

RECONNECT_SECONDS = 2
# The other queues wait this long at a start. Later probes allow for a server that is merely slow.
FIRST_REPLY_SECONDS = 5

unavailable_queues: set[str] = set()


def reconnect_if_unavailable(start: Callable[..., None], *args: Any, **kwargs: Any) -> None:
    try:
        start(*args, **kwargs)
    except NotFound as error:
        if not is_queue_unavailable(error):
            raise
        time.sleep(RECONNECT_SECONDS)  # Celery does not pause, because connecting succeeds.
        raise RecoverableConnectionError(f'a queue is unavailable: {error.reply_text}') from None


def probe_before_consuming(start: Callable[..., None], step: object, consumer: Consumer) -> None:
    _leave_out_unavailable(consumer.app, FIRST_REPLY_SECONDS)
    start(step, consumer)
    if unavailable_queues:
        threading.Thread(target=_await_return, args=(consumer, consumer.task_consumer), daemon=True).start()


def declare_available(_declare: Callable[..., None], consumer: kombu.Consumer) -> None:
    for queue in consumer.queues:
        if queue.name not in unavailable_queues:
            queue.declare()


def reconnect_if_frozen(app: Celery, connection: Connection) -> None:
    """Runs in a thread, while the channel for tasks does not reply."""
    if _leave_out_unavailable(app, SILENCE_SECONDS):
        break_connection(connection)


def _leave_out_unavailable(app: Celery, seconds: float) -> bool:
    with contextlib.suppress(Exception):  # Celery notices a broken connection by itself.
        found = _unavailable_among(app, set(app.amqp.queues.consume_from) - unavailable_queues, seconds)
        for name in found:
            log(f'the queue {name} is unavailable, as its RabbitMQ node is away; the worker serves its other queues')
        unavailable_queues.update(found)
        return bool(found)
    return False


def _await_return(consumer: Consumer, tasks: kombu.Consumer) -> None:
    """Ends with the connection of `tasks`. The intake subscribes to a queue as soon as it has left the set."""
    while unavailable_queues and consumer.task_consumer is tasks:
        time.sleep(RECONNECT_SECONDS)
        with contextlib.suppress(Exception):
            names = set(unavailable_queues)
            for name in names - _unavailable_among(consumer.app, names, SILENCE_SECONDS):
                with consumer.app.connection_for_read() as client:
                    consumer.app.amqp.queues[name](client.default_channel).declare()
                unavailable_queues.discard(name)
                log(f'the queue {name} is available again')


def _unavailable_among(app: Celery, names: Iterable[str], seconds: float) -> set[str]:
    """Asks for all queues at once, each on its own channel. py-amqp's `queue_declare` would wait for each reply."""
    silent, refused = set(names), set()

    def on_reply(name: str, *reply: object) -> None:
        silent.discard(name)
        if is_queue_unavailable(reply):
            refused.add(name)

    with app.connection_for_read(heartbeat=0) as client:  # A heartbeat would restart the time limit.
        for name in names:
            channel = client.channel()
            for reply in (spec.Queue.DeclareOk, spec.Channel.Close):
                channel._callbacks[reply] = functools.partial(on_reply, name)
            channel.send_method(spec.Queue.Declare, 'BsbbbbbF', (0, name, True, False, False, False, False, {}))
        try:
            while silent:
                client.drain_events(timeout=seconds)
        except socket.timeout:
            break_connection(client.connection)  # RabbitMQ would not confirm a close either.
    return silent | refused
