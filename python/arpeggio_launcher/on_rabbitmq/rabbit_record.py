"""The in-flight record of a RabbitMQ worker: tracks in Redis which messages it holds, so that
redeliveries do not run twice.

`held_messages.py`, `keyed_messages.py` and `parking.py` call it. It runs the same Lua scripts as TypeScript workers.
They are in `io/brokers/rabbitmq/in-flight/`, and document their requests and replies.
"""

from __future__ import annotations

import contextlib
import json
import re
import threading
import time
import zlib
from collections import Counter
from dataclasses import dataclass
from enum import Enum
from typing import Any, Callable, Collection, ContextManager, Iterable, Iterator, NamedTuple

from kombu.message import Message

from .. import shared_with_operator as shared
from ..cluster_clock import cluster_clock
from ..connections.redis_errors import REDIS_ERRORS
from ..consuming.in_flight_record import InFlightRecord
from ..consuming.record_entries import call_of, entry_of, tag_of, was_routed
from ..full_redis.refused_calls import write_bounded
from ..suspects.losses import count_in

# The suffix of the tag of a message that RabbitMQ no longer has.
RELEASED = '!'
# Redis keeps `last_copy` ten times as long (`copies.lua`), so it cannot come and go between permits this close.
LAST_COPY_SECONDS = 60
# How many ends of unrecorded tasks wait for Redis. Their copies are dropped for seconds only.
MAX_UNRECORDED_ENDS = 1000
ENDS_WITHOUT_CHORD = re.compile(rb'"chord":\s*null\s*}\s*]\s*$')


class Verdict(Enum):
    RUN = 'Run'
    WITHDRAWN = 'Withdrawn'
    COPY = 'Copy'
    HELD = 'Held'
    ENDED = 'Ended'
    SHUT = 'Shut'
    UNSURE = 'Unsure'
    PARK = 'Park'
    PARKED = 'Parked'
    NO_RULE = 'NoRule'

    @property
    def is_entered(self) -> bool:
        return self in (Verdict.RUN, Verdict.WITHDRAWN)


class Reply(NamedTuple):
    verdict: Verdict
    again_ms: int = 0
    copies: int = 0


class Finished(NamedTuple):
    message: dict[str, Any]
    # The message for the operator to send, if any.
    text: str = ''


@dataclass
class Held:
    call: str
    queue: str
    entry: str = ''
    is_released: bool = False
    # It comes from a per-key queue (`keyed_messages.py`).
    is_keyed: bool = False
    # The operator has declared this worker dead, and emptied its record.
    is_returned: bool = False
    # It began under a permit, so its end may wait for the next batch too.
    is_batched: bool = False

    def query(self, tag: str, **more: object) -> dict[str, Any]:
        """How the scripts are told about this message."""
        return {'tag': tag, 'call': self.call, 'queue': self.queue, **more}

    def finished(self, tag: str, over_seconds: int, removes_entry: bool = True, text: str = '') -> Finished:
        return Finished(self.query(tag, overSeconds=over_seconds, leavesBook=removes_entry), text)


class Batching(NamedTuple):
    # The queues whose tasks may be recorded in batches.
    queues: Collection[str]
    # How long a reply of `record-batch.lua` is trusted.
    # A new rule or revoke takes at most this long to reach the worker.
    permit_seconds: float


class Permit(NamedTuple):
    """Lets first deliveries of these queues begin before they are recorded (`record_batcher.py`)."""

    queues: Collection[str] = ()
    # Revoked and cancelled ids, and the set members that represent revoked stamps.
    withdrawn: Collection[str] = ()
    expires_at: float = 0
    last_copy: str = ''
    # Grows whenever a copy may have begun: `last_copy` has changed, or the previous permit had long expired.
    epoch: int = 0

    def covers(self, message: Message, queue: str) -> bool:
        return queue in self.queues and not self.may_be_withdrawn(message) and time.monotonic() < self.expires_at

    def may_be_withdrawn(self, message: Message) -> bool:
        return bool(self.withdrawn) and (
            tag_of(message).rpartition('.')[0] in self.withdrawn or bool(message.headers.get('stamped_headers'))
        )


