"""Keeps RabbitMQ from deleting the waiting members of a chord when they expire, so that the chord ends.

Celery's client passes a task's `expires` to RabbitMQ. A plain worker stores REVOKED for the members that it has
prefetched, but a pool leaves waiting tasks in the queue. The members of a chord are adjacent there. So if the last
message that this worker received is such a member, it republishes the following ones without that limit just before
they expire. `io/brokers/rabbitmq/expiring-members.ts` does the same in a TypeScript worker.
"""

from __future__ import annotations

import math
import threading
import time

from celery import Celery
from celery.utils.time import maybe_iso8601
from kombu import Producer, Queue
from kombu.message import Message

from ..consuming.message_origin import ORIGIN, origin_of
from ..pod_status import log
from .republish import publish_copy, republish

LEAD_SECONDS = 2
MAX_MESSAGES = 1000


class ExpiringMembers:
    def __init__(self) -> None:
        # By queue, when its last received message expires.
        self._expires_at: dict[str, float] = {}

    def see(self, message: Message) -> None:
        if self._expires_at or 'expiration' in message.properties:
            self._expires_at.pop(origin_of(message), None)
            if _expiry_of(message) < math.inf:
                self._expires_at[origin_of(message)] = _expiry_of(message)

    def before_requeue(self, message: Message) -> None:
        """RabbitMQ deletes a requeued member by its original time, so that is watched again or removed now."""
        if _expiry_of(message) <= time.time() + 2 * LEAD_SECONDS:
            republish(message)
        elif _expiry_of(message) < math.inf:
            self.see(message)

    def rescue_if_due(self, app: Celery) -> None:
        for queue, expires_at in list(self._expires_at.items()):
            if expires_at <= time.time() + LEAD_SECONDS:
                self._expires_at.pop(queue, None)
                threading.Thread(target=self._rescue, args=(app, queue), daemon=True).start()

    def _rescue(self, app: Celery, queue: str) -> None:
        try:
            with app.connection_for_write() as connection:
                producer = Producer(connection)
                for message in self._take_members(Queue(queue, channel=producer.channel)):
                    publish_copy(producer, message)
                    message.ack()
        except Exception as error:
            log(f'expiring tasks of {queue} could not be republished, so their chord may hang: {error!r}')

    def _take_members(self, queue: Queue) -> list[Message]:
        members: list[Message] = []
        while len(members) < MAX_MESSAGES:
            message = queue.get()
            if message is None:
                break
            message.delivery_info[ORIGIN] = queue.name
            if _expiry_of(message) > time.time() + 2 * LEAD_SECONDS:
                self.see(message)
                message.is_unbegun = True  # See `republish.py`.
                message.reject(requeue=True)
                break
            members.append(message)
        return members


def _expiry_of(message: Message) -> float:
    """Infinite unless the message is a member of a group or chord that RabbitMQ will delete."""
    if not (message.properties.get('expiration') and message.headers.get('group')):
        return math.inf
    try:
        return float(maybe_iso8601(message.headers.get('expires')).timestamp())
    except (AttributeError, TypeError, ValueError):
        return math.inf
