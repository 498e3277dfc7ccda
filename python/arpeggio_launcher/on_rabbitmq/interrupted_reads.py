"""Drops a task's RabbitMQ connection when a signal interrupts the wait for a reply, such as a publisher confirm.

With prefork, a soft time limit or a revoke with `terminate` raises an exception at any point, also in the middle of a
frame. py-amqp then loses the bytes that it has read, and the next read, even that of `close`, may block forever.
"""

from __future__ import annotations

import contextlib
from typing import Any, Callable

from amqp import Channel
from amqp.exceptions import AMQPError, MessageNacked

from ..startup.loading_processes import is_pool_process


def disconnect_if_interrupted(wait: Callable[..., Any], channel: Channel, *args: Any, **kwargs: Any) -> Any:
    try:
        return wait(channel, *args, **kwargs)
    except BaseException as error:
        if is_pool_process() and not isinstance(error, (AMQPError, MessageNacked, OSError)):
            with contextlib.suppress(Exception):  # The task must get the signal's exception.
                channel.connection.collect()
        raise