class RabbitRecord:
    """Celery's loop and the lease call this. Methods raise `REDIS_ERRORS`, unless they say otherwise."""

    def __init__(self, in_flight: InFlightRecord, pod_uid: str, start_of_results: str, batching: Batching) -> None:
        self.batching = batching
        self.permit = Permit()
        self._in_flight = in_flight
        self._batching_key = in_flight.prefix + shared.BATCHING_KEY + in_flight.incarnation
        self._record = in_flight.client.register_script(shared.RECORD_ON_RABBIT_LUA)
        self._take = in_flight.client.register_script(shared.TAKE_FROM_RABBIT_LUA)
        self._finish = in_flight.client.register_script(shared.FINISH_ON_RABBIT_LUA)
        self._keep = in_flight.client.register_script(shared.KEEP_ON_RABBIT_LUA)
        self._park = in_flight.client.register_script(shared.PARK_FROM_RABBIT_LUA)
        self._keyed_tag_prefix = shared.TAG_START + in_flight.incarnation + ':'
        worker = {'prefix': in_flight.prefix, 'pod': pod_uid, 'results': start_of_results}
        self._worker = json.dumps({**worker, 'runsEqualCalls': True})
        # What this worker really has, by tag.
        self._held: dict[str, Held] = {}
        # The next batch. It is written before any other request, which may be about the same tag.
        self._finished: list[Finished] = []
        self._unrecorded: dict[str, Message] = {}
        self._taken_by_queue: Counter[str] = Counter()
        self._lock = threading.RLock()
        self._written = threading.Condition(self._lock)
        self._is_writing = False

    def has(self, tag: str) -> bool:
        return tag in self._held

    def tag_for(self, message: Message, queue: str) -> str:
        """The tag that a message has or would get. It has a suffix if the same task of another queue came first."""
        tag = tag_of(message)
        first, suffixed = self._held.get(tag), f'{tag}+{zlib.crc32(queue.encode()):08x}'
        return suffixed if suffixed in self._held or (first and first.queue != queue) else tag

    def enter(self, message: Message, queue: str, known_copies: int | None = None) -> Reply:
        """If the task may run, the headers of its message say afterwards what happened to it before."""
        query = described(message, queue, known_copies)
        with self._lock:
            self.flush()
            tag = query['tag'] = self.tag_for(message, queue)
            entry = entry_of(message, queue)
            reply = self._call_take(query, entry)
            if reply['verdict'] == 'Lost':
                message.headers.update(json.loads(reply['headers']))
                entry = entry_of(message, queue)
                reply = self._call_take({**query, 'knowsLoss': True}, entry)
            verdict = Verdict(reply['verdict'])
            if verdict.is_entered:
                self._held[tag] = Held(query['call'], queue, entry)
        return Reply(verdict, reply.get('againMs', 0), reply.get('copies', 0))

    def enter_batched(self, message: Message, queue: str, epoch: int) -> bool:
        """Leaves the record to the next `flush`. Returns False if the permit has ended or changed. Never raises."""
        with self._lock:
            permit = self.permit
            if permit.epoch != epoch or not permit.covers(message, queue):
                return False
            self.enter_unrecorded(message, queue)
        return True

    def enter_unrecorded(self, message: Message, queue: str) -> None:
        """Like `enter_batched`, but needs no permit."""
        with self._lock:
            tag = self.tag_for(message, queue)
            self._held[tag] = Held(call_of(message), queue, is_batched=True)
            self._unrecorded[tag] = message
            self._taken_by_queue[queue] += 1

    def renew_permit(self) -> None:
        with self._lock:
            self.flush()
            if time.monotonic() >= self.permit.expires_at:
                self._write_batch(renews_permit=True)

    def end_batching(self) -> None:
        """Marks the record as complete, so that the operator may remove this pod once the record is empty."""
        with self._lock:
            self.flush()
            self.permit = self.permit._replace(queues=())
            self._in_flight.client.delete(self._batching_key)

    def record_keyed(self, tag: str, call: str, queue: str, entry: str) -> None:
        """Tracks a message that the Redis fetch script has already added to the record. Never raises."""
        task_id = call.rpartition('#')[0].rpartition('.')[0]
        with self._lock, contextlib.suppress(*REDIS_ERRORS):
            held = self._held[tag] = Held(call, queue, entry, is_keyed=True)
            self.flush()
            self._run(self._take, [held.query(tag, isLined=True, id=task_id)], [])

    def finish_keyed(self, tag: str, over_seconds: int, removes_entry: bool) -> bool:
        """Returns whether the end was written. If not, it is written before any other request."""
        with self._lock, contextlib.suppress(*REDIS_ERRORS):
            self._finished.append(self._held.pop(tag).finished(tag, over_seconds, removes_entry))
            self.flush()
            return True
        return False

    def park(self, request: dict[str, Any], messages: list[dict[str, Any]], texts: list[str]) -> dict[str, Any]:
        with self._lock:
            self.flush()
        reply: dict[str, Any] = json.loads(self._run(self._park, messages, texts, **request))
        return reply

    def knows_equal_call(self, message: Message, queue: str) -> bool:
        """Whether a call with this id and these arguments runs or has just ended. `calls.lua` describes the keys."""
        key = f'{self._in_flight.prefix}{shared.CALL_KEY}{call_of(message)}'
        return bool(self._in_flight.client.exists(key, f'{key}@{queue}'))

    def record_loss(self, message: Message, queue: str, marks: dict[str, Any]) -> None:
        """RabbitMQ requeues a message unchanged, so its next worker gets these headers from `copies.lua`."""
        key = self._in_flight.prefix + shared.LOST_KEY + tag_of(message)
        loss = json.dumps({**marks, 'arpeggio_lost_from': queue})
        write_bounded(self._in_flight.client, ('RPUSH', key, loss), ('EXPIRE', key, shared.MARKED_SECONDS))

    def read_rules(self) -> dict[bytes, bytes]:
        return dict(self._in_flight.client.hgetall(self._in_flight.prefix + shared.QUEUE_RULES_KEY))

    def check_queue(self, queue: str) -> Reply:
        """Whether a task of this queue could begin now."""
        (reply,) = json.loads(self._run(self._take, [{'queue': queue}], []))
        return Reply(Verdict(reply['verdict']), reply.get('againMs', 0))

    def release(self, tag: str) -> None:
        """Records that RabbitMQ no longer has the message of a task that still runs."""
        with self._lock:
            self.flush()
            held = self._held[tag]
            self._run(self._keep, [held.query(tag, isReleasing=True)], [held.entry])
            held.is_released, held.is_returned = True, False

    def finish_batched(self, tag: str, over_seconds: int) -> bool:
        """Leaves the end of a task to the next `flush`. Returns False if it needs `finish` instead. Never raises."""
        with self._lock:
            held = self._held[tag]
            if not held.is_batched or held.is_released:
                return False
            del self._held[tag]
            self._unrecorded.pop(tag, None)
            if held.entry or self._is_writing or self.permit.queues or len(self._finished) < MAX_UNRECORDED_ENDS:
                self._finished.append(held.finished(tag, over_seconds))
        return True

    def finish(self, tag: str, over_seconds: int) -> None:
        """`over_seconds`: for how long a copy must not run; 0 if the task is to run again. Never raises."""
        with self._lock:
            held = self._held.pop(tag)
            self._unrecorded.pop(tag, None)
            text = _sendable(held.entry) if held.is_released and not over_seconds else ''
            self._finished.append(held.finished(tag, over_seconds, text=text))
            with contextlib.suppress(*REDIS_ERRORS):
                self.flush()

    def prolong(self, ended: Iterable[tuple[str, Held]], over_seconds: int) -> None:
        """Extends how long copies of these ended tasks, given with their tags, must not run. Never raises."""
        with self._lock, contextlib.suppress(*REDIS_ERRORS):
            self._finished += [
                held.finished(tag, over_seconds, removes_entry=False)
                for tag, held in ended
                if not (self.has(tag) and self._held[tag].queue == held.queue)
            ]
            self.flush()

    def call_under(self, tag: str) -> Held:
        """Only the call and its queue, since the entry may be large."""
        held = self._held[tag]
        return Held(held.call, held.queue)

    def flush(self) -> None:
        """Writes the pending changes, after any that `flush_in_background` is writing."""
        with self._lock:
            self._written.wait_for(lambda: not self._is_writing)
            self._write_batch(bool(self._taken_by_queue))

    def flush_in_background(self) -> None:
        """Lets `enter_batched` and `finish_batched` proceed while it waits for Redis. Only one thread may call it."""
        with self._lock:
            self._write_batch(bool(self._taken_by_queue), self._unlocked)

    def compare(self) -> None:
        """Reconciles the record with what this worker holds. Redis may have lost its last writes, or all its data."""
        with self._lock:
            self.flush()
            recorded = {tag.decode() for tag in self._in_flight.client.hkeys(self._in_flight.messages_key)}
            unknown = [tag for tag in recorded if not self.has(tag.rstrip(RELEASED))]
            self._finished += [
                self._recover_lost_end(tag) for tag in unknown if not tag.startswith(self._keyed_tag_prefix)
            ]
            self.flush()
            lacking = {
                tag: held
                for tag, held in self._held.items()
                if not held.is_returned and (tag + RELEASED if held.is_released else tag) not in recorded
            }
            if lacking:
                self._enter_again(lacking)

    @contextlib.contextmanager
    def _unlocked(self) -> Iterator[None]:
        self._is_writing = True
        self._lock.release()
        try:
            yield
        finally:
            self._lock.acquire()
            self._is_writing = False
            self._written.notify_all()

    def _write_batch(
        self, renews_permit: bool, waiting: Callable[[], ContextManager[None]] = contextlib.nullcontext
    ) -> None:
        """Ends come first, because a running task may have the same tag. Later changes stay for the next batch."""
        finished, begun = list(self._finished), dict(self._unrecorded)
        running, taken = {tag: self._held[tag] for tag in begun}, self._taken_by_queue.copy()
        try:
            with waiting():
                if finished:
                    self._run(self._finish, *zip(*finished))
                    del self._finished[: len(finished)]
                if not renews_permit:
                    return
                self._write_begun(running, begun, taken)
        except BaseException:
            self.permit = self.permit._replace(queues=())
            raise
        self._unrecorded = {tag: each for tag, each in self._unrecorded.items() if begun.get(tag) is not each}
        self._taken_by_queue -= taken

    def _write_begun(self, running: dict[str, Held], begun: dict[str, Message], taken: Counter[str]) -> None:
        """Also renews the permit. Most short tasks have ended by now, and never need an entry."""
        for tag, held in running.items():
            held.entry = entry_of(begun[tag], held.queue)
        messages = [held.query(tag) for tag, held in running.items()]
        entries = [held.entry for held in running.values()]
        request = {'taken': taken, 'queues': list(self.batching.queues), 'incarnation': self._in_flight.incarnation}
        previous, requested_at = self.permit, time.monotonic()
        reply = json.loads(self._run(self._record, messages, entries, **request).decode(errors='replace'))
        last_copy = f'{self._in_flight.connections} {reply["lastCopy"]}'  # After a reconnect, Redis may have lost it.
        is_outdated = requested_at >= previous.expires_at + LAST_COPY_SECONDS
        may_have_missed_copy = last_copy != previous.last_copy or is_outdated
        self.permit = Permit(
            queues=reply['queues'],
            withdrawn=frozenset(reply['withdrawn']),
            expires_at=requested_at + self.batching.permit_seconds,
            last_copy=last_copy,
            epoch=previous.epoch + may_have_missed_copy,
        )

    def _recover_lost_end(self, tag: str) -> Finished:
        """Redis has lost the end of a task, and probably its result. If anybody waits for that, it runs again."""
        entry = '' if tag in self._in_flight.acknowledged_early else self._in_flight.entry_of(tag).decode()
        headers = json.loads(entry)[0]['headers'] if entry else {}
        is_awaited = bool(entry) and (not headers.get('ignore_result') or headers.get('group'))
        return Finished({'tag': tag.rstrip(RELEASED), 'leavesBook': True}, _sendable(entry) if is_awaited else '')

    def _enter_again(self, lacking: dict[str, Held]) -> None:
        messages = [
            held.query(tag, isReleased=held.is_released, isLined=held.is_keyed) for tag, held in lacking.items()
        ]
        are_kept = json.loads(self._run(self._keep, messages, [held.entry for held in lacking.values()]))
        for held, is_kept in zip(lacking.values(), are_kept):
            held.is_returned = not is_kept

    def _call_take(self, query: dict[str, Any], entry: str) -> dict[str, Any]:
        now_ms = cluster_clock.expiry_now_ms()
        try:
            replies: list[dict[str, Any]] = json.loads(self._run(self._take, [query], [entry], nowMs=now_ms))
        except REDIS_ERRORS:
            # Perhaps only the reply was lost. Remove the entry, or every copy would wait for this worker.
            self._finished.append(Held(query['call'], query['queue']).finished(query['tag'], 0))
            raise
        return replies[0]

    def _run(self, script: Any, messages: Iterable[dict[str, Any]], texts: Iterable[str], **more: Any) -> Any:
        request = json.dumps({'now': round(time.time(), 3), 'messages': list(messages), **more}, ensure_ascii=False)
        return script(
            keys=[self._in_flight.messages_key, self._in_flight.index_key], args=[self._worker, request, *texts]
        )


