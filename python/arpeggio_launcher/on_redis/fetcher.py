"""Fetches task messages from Redis with a Lua script that also records them as in flight, instead of kombu's BRPOP.

After BRPOP, a message would exist only in the worker's memory. `intake.py` creates one fetcher for each connection.
Requests use kombu's own connection, so kombu's loop waits for the reply and detects a broken connection.
`connections/silent_redis.py` detects a silent one.
"""

from __future__ import annotations

import contextlib
import hashlib
import math
import time
from typing import Any, Callable, Sequence

from celery.worker import state
from celery.worker.consumer import Consumer
from celery.worker.request import Request as TaskRequest
from kombu.transport.redis import Channel
from kombu.utils.scheduling import priority_cycle, round_robin_cycle, sorted_cycle
from redis.exceptions import NoScriptError, ResponseError

from ..connections.refused_writes import refused_writes
from ..connections.script_calls import pack
from ..connections.silent_redis import expect_reply
from ..consuming.in_flight_record import InFlightRecord
from ..consuming.running_tasks import snapshot_of
from ..eta_schedule.schedule import Schedule
from ..full_redis.refused_calls import is_redis_full
from ..pod_status import log
from ..shared_with_operator import TAKE_FROM_REDIS_LUA
from .held_messages import HeldMessages, Request, Taken
from .idle_wait import IdleWait
from .list_watch import ListWatch
from .waiting_acks import WaitingAcks

TAKE_SHA = hashlib.sha1(TAKE_FROM_REDIS_LUA.encode()).hexdigest()
MAX_BATCH_SIZE = 64
REFUSED_SECONDS = 1
# An idle worker claims this often, to learn whether it is a watcher and which lists are in use.
IDLE_CLAIM_SECONDS = 10
# With the round trips, the first message of a list that is not in use waits for 250 ms at most.
IDLE_POLL_SECONDS = 0.24
# The poll interval if no connection watches one of the lists in use.
POLL_SECONDS = 0.1
# How long a claim waits for a successor. The other lists are not polled meanwhile. Redis may end it up to 100 ms late.
BLOCK_SECONDS = 0.1
# How long that claim is put off for the end of the previous step, so that it takes that acknowledgement along.
PARENT_SECONDS = 0.005

Command = Sequence[object]


