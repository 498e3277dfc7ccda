"""Uses a queue as it is if the application declares it with other arguments.

RabbitMQ refuses such a declaration, and Celery's worker would end at each start. Taking from the queue and sending to
it work with any arguments. The pool's condition SettingsSafe names the difference, because clients still fail.
"""

from __future__ import annotations

import contextlib
import re
from typing import Any, Callable

from amqp.exceptions import PreconditionFailed
from kombu.transport.pyamqp import Channel

from ..lease import Lease
from ..pod_status import log

DIFFERENCE = re.compile(r"inequivalent arg '([^']*)' for queue .*: received (.*) but current is (.*)", re.DOTALL)
TYPED_VALUE = re.compile(r"the value ('.*') of type '\w+'")


class ExistingQueues:
    def __init__(self, lease: Lease) -> None:
        self._lease = lease
        self._differences: dict[str, str] = {}

    def declare_or_accept(self, declare: Callable[..., Any], channel: Channel, *args: Any, **options: Any) -> Any:
        queue = options.get('queue')
        # kombu names all options. Queues for remote control and events belong to one worker.
        if args or not queue or any(options.get(name) for name in ('passive', 'exclusive', 'auto_delete')):
            return declare(channel, *args, **options)
        # A refusal closes the channel, which would lose its consumers, its prefetch count and its messages.
        spare = channel.connection.channel()
        try:
            declared = declare(spare, **{**options, 'nowait': False})
        except PreconditionFailed as error:
            found = DIFFERENCE.search(str(error))
            if not found:
                raise
            ours, theirs = (TYPED_VALUE.sub(r'\1', each) for each in (found[2], found[3]))
            self._note(queue, f'{queue} ({found[1]} is {ours} in the app and {theirs} in RabbitMQ)')
            return declare(channel, queue=queue, passive=True, nowait=options.get('nowait', False))
        finally:
            with contextlib.suppress(Exception):
                spare.close()
        self._note(queue, None)
        return declared

    def _note(self, queue: str, difference: str | None) -> None:
        if difference == self._differences.get(queue):
            return
        if difference:
            log(f'a queue is used as it is, although the app declares it otherwise: {difference}')
            self._differences[queue] = difference
        else:
            del self._differences[queue]
        # A new dictionary, since another thread may be writing the report.
        self._lease.concerns = {**self._lease.concerns, 'QueueArgumentsDiffer': sorted(self._differences.values())[:5]}
