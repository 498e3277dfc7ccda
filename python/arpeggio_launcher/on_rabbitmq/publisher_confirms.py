"""Keeps a task from waiting forever for a publisher confirm. Pools turn confirms on, and Celery does not by default."""

from __future__ import annotations

import contextlib
from typing import Any, Callable

from amqp import Channel
from amqp.exceptions import AMQPError, MessageNacked

from ..startup.loading_processes import is_pool_process


def disconnect_if_interrupted(call: Callable[..., Any], channel: Channel, *args: Any, **kwargs: Any) -> Any:
    """With prefork, a soft time limit or a revoke with `terminate` can raise an exception in the middle of a frame.

    py-amqp keeps using that connection, and its next wait for a reply, even that of `close`, may never end.
    """
    try:
        return call(channel, *args, **kwargs)
    except BaseException as error:
        if is_pool_process() and not isinstance(error, (AMQPError, MessageNacked, OSError)):
            with contextlib.suppress(Exception):  # The task must get the signal's exception.
                channel.connection.collect()
        raise


def select_confirms_again(reopen: Callable[..., None], channel: Channel) -> None:
    """py-amqp 5.3 reopens a channel after an error without asking for confirms, but still waits for them."""
    channel._confirm_selected = False
    reopen(channel)
