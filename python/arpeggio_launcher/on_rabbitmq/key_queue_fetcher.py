"""Fetches the messages of keyed queues (`perKey` or `unique`) from their per-key queues in Redis,
for a RabbitMQ worker.

`keyed_intake.py` creates one fetcher for each RabbitMQ connection. It fetches when a slot is free, and otherwise blocks
on the queues' wake-up lists, to which publishers push.
"""

from __future__ import annotations

import contextlib
import hashlib
import random
import time
from typing import Any, Callable, NamedTuple

from celery.worker.consumer import Consumer
from redis.exceptions import NoScriptError

from ..connections.redis_errors import REDIS_ERRORS
from ..consuming.instructions import Instructions
from ..on_redis.held_messages import Taken
from ..on_redis.list_watch import ListWatch
from ..pod_status import log
from ..shared_with_operator import TAKE_FROM_REDIS_LUA, WAKE_LIST_KEY
from .keyed_messages import KeyedMessages
from .loop_waker import LoopWaker
from .parking import keyed_queues_of

TAKE_SHA = hashlib.sha1(TAKE_FROM_REDIS_LUA.encode()).hexdigest()
MAX_BATCH_SIZE = 64
IDLE_POLL_SECONDS = 1
# The poll interval while no wake-up list is watched, or while the worker has no free slot.
POLL_SECONDS = 0.1
# A wake-up reaches all idle workers. After this many in a row without a message, a worker polls once instead.
MAX_EMPTY_WAKES = 3


class Capacity(NamedTuple):
    free: int
    at_work: int


class KeyQueueFetcher:
    """Serves one connection. `capacity` returns how many messages the worker may take now."""

    def __init__(
        self, consumer: Consumer, messages: KeyedMessages, instructions: Instructions, capacity: Callable[[], Capacity]
    ) -> None:
        in_flight = messages.in_flight
        self._tasks = consumer.task_consumer
        self._messages = messages
        self._instructions = instructions
        self._consumer = consumer
        self._capacity = capacity
        self._wake_list_prefix = in_flight.prefix + WAKE_LIST_KEY
        pool = in_flight.client.connection_pool
        # A raw connection: a client might retry a request whose reply was lost, and overwrite its tags.
        self._connection = pool.connection_class(**pool.connection_kwargs)
        self._due_at = 0.0
        # Doubles while more messages wait, so that idle workers share a few messages.
        self._batch_size = 1
        self._wakes = 0
        self._errors = 0
        self.on_fetched: Callable[[], None] = lambda: None
        self._waker = LoopWaker(consumer.hub, self._poll)
        self._watch = ListWatch(in_flight.client, self._waker.hub, None, self._on_wake_up)
        self._waker.wake()

    def fetch_soon(self) -> None:
        """Any thread may call this."""
        self._due_at = 0
        self._waker.wake()

    def on_free_slot(self) -> None:
        """Any thread may call this."""
        if time.monotonic() >= self._due_at:
            self._waker.wake()

    def is_idle(self) -> bool:
        return time.monotonic() < self._due_at and not self._messages.held.request

    def close(self) -> None:
        self._waker.close()
        self._watch.close()
        if not self._messages.held.request:  # Otherwise a greenlet awaits the reply, and then disconnects.
            self._connection.disconnect()

    def _on_wake_up(self, _has_entry: bool) -> None:
        self._wakes += 1
        self.fetch_soon()

    def _poll(self) -> None:
        if time.monotonic() >= self._due_at:
            queues = keyed_queues_of(self._consumer, self._instructions)
            capacity = Capacity(0, 0)
            with contextlib.suppress(*REDIS_ERRORS):
                capacity = self._capacity() if queues and self._tasks.on_message else capacity
            if capacity.free <= 0:
                self._waker.wake_after(POLL_SECONDS if queues else IDLE_POLL_SECONDS)
                return
            self._due_at = time.monotonic() + IDLE_POLL_SECONDS
            self._take(queues, capacity)
            self.on_fetched()
        self._waker.wake_after(self._due_at - time.monotonic())

    def _take(self, queues: list[str], capacity: Capacity) -> None:
        weights = {queue: self._instructions.weight_of(queue) for queue in queues}
        # The queue that comes first is served first. Those with a higher weight come first more often.
        queues = sorted(queues, key=lambda queue: -(random.random() ** (1 / weights[queue])))
        limit = min(capacity.free, self._batch_size) if len(set(weights.values())) == 1 else 1
        try:
            messages, facts = self._fetch(queues, limit, capacity.at_work)
        except REDIS_ERRORS as error:
            self._errors += 1
            if self._errors == 1:
                self._due_at = 0  # The server may only have closed an idle connection.
            elif self._errors == 2:
                log(f'tasks cannot start yet, because the results Redis is unavailable: {error}')
            return
        self._errors = 0
        if not self._waker.is_closed:
            self._plan(queues, messages, facts)
        self._deliver(messages)

    def _fetch(self, queues: list[str], limit: int, at_work: int) -> tuple[list[Taken], dict[str, Any]]:
        held = self._messages.held
        inputs = self._messages.build_request(queues, limit, at_work)
        try:
            try:
                reply = self._run('EVALSHA', TAKE_SHA, *inputs)
            except NoScriptError:
                reply = self._run('EVAL', TAKE_FROM_REDIS_LUA, *inputs)
        except BaseException:
            held.abandon_request()
            self._connection.disconnect()
            raise
        assert held.request
        return held.read(held.request, reply)

    def _run(self, *command: Any) -> Any:
        self._connection.send_command(*command)
        return self._connection.read_response()

    def _plan(self, queues: list[str], messages: list[Taken], facts: dict[str, Any]) -> None:
        """Schedules the next fetch. A task that ended during the request has already made it due."""
        self._batch_size = min(2 * self._batch_size, MAX_BATCH_SIZE) if 'hasMore' in facts else 1
        polls = 'rests' in facts or 'leavesSome' in facts or (not messages and self._wakes > MAX_EMPTY_WAKES)
        if messages or polls:
            self._wakes = 0
        waits = [0.0 if 'hasMore' in facts else facts.get('againMs', 1000 * IDLE_POLL_SECONDS) / 1000]
        waits += [each['againMs'] / 1000 for each in facts.get('limited', ()) if each['againMs']]
        if min(waits) > 0 and (
            polls or not self._watch.watch([self._wake_list_prefix + queue for queue in sorted(queues)])
        ):
            waits.append(POLL_SECONDS)
        self._due_at = min(self._due_at, time.monotonic() + min(waits))

    def _deliver(self, messages: list[Taken]) -> None:
        remaining = list(messages)
        try:
            while remaining and not self._waker.is_closed:
                self._messages.deliver(remaining.pop(0), self._tasks)
        finally:
            if remaining:
                self._messages.held.abandon(each.tag for each in remaining)
            if self._waker.is_closed:
                self._connection.disconnect()