class Fetcher:
    """Serves the channel for tasks of one connection."""

    def __init__(
        self, consumer: Consumer, in_flight: InFlightRecord, held: HeldMessages, schedule: Schedule, is_prefork: bool
    ) -> None:
        self.channel: Channel = consumer.task_consumer.channel
        self.hub = consumer.hub
        self.watch = ListWatch(in_flight.client, self.hub, self.channel.connection.cycle, self._wake)
        self.acks = WaitingAcks(in_flight, self.hub)
        # The request whose reply has not been read.
        self.request: Request | None = None
        # By the monotonic clock, when the next request or poll is due.
        self.due_at = 0.0
        # Whether the end of a task may let this worker take a message that it cannot have now.
        self.waits_for_capacity = False
        self.last_taken_at = 0.0
        self.sent_at = time.monotonic()
        # Whether Redis has refused the last request or poll.
        self.is_refused = False
        # Whether the latest claim has waited for a step's successor (`fetch_successor`).
        self.has_waited = False
        # Only with prefork does the end of a task wake the loop.
        self.is_prefork = is_prefork
        # The step whose successor the next claim may wait for. No connection watches the list until then.
        self._step: Any = None
        # The unread replies to commands that were pipelined ahead of the claim.
        self._replies_ahead = 0
        self._in_flight = in_flight
        self._held = held
        self._schedule = schedule
        # The schedule's keys in the latest poll.
        self._schedule_keys: list[str] = []
        self._steps: list[str] = [self.channel._q_for_pri('', step) for step in self.channel.priority_steps]
        self._is_round_robin = type(self.channel._queue_cycle) is round_robin_cycle
        # The script cannot follow an order of the application's own.
        self._is_order_known = type(self.channel._queue_cycle) in (round_robin_cycle, priority_cycle, sorted_cycle)
        self._has_sent_script = False
        # Doubles while more messages wait. So idle workers share a few messages, as they do with BRPOP.
        self.claim_size = 1
        self._has_ended_since_request = False
        default = {'properties': {'priority': consumer.app.conf.task_default_priority}}
        default_step = self.channel._q_for_pri('', self.channel._get_message_priority(default, reverse=False))
        self.idle = IdleWait(self.watch, in_flight.prefix, self._steps, default_step)
        # Until this time the worker only polls, unless a list has a message.
        self._claim_at = 0.0
        self._claimed_queues: set[str] = set()
        self._claimed_rules: dict[str, bytes] = {}
        # The queues from which the worker may claim as soon as they have a message.
        self._open_queues: list[str] = []

    def poll(self, rules: dict[str, bytes]) -> bool:
        """Checks all lists with one command. Returns False instead if a claim is due, as after a change of `rules`."""
        is_due = time.monotonic() >= self._claim_at or not self._open_queues
        if is_due or self._claimed_rules != rules or self._claimed_queues != set(self.channel.active_queues):
            self._claim_at, self._claimed_rules = 0, rules
            return False
        self._block()
        self._schedule_keys = self._schedule.keys_to_poll()
        self._send(('EXISTS', *self.idle.keys_to_poll(self._open_queues), *self._schedule_keys))
        return True

    def fetch(self, queues: list[str], limit: int, at_work: int, is_for_batch: bool = False, **fields: object) -> None:
        limit = min(limit, limit if is_for_batch else self.claim_size) if self._is_order_known else 1
        self._send(self._claim(queues, limit, at_work, self.acks.take_all(), **fields))

    def fetch_successor(self, slots: int) -> bool:
        """Sends a claim that waits for the successor of the step that was delivered last. Returns whether it has.

        The claim follows a short `BLMOVE`, which saves the round trip of a wake-up. The script grants it only if the
        next message was sent by that step, so a pod that is frozen or cut off gets no message this way.
        """
        step, self._step = self._step, None
        if step is None:
            return False
        self._claim_at = 0
        queues, at_work, in_flight = list(self.channel.active_queues), len(state.reserved_requests), self._in_flight
        key = self.idle.only_list(queues)
        if not key or at_work >= slots or step not in state.reserved_requests:
            return False
        # Acknowledgements must not wait behind BLMOVE. The claim repeats them, and its reply confirms them.
        ended = self.acks.take_all()
        acks = [('HDEL', in_flight.messages_key, *ended), ('ZREM', in_flight.index_key, *ended)] if ended else []
        block = ('BLMOVE', key, key, 'RIGHT', 'RIGHT', BLOCK_SECONDS)
        self._send(*acks, block, self._claim(queues, 1, at_work, ended, parent=step.id))
        return True

    def read(self, deliver: Callable[[Taken], None]) -> None:
        """Without a request or poll, the connection is readable only because it has ended. That raises the error."""
        connection = self.channel.client.connection
        try:
            if not self._skip_replies_ahead(connection):
                return
            reply = connection.read_response()
        except NoScriptError:
            self._has_sent_script = False
            self.abandon_request()
            return
        except ResponseError as error:  # For kombu it is a channel error, which would end the worker.
            self.abandon_request()
            self._pause_after_refusal(error)
            return
        except BaseException:
            self.channel._in_poll = None
            self.abandon_request()
            connection.disconnect()
            raise
        request, self.is_refused = self.request, False
        if request:
            messages, facts = self._held.read(request, reply)
            self._deliver_all(request, messages, facts, deliver)
            return
        if self._schedule_keys:
            self._schedule.on_polled(self.sent_at, bool(reply))
        if reply:
            self._wake(True)

    def abandon_request(self) -> None:
        if self.request:
            self._held.abandon_request()
            for tag in self.request.ended:
                self.acks.add(tag)
            self.request = None

    def on_task_ended(self) -> None:
        """A queue or key at its `maxInFlight` may have a free permit now, or a suspect may be able to run."""
        self._has_ended_since_request = True
        if self.waits_for_capacity or self._step:
            self._wake(True)

    def _claim(self, queues: list[str], limit: int, at_work: int, ended: list[str], **fields: object) -> Command:
        self._has_ended_since_request, self.has_waited = False, 'parent' in fields
        inputs = self._held.build_request(
            queues, self._steps, limit, at_work, self._is_round_robin, ended, **self.idle.request_fields, **fields
        )
        self.request = self._held.request
        script = ('EVALSHA', TAKE_SHA) if self._has_sent_script else ('EVAL', TAKE_FROM_REDIS_LUA)
        self._has_sent_script = True
        return (*script, *inputs)

    def _send(self, *commands: Command) -> None:
        """Only the reply to the last command is used."""
        channel, connection = self.channel, self.channel.client.connection
        channel._in_poll = connection
        self.sent_at = channel._brpop_sent_at = time.monotonic()
        self._replies_ahead = len(commands) - 1
        connection.send_packed_command([b''.join(pack(each, connection.encoder) for each in commands)])
        expect_reply(connection)

    def _skip_replies_ahead(self, connection: Any) -> bool:
        """Returns whether the last reply is next. If not, the loop waits until the connection is readable again."""
        while self._replies_ahead:
            self._replies_ahead -= 1
            with contextlib.suppress(ResponseError):
                connection.read_response()
            expect_reply(connection)
            if not connection.can_read():
                return False
        self.channel._in_poll = None
        return True

    def _deliver_all(
        self, request: Request, messages: list[Taken], facts: dict[str, Any], deliver: Callable[[Taken], None]
    ) -> None:
        delivered = 0
        # Without facts, the lists are empty now, and no limit, key or suspect is involved.
        may_be_step = self.is_prefork and len(messages) == 1 and not facts and self.idle.only_list(request.queues)
        try:
            if self._plan(request, messages, facts) and not may_be_step:
                self._block()
            for taken in messages:
                delivered += 1
                deliver(taken)
        except BaseException:
            self._held.abandon(each.tag for each in messages[delivered:])
            raise
        finally:
            self.request = None
        if may_be_step:
            self._step = _step_with_successor(messages[0].tag)
            if self._step:
                self.due_at = time.monotonic() + PARENT_SECONDS if len(state.reserved_requests) > 1 else 0
            else:
                self._block()

    def _pause_after_refusal(self, error: ResponseError) -> None:
        if is_redis_full(error):
            line = f'Redis is full, so the worker takes no tasks until it has free memory: {error}'
        else:
            line = f'the worker takes no tasks while Redis refuses its claims: {refused_writes.record(error)}'
        if not self.is_refused:
            log(line)
        self.is_refused, self.due_at = True, time.monotonic() + REFUSED_SECONDS

    def _wake(self, should_claim: bool) -> None:
        self.due_at = 0
        if should_claim:
            self._claim_at = 0

    def _plan(self, request: Request, messages: list[Taken], facts: dict[str, Any]) -> bool:
        """Sets when the next request is due. Returns whether a message in a list should wake the worker earlier."""
        for taken in messages:
            self.channel._queue_cycle.rotate(taken.queue)
            self.last_taken_at = time.monotonic()
        self.idle.on_reply(facts, {taken.queue + taken.step: request.first for taken in messages})
        self.claim_size = min(2 * self.claim_size, MAX_BATCH_SIZE) if 'hasMore' in facts else 1
        shut = [each for each in facts.get('limited', ()) if each['hasMessages'] and not each['count']]
        self.waits_for_capacity = bool(shut) or 'leavesSome' in facts or 'againMs' in facts
        if (
            'hasMore' in facts
            or facts.get('againMs') == 0
            or (self.waits_for_capacity and self._has_ended_since_request)
        ):
            self.due_at = 0
            return False
        waits = {each['queue']: each['againMs'] / 1000 for each in shut}
        self._claimed_queues = set(request.queues)
        # A list with a message that this worker may not take would wake it at once, again and again.
        is_held_back = 'rests' in facts or 'leavesSome' in facts
        self._open_queues = [] if is_held_back else sorted(self._claimed_queues - set(waits))
        # Messages in per-key queues are in no list, so nothing wakes the worker when one may begin.
        for_key_queues = facts.get('againMs', math.inf) / 1000
        self.due_at = self._claim_at = time.monotonic() + min(
            POLL_SECONDS if is_held_back else IDLE_CLAIM_SECONDS, for_key_queues, *waits.values()
        )
        return bool(self._open_queues)

    def _block(self) -> None:
        seconds = IDLE_POLL_SECONDS if self.idle.block(self._open_queues) else POLL_SECONDS
        self.due_at = min(self._claim_at, time.monotonic() + seconds)


def _step_with_successor(tag: str) -> TaskRequest | None:
    """The request with this tag, if it will send a further step, and the worker runs at most its parent beside it.

    A busier worker leaves the next step to whichever worker claims it first.
    """
    requests = snapshot_of(state.reserved_requests)
    step = next((each for each in requests if each.message.delivery_tag == tag), None)
    if step is None or any(each is not step and each.id != step.parent_id for each in requests):
        return None
    embed = step._payload[2]
    return step if isinstance(embed, dict) and (embed.get('chain') or embed.get('callbacks')) else None