def may_be_copy(message: Message) -> bool:
    """Whether this may be a redelivery. The operator marks what it republishes, since RabbitMQ sees a new message."""
    deliveries = count_in(message.headers, shared.DELIVERIES_HEADER)
    is_sent_again = deliveries == 0 or (deliveries is not None and message.headers.get('redelivered') is True)
    return bool(message.delivery_info.get('redelivered')) or is_sent_again


def described(message: Message, queue: str, known_copies: int | None) -> dict[str, Any]:
    """What the scripts need to tell a copy from a new call."""
    tag = tag_of(message)
    query: dict[str, Any] = {'tag': tag, 'call': call_of(message), 'id': tag.rpartition('.')[0], 'queue': queue}
    if known_copies is not None:
        query['knownCopies'] = known_copies
    if isinstance(message.headers.get(shared.BEAT_SENDING_HEADER), str):
        query['sending'] = message.headers[shared.BEAT_SENDING_HEADER]
    if may_be_copy(message):
        end = message.body[-100:]
        has_no_chord = ENDS_WITHOUT_CHORD.search(end.encode() if isinstance(end, str) else bytes(end))
        query.update(isAgain=True, endsWithResult=bool(has_no_chord) and not was_routed(message))
    return query


def _sendable(entry: str) -> str:
    """The message for the operator to send. It is marked as a possible copy, since RabbitMQ may have it too."""
    message = json.loads(entry)[0]
    message['headers'][shared.SENT_ANEW_HEADER] = True
    return json.dumps(message)
