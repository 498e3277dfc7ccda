"""Saves a busy RabbitMQ worker one call to Redis for each task, by recording started tasks later and in batches.

Normally the worker calls `claim.lua` before each task. That script checks limits and revokes, and records the task as
in flight. A worker with a permit skips the call. The permit is the latest reply of `record-batch.lua`. It lists the
queues that have no limits, and the task ids that are revoked or cancelled. It covers the other tasks of those queues,
by default for a tenth of a second. It never covers a redelivered message, or one with a header that needs checking
(`OWN_HEADER_PREFIX`).

Writing a batch renews the permit. A worker requests a permit only when messages arrive in quick succession, because a
batch of one saves nothing. So an idle worker neither polls Redis nor has an unrecorded task.

Skipping the call has one risk. If this worker's connection has broken, RabbitMQ may already have redelivered the
message to another worker, and the task would run twice. The permit shows whether any redelivered message may have
started since the previous permit. If so, the worker uses the permit only after RabbitMQ has answered a probe on the
message's channel, which proves that the channel is still open.
"""

from __future__ import annotations

import contextlib
import math
import threading
import time

from amqp import Channel
from kombu.message import Message

from ..connections.redis_errors import REDIS_ERRORS
from ..pod_status import log
from ..shared_with_operator import CANVAS_HEADER, KEY_HEADER, STEP_ID_HEADER
from .channel_probe import ChannelProbe
from .rabbit_record import RabbitRecord, may_be_copy

FLUSH_SECONDS = 0.05
PERMIT_SECONDS = 2 * FLUSH_SECONDS
# Lets other calls reach a slow Redis between two batches.
MIN_PAUSE_SECONDS = 0.005
# How long a worker that was refused the permit waits before it asks again.
PERMIT_RETRY_SECONDS = 1
# Headers with this prefix mark Workflow steps, messages from Celery's beat, tasks that may have killed a worker, and
# the like. Those tasks must be recorded before they begin.
OWN_HEADER_PREFIX = 'arpeggio_'


class RecordBatcher:
    """Only Celery's loop calls `try_enter`."""

    def __init__(self, in_flight: RabbitRecord) -> None:
        self._in_flight = in_flight
        self._last_delivery_at = -math.inf
        self._next_request_at = -math.inf
        self._probe: ChannelProbe | None = None
        # The channel of the probe, and the epoch of the permit in which it was sent.
        self._probed: tuple[Channel, int] | None = None
        self._has_writes = threading.Event()
        self._flush_at = 0.0
        self._thread: threading.Thread | None = None

    def try_enter(self, message: Message, queue: str) -> bool:
        """Returns whether the task may begin now. If not, `RabbitRecord.enter` has to decide."""
        if queue not in self._in_flight.batching.queues or not _is_plain_first_delivery(message):
            return False
        self._request_permit_if_busy()
        permit = self._in_flight.permit
        is_allowed = permit.covers(message, queue) and self._is_channel_confirmed(message.channel, permit.epoch)
        if not (is_allowed and self._in_flight.enter_batched(message, queue, permit.epoch)):
            return False
        self.schedule_flush()
        return True

    def schedule_flush(self) -> None:
        if self._thread is None:
            self._thread = threading.Thread(target=self._flush_for_ever, daemon=True)
            self._thread.start()
        if not self._has_writes.is_set():
            self._flush_at = time.monotonic() + FLUSH_SECONDS
            self._has_writes.set()

    def _request_permit_if_busy(self) -> None:
        now = time.monotonic()
        is_busy = now - self._last_delivery_at < self._in_flight.batching.permit_seconds
        self._last_delivery_at = now
        if is_busy and now >= max(self._in_flight.permit.expires_at, self._next_request_at):
            with contextlib.suppress(*REDIS_ERRORS):  # `RabbitRecord.enter` reports the error.
                self._in_flight.renew_permit()
            if not self._in_flight.permit.queues:
                self._next_request_at = now + PERMIT_RETRY_SECONDS

    def _is_channel_confirmed(self, channel: Channel, epoch: int) -> bool:
        if self._probe is None or self._probed != (channel, epoch):
            self._probe, self._probed = ChannelProbe(channel), (channel, epoch)
        return self._probe.has_reply()

    def _flush_for_ever(self) -> None:
        while True:
            self._has_writes.wait()
            time.sleep(max(MIN_PAUSE_SECONDS, self._flush_at - time.monotonic()))
            self._has_writes.clear()
            try:
                self._in_flight.flush_in_background()
            except REDIS_ERRORS:
                pass  # The permit expires. The next message or lease renewal writes the batch.
            except Exception as error:
                log(f'the record of running tasks could not be written: {error!r}')


def own_headers_of(message: Message) -> set[str]:
    return {name for name in message.headers if str(name).startswith(OWN_HEADER_PREFIX)}


def _is_plain_first_delivery(message: Message) -> bool:
    own = own_headers_of(message)
    # The claim at its end, not this record, keeps a step of a worker-driven run from having two successors.
    is_plain = not own or (CANVAS_HEADER in own and own <= {CANVAS_HEADER, KEY_HEADER, STEP_ID_HEADER})
    return is_plain and not may_be_copy(message)
