"""Checks without blocking that a channel is still open on the RabbitMQ server, which has then not
requeued its messages.
"""

from __future__ import annotations

import contextlib
from uuid import uuid4

from amqp import Channel, spec


class ChannelProbe:
    """Cancels a consumer that never existed. RabbitMQ confirms that, and py-amqp then forgets the tag."""

    def __init__(self, channel: Channel) -> None:
        self._channel, self._tag = channel, uuid4().hex
        channel.callbacks[self._tag] = None
        with contextlib.suppress(Exception):  # Celery's loop notices a broken connection by itself.
            channel.send_method(spec.Basic.Cancel, 'sb', (self._tag, False))

    def has_reply(self) -> bool:
        return self._tag not in self._channel.callbacks and self._channel.connection is not None
