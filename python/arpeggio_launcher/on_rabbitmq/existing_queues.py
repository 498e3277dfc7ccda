"""Lets a worker use an existing RabbitMQ queue that the application declares with different arguments.

RabbitMQ rejects such a declaration, and Celery's worker would exit at each start. Consuming and publishing work with
any arguments. The pool's condition SettingsSafe reports the difference, because clients still fail.

Only a stream is rejected: it would give each task to every pod, and none that was sent before the pod subscribed.
"""

from __future__ import annotations

import contextlib
import functools
import re
from typing import Any, Callable, Mapping, NamedTuple

from amqp.exceptions import ChannelError, PreconditionFailed
from celery.worker.state import maybe_shutdown
from kombu.transport.pyamqp import Channel

from ..liveness.lease import Lease
from ..pod_status import log
from ..startup.wait_until_fixed import refuse_while

DIFFERENCE = re.compile(r"inequivalent arg '([^']*)' for queue .*: received (.*) but current is (.*)", re.DOTALL)
TYPED_VALUE = re.compile(r"the value ('.*') of type '\w+'")
TYPE = 'x-queue-type'
# RabbitMQ compares fewer arguments than this before it compares the queue type.
MAX_ARGUMENTS = 20

Arguments = Mapping[str, Any]

# The pool's queues that RabbitMQ deletes, with their messages, as soon as their last consumer is cancelled.
auto_deleted_queues: set[str] = set()


class Difference(NamedTuple):
    """The values are in quotes, or `none`."""

    name: str
    ours: str
    theirs: str


class ExistingQueues:
    def __init__(self, lease: Lease) -> None:
        self._lease = lease
        self._differences: dict[str, str] = {}

    def declare_or_accept(self, declare: Callable[..., Any], channel: Channel, *args: Any, **options: Any) -> Any:
        queue = options.get('queue')
        is_served = queue in self._lease.pod.queues
        # kombu names all options.
        if args or not queue or options.get('passive') or (not is_served and _is_of_one_client(options)):
            return declare(channel, *args, **options)
        options['exclusive'] = False  # The operator and the pool's other pods need the queue too.
        attempt = functools.partial(_declare_aside, declare, channel, options)
        arguments = options.get('arguments') or {}
        reply = attempt(arguments)
        if is_served and _is_stream(attempt, arguments, reply):
            refuse_while(self._lease.pod, 'QueueIsStream', lambda: _stream_problem(queue, attempt, arguments))
            reply = attempt(arguments)
        if is_served:
            _record_auto_delete(queue, bool(options.get('auto_delete')), reply)
        if not isinstance(reply, Difference):
            self._record_difference(queue, None)
            return reply
        self._record_difference(
            queue, f'{queue} ({reply.name} is {reply.ours} in the app and {reply.theirs} in RabbitMQ)'
        )
        return declare(channel, queue=queue, passive=True, nowait=options.get('nowait', False))

    def _record_difference(self, queue: str, difference: str | None) -> None:
        # Clients do not declare Celery's delay queues, so they can use those that the operator has declared.
        if difference == self._differences.get(queue) or re.fullmatch(r'celery_delayed_\d+', queue):
            return
        if difference:
            log(f'using an existing queue, although the app declares it with different arguments: {difference}')
            self._differences[queue] = difference
        else:
            del self._differences[queue]
        # A new dictionary, since another thread may be serializing the old one for the lease.
        self._lease.concerns = {**self._lease.concerns, 'QueueArgumentsDiffer': sorted(self._differences.values())[:5]}


def _is_of_one_client(options: Arguments) -> bool:
    """Such are the queues for remote control, events and replies."""
    return bool(options.get('exclusive') or (options.get('auto_delete') and not options.get('durable')))


def _record_auto_delete(queue: str, is_declared: bool, reply: object) -> None:
    """RabbitMQ compares `durable` first, then `auto_delete`, and then the arguments."""
    differing = reply.name if isinstance(reply, Difference) else None
    if differing != 'durable' and is_declared != (differing == 'auto_delete'):
        auto_deleted_queues.add(queue)
    else:
        auto_deleted_queues.discard(queue)


def _declare_aside(declare: Callable[..., Any], channel: Channel, options: Arguments, arguments: Arguments) -> Any:
    """Declares the queue on a temporary channel. Returns RabbitMQ's reply, or a `Difference`."""
    # A refusal closes the channel, which would lose its consumers, its prefetch count and its messages.
    spare = channel.connection.channel()
    try:
        return declare(spare, **{**options, 'arguments': arguments, 'nowait': False})
    except PreconditionFailed as error:
        found = DIFFERENCE.search(str(error))
        if not found:
            raise
        return Difference(found[1], *(TYPED_VALUE.sub(r'\1', each) for each in (found[2], found[3])))
    finally:
        with contextlib.suppress(Exception):
            spare.close()


def _is_stream(attempt: Callable[[Arguments], Any], arguments: Arguments, reply: object) -> bool:
    """RabbitMQ reveals the type of a queue only in a rejection, and only if the arguments before it match."""
    for _ in range(MAX_ARGUMENTS):
        if not isinstance(reply, Difference):
            return arguments.get(TYPE) == 'stream'
        if reply.name == TYPE or not reply.name.startswith('x-'):
            return reply.theirs == "'stream'"
        value = reply.theirs.strip("'")
        arguments = {name: each for name, each in arguments.items() if name != reply.name}
        if reply.theirs != 'none':
            arguments[reply.name] = int(value) if value.isdigit() else value
        try:
            reply = attempt(arguments)
        except ChannelError:  # The value has another type, or the account may not use the exchange that it names.
            return False
    return False


def _stream_problem(queue: str, attempt: Callable[[Arguments], Any], arguments: Arguments) -> str | None:
    maybe_shutdown()
    if not _is_stream(attempt, arguments, attempt(arguments)):
        return None
    return (
        f'the queue {queue} is a stream, which delivers each task to every pod, and none to a pod that starts later: '
        'delete it in RabbitMQ and let the app declare a classic or a quorum queue, or remove it from spec.queues'
    )
