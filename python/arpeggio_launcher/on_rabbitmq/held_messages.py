"""Claims, acknowledges and requeues RabbitMQ messages, and keeps the worker's in-flight record in Redis up to date.

A message stays unacknowledged until its task has ended, so RabbitMQ itself requeues what a dead worker held. The
in-flight record says which worker runs a message. A redelivered message waits while another worker's record has it.
Either that worker is alive and only lost its connection, or the operator will close its record and count its death.

A connection may break before its message is recorded, and the redelivered copy may then start first. The original must
not run too, but only its dead channel tells it apart from a new, equal message. So once a copy has started, an equal
message waits until RabbitMQ has answered a probe on that message's channel.
"""

from __future__ import annotations

import contextlib
import math
import time
from collections import deque
from typing import Callable

from celery.worker import state
from celery.worker.request import Request
from kombu.message import Message

from ..connections.redis_errors import REDIS_ERRORS
from .channel_probe import ChannelProbe
from .rabbit_record import RELEASED, Held, RabbitRecord, Reply, Verdict, may_be_copy
from .record_batcher import RecordBatcher
from .republish import republish

LOST_ACK_SECONDS = 86_400
# An unresponsive connection is closed within this time.
UNSURE_SECONDS = 120


class HeldMessages:
    """A message that is in the in-flight record has the attributes `record_tag` and `entered_at`."""

    def __init__(self, in_flight: RabbitRecord, done_seconds: float) -> None:
        self._in_flight = in_flight
        self._batcher = RecordBatcher(in_flight)
        self.done_seconds = math.ceil(done_seconds)
        # The last acknowledged messages: the time, the tag and the call of each.
        self._acknowledged: deque[tuple[float, str, Held]] = deque(maxlen=10_000)
        # Messages that Celery's loop is about to settle, and whether each goes back to its queue.
        self._expected: dict[Message, bool] = {}

    def has(self, message: Message, queue: str) -> bool:
        """Whether this worker runs the task of this message or of a copy in the same queue."""
        return self._in_flight.has(self._in_flight.tag_for(message, queue))

    def enter(self, message: Message, queue: str, may_batch: bool) -> Reply:
        """Never returns `UNSURE`: such a message is `HELD` until RabbitMQ has replied on its channel."""
        if self.has(message, queue) or (hasattr(message, 'probe') and not message.probe.has_reply()):
            return Reply(Verdict.HELD)
        if may_batch and self._batcher.try_enter(message, queue):
            self._mark_entered(message, queue)
            return Reply(Verdict.RUN)
        reply = self._in_flight.enter(message, queue, getattr(message, 'known_copies', None))
        if reply.verdict is Verdict.UNSURE:
            message.known_copies, message.probe = reply.copies, ChannelProbe(message.channel)
            return Reply(Verdict.HELD)
        if reply.verdict.is_entered:
            self._mark_entered(message, queue)
        return reply

    def enter_unrecorded(self, message: Message, queue: str) -> Reply:
        """For a task that may begin while Redis is unavailable (`redis_outage.py`)."""
        if self.has(message, queue) or hasattr(message, 'probe'):
            return Reply(Verdict.HELD)
        self._in_flight.enter_unrecorded(message, queue)
        self._mark_entered(message, queue)
        return Reply(Verdict.RUN)

    def _mark_entered(self, message: Message, queue: str) -> None:
        message.record_tag, message.entered_at = self._in_flight.tag_for(message, queue), time.monotonic()

    def remove(self, message: Message, done_seconds: int = 0) -> None:
        """`done_seconds`: for how long a copy of the message must not run. With 0 the task runs again."""
        tag, message.record_tag = message.record_tag, None
        if not tag:
            return
        if tag.endswith(RELEASED) and not done_seconds:  # It was acknowledged, but is not over.
            remaining = [each for each in list(self._acknowledged) if each[1] + RELEASED != tag]
            self._acknowledged = deque(remaining, maxlen=self._acknowledged.maxlen)
        # Any other time means that RabbitMQ is delivering the message again.
        if done_seconds == self.done_seconds and self._in_flight.finish_batched(tag.rstrip(RELEASED), done_seconds):
            self._batcher.schedule_flush()
        else:
            self._in_flight.finish(tag.rstrip(RELEASED), done_seconds)

    def release(self, message: Message) -> None:
        """Acknowledges the message of a task that still runs. From now on only the in-flight record has it."""
        tag = message.record_tag
        self._in_flight.release(tag)
        message.record_tag = tag + RELEASED
        with contextlib.suppress(Exception):  # The connection broke while the task ran, so RabbitMQ has sent a copy.
            Message.ack(message)  # The method of the base class, which is not replaced.
            self._record_acknowledged(tag)

    def acknowledge(self, ack: Callable[..., None], message: Message, multiple: bool = False) -> None:
        self._settle(message, lambda: ack(message, multiple), returns=False)

    def reject(self, reject: Callable[..., None], message: Message, requeue: bool = False) -> None:
        self._settle(message, lambda: reject(message, requeue), returns=requeue)

    def mark_acks_unconfirmed(self) -> None:
        """A killed RabbitMQ loses its last acknowledgements and redelivers.

        Remembers those tasks as ended for longer.
        """
        since = time.monotonic() - UNSURE_SECONDS
        ended = [(tag, call) for at, tag, call in list(self._acknowledged) if at > since]
        self._acknowledged.clear()
        self._in_flight.prolong(ended, LOST_ACK_SECONDS)

    def expect(self, request: Request, returns: bool) -> None:
        if getattr(request.message, 'record_tag', None):
            self._expected[request.message] = returns
            if returns and state.should_stop is not None and state.active_requests:
                self._requeue_without_loop(request.message)

    def _requeue_without_loop(self, message: Message) -> None:
        """In a shutdown, Celery's loop may make no call until the last task has ended."""
        if message.record_tag.endswith(RELEASED):
            message.is_settled = True
        elif not republish(message) and message.channel.connection:
            return
        self._settle(message, lambda: None, returns=True)

    def settle_expected(self, is_shutdown: bool) -> None:
        """When the connection breaks, kombu may drop the calls that wait in its loop, acknowledgements included.

        In a shutdown kombu still makes those calls, and they must reach RabbitMQ: a plain Celery worker would run the
        redelivered message again.
        """
        for message, returns in list(self._expected.items()):
            is_released = (message.record_tag or '').endswith(RELEASED)
            may_acknowledge = is_shutdown and not returns and not is_released and message.channel.connection is not None
            self._settle(message, _fail_without_connection, returns)
            if not may_acknowledge:
                message.is_settled = True

    def _settle(self, message: Message, notify_rabbitmq: Callable[[], None], returns: bool) -> None:
        self._expected.pop(message, None)
        if not getattr(message, 'record_tag', None):
            return None if hasattr(message, 'is_settled') else notify_rabbitmq()
        if message.record_tag.endswith(RELEASED):
            has_copy = message.channel.connection is None  # RabbitMQ may not have stored the acknowledgement.
            return self.remove(message, 0 if returns else LOST_ACK_SECONDS if has_copy else self.done_seconds)
        done_seconds = self.done_seconds
        if returns:
            # Unless the message is recorded, the end of an earlier, equal call would make the next worker drop it.
            with contextlib.suppress(*REDIS_ERRORS):
                self._in_flight.flush()
        try:
            notify_rabbitmq()
            if not returns:
                self._record_acknowledged(message.record_tag)
        except Exception:  # The connection broke while the task ran, so RabbitMQ sends the message again.
            done_seconds = LOST_ACK_SECONDS
        return self.remove(message, 0 if returns else done_seconds)

    def _record_acknowledged(self, tag: str) -> None:
        self._acknowledged.append((time.monotonic(), tag, self._in_flight.call_under(tag)))


def may_be_repeated_call(message: Message) -> bool:
    """Whether this is a first delivery, although the copy of an equal message has begun."""
    return hasattr(message, 'probe') and not may_be_copy(message)


def _fail_without_connection() -> None:
    raise ConnectionError
