"""Notes in the books which messages of RabbitMQ this worker holds.

A message stays unacknowledged until its task has ended, so RabbitMQ itself returns what a gone worker had. The books
say who runs it. A message that comes a second time waits while they name somebody else: either that worker lives and
only lost its connection, or the operator will close its books and record the death.

If a connection breaks before the message is in the books, the copy may begin first. The overtaken message looks like a
new call with the same id, except that its channel is dead. So once a copy has begun, an equal message waits until
RabbitMQ has answered on its channel.
"""

from __future__ import annotations

import contextlib
import hashlib
import json
import time
from base64 import b64encode
from collections import deque
from enum import Enum
from typing import Any, Callable

from celery.worker.request import Request
from kombu.message import Message

from .. import shared_with_operator as shared
from ..books_of_held_messages import Books
from ..dead_letters import message_in
from ..servers import REDIS_ERRORS
from ..suspects.losses import count_in
from .beat_copies import is_second_copy
from .channel_probe import ChannelProbe

# The marks of ended tasks, by the time until which a copy must not run. Only Celery workers write this key.
DONE_KEY = 'arp:done'
# Followed by a mark: how many copies of that message have begun.
COPIES_KEY = 'arp:copies-begun:'
COPIES_SECONDS = 600
# Stands between the tag and the digest in the mark of a message.
BEFORE_DIGEST = '#'
# Together with the body, these headers tell a task from its replacement, which has the same id and retries.
TELLING_HEADERS = ('task', 'parent_id', 'replaced_task_nesting', 'eta')
# Ends the tag of a message that RabbitMQ no longer has.
RELEASED = '!'
LOST_ACK_SECONDS = 86_400
# A connection without an answer is given up by then.
UNSURE_SECONDS = 120

# With an entry, a message that may run enters the books in the same step.
JUDGE = """
local ownBooks, index, done, allBooks, lost, copies = unpack(KEYS)
local startOfBooks, tag, releasedTag, now, hasDigests, mark, isCopy, knownCopies, copiesSeconds, entry = unpack(ARGV)
local function has(member) return (tonumber(redis.call('ZSCORE', done, member)) or 0) > tonumber(now) end
local function refuse(verdict, detail)
  -- The limits of its queue may have entered it.
  if redis.call('HDEL', ownBooks, tag) == 1 then redis.call('ZREM', index, tag) end
  return {verdict, detail or ''}
end
if isCopy == '1' then
  if has(mark) or (has(tag) and not has(hasDigests)) then return refuse('Done') end
  for _, name in ipairs(redis.call('HKEYS', allBooks)) do
    local books = startOfBooks .. name
    if books ~= ownBooks and redis.call('HEXISTS', books, tag) + redis.call('HEXISTS', books, releasedTag) > 0 then
      return refuse('Held')
    end
  end
end
local begun = redis.call('GET', copies)
if begun and begun ~= knownCopies then return refuse('Unsure', begun) end
if entry == '' then return {'Run', isCopy == '1' and redis.call('LINDEX', lost, -1) or ''} end
redis.call('HSET', ownBooks, tag, entry)
redis.call('ZADD', index, now, tag)
redis.call('ZREM', done, tag, mark) -- Somebody wants it to run again.
redis.call('DEL', lost)
if isCopy == '1' then redis.call('SET', copies, (begun or 0) + 1, 'EX', copiesSeconds) end
return {'Run', ''}
"""


class Verdict(Enum):
    RUN = 'Run'
    HELD = 'Held'
    DONE = 'Done'


class HeldMessages:
    """A message that is in the books has the attributes `book_tag`, `mark` and `entered_at`."""

    def __init__(self, books: Books, done_seconds: float) -> None:
        self._books = books
        self._done_seconds = done_seconds
        self._done_key = books.prefix + DONE_KEY
        self._judge = books.client.register_script(JUDGE)
        self._tags: set[str] = set()
        # The marks of the last acknowledged messages, each with its time.
        self._acknowledged: deque[tuple[float, str]] = deque(maxlen=10_000)
        # Messages that Celery's loop is about to settle, and whether each goes back to its queue.
        self._expected: dict[Message, bool] = {}

    def has(self, message: Message) -> bool:
        """Whether this worker runs the task of this message or of a copy, or has yet to note its end."""
        return tag_of(message) in self._tags

    def judge(self, message: Message, has_limits: bool) -> Verdict:
        """If the task may run, the headers of its message say afterwards what happened to it before."""
        if is_second_copy(self._books, message, tag_of(message)):
            return Verdict.DONE
        if self.has(message) or (hasattr(message, 'probe') and not message.probe.is_answered()):
            return Verdict.HELD
        # A message that `enter` refuses would have used up a start of its queue.
        return self._ask_books(message) if has_limits or _may_be_copy(message) else Verdict.RUN

    def enter(self, message: Message, queue: str) -> Verdict:
        """Has the last word, because another worker may have begun the task since `judge`."""
        verdict = self._ask_books(message, entry_of(message, queue))
        if verdict is Verdict.RUN:
            message.book_tag, message.entered_at = tag_of(message), time.monotonic()
            self._tags.add(message.book_tag)
        return verdict

    def remove(self, message: Message, done_seconds: float = 0) -> None:
        """`done_seconds`: for how long a copy of the message must not run."""
        tag, message.book_tag = message.book_tag, None
        try:
            with self._books.client.pipeline() as pipe:
                if done_seconds:
                    now = time.time()
                    pipe.zremrangebyscore(self._done_key, 0, now)
                    pipe.zadd(self._done_key, dict.fromkeys(_members_for(message.mark), now + done_seconds))
                self._books.remove(pipe, tag)
                pipe.execute()
        except REDIS_ERRORS:
            self._books.to_remove.add(tag)
        self._tags.discard(tag.rstrip(RELEASED))

    def release(self, message: Message) -> None:
        """Notes that from now on only the books have the message of a task that still runs."""
        tag = message.book_tag
        message.entry = self._books.entry_of(tag)
        with self._books.client.pipeline() as pipe:
            self._books.add(pipe, tag + RELEASED, message.entry)
            self._books.remove(pipe, tag)
            pipe.execute()
        message.book_tag = tag + RELEASED

    def acknowledge_released(self, message: Message) -> None:
        try:
            Message.ack(message)  # The method of the base class, which is not replaced.
            self._acknowledged.append((time.monotonic(), message.mark))
        except Exception:  # The connection broke while the task ran, so RabbitMQ has sent a copy.
            message.has_copy = True

    def acknowledge(self, ack: Callable[..., None], message: Message, multiple: bool = False) -> None:
        self._settle(message, lambda: ack(message, multiple), returns=False)

    def reject(self, reject: Callable[..., None], message: Message, requeue: bool = False) -> None:
        self._settle(message, lambda: reject(message, requeue), returns=requeue)

    def doubt_acknowledgements(self) -> None:
        """A RabbitMQ that was killed has not stored what it heard last. It will send these messages again."""
        since = time.monotonic() - UNSURE_SECONDS
        members = [each for at, mark in list(self._acknowledged) if at > since for each in _members_for(mark)]
        self._acknowledged.clear()
        if members:
            with contextlib.suppress(*REDIS_ERRORS):
                self._books.client.zadd(self._done_key, dict.fromkeys(members, time.time() + LOST_ACK_SECONDS))

    def expect(self, request: Request, returns: bool) -> None:
        if getattr(request.message, 'book_tag', None):
            self._expected[request.message] = returns

    def settle_expected(self) -> None:
        """When the connection breaks, kombu may drop the calls that wait in its loop, acknowledgements included."""
        for message, returns in list(self._expected.items()):
            with contextlib.suppress(*REDIS_ERRORS):
                self._settle(message, _fail_without_connection, returns)
                message.is_settled = True

    def _ask_books(self, message: Message, entry: str = '') -> Verdict:
        books, prefix, tag, message.mark = self._books, self._books.prefix, tag_of(message), _mark_of(message)
        keys = [books.messages_key, books.index_key, self._done_key, prefix + shared.BOOKS_KEY]
        keys += [prefix + shared.LOST_KEY + tag, prefix + COPIES_KEY + message.mark]
        args = [prefix + shared.BOOK_MESSAGES_KEY, tag, tag + RELEASED, time.time(), tag + BEFORE_DIGEST, message.mark]
        args += [int(_may_be_copy(message)), getattr(message, 'known_copies', ''), COPIES_SECONDS, entry]
        verdict, detail = (each.decode() for each in self._judge(keys=keys, args=args))
        if verdict == 'Unsure':
            message.known_copies, message.probe = detail, ChannelProbe(message.channel)
            return Verdict.HELD
        message.headers.update(json.loads(detail or '{}'))
        return Verdict(verdict)

    def _settle(self, message: Message, tell_rabbitmq: Callable[[], None], returns: bool) -> None:
        self._expected.pop(message, None)
        if not getattr(message, 'book_tag', None):
            return None if hasattr(message, 'is_settled') else tell_rabbitmq()
        if message.book_tag.endswith(RELEASED):
            has_copy = hasattr(message, 'has_copy')
            if returns and not has_copy:
                self._books.client.rpush(self._books.prefix + shared.SEND_AGAIN_KEY, message_in(message.entry.decode()))
            return self.remove(message, LOST_ACK_SECONDS if has_copy and not returns else 0)
        done_seconds = self._done_seconds
        try:
            tell_rabbitmq()
            if not returns:
                self._acknowledged.append((time.monotonic(), message.mark))
        except Exception:  # The connection broke while the task ran, so RabbitMQ sends the message again.
            done_seconds = LOST_ACK_SECONDS
        return self.remove(message, 0 if returns else done_seconds)


def tag_of(message: Message) -> str:
    """Celery's retries have the same id, and are messages of their own. In protocol 1 the body has both values."""
    body = message._decoded_cache  # Empty if the body cannot be read.
    said = {**body, **message.headers} if isinstance(body, dict) else message.headers
    return '{}.{}'.format(said.get('id'), said.get('retries') or 0)


def may_be_repeated_call(message: Message) -> bool:
    """Whether this is a first delivery, although the copy of an equal message has begun."""
    return hasattr(message, 'probe') and not _may_be_copy(message)


def _may_be_copy(message: Message) -> bool:
    """The operator counts no deliveries on a message that it sends again for lack of a confirmation."""
    return bool(message.delivery_info.get('redelivered')) or count_in(message.headers, shared.DELIVERIES_HEADER) == 0


def _mark_of(message: Message) -> str:
    """The same for all copies of a message, and different for another call with the same tag."""
    digest = hashlib.sha256(repr([message.headers.get(name) for name in TELLING_HEADERS]).encode())
    digest.update(_body_of(message))
    if shared.SENT_AGAIN_HEADER in message.headers:  # A dead letter that is sent again is another call.
        digest.update(repr(message.headers[shared.SENT_AGAIN_HEADER]).encode())
    return tag_of(message) + BEFORE_DIGEST + digest.hexdigest()[:16]


def _members_for(mark: str) -> tuple[str, str, str]:
    """Older launchers know only the bare tag. The second member says that the bare tag is not from one of them."""
    tag = mark.rpartition(BEFORE_DIGEST)[0]
    return tag, tag + BEFORE_DIGEST, mark


def _body_of(message: Message) -> bytes:
    return message.body.encode() if isinstance(message.body, str) else bytes(message.body)


def _fail_without_connection() -> None:
    raise ConnectionError


def sendable_headers(message: Message) -> dict[str, Any]:
    """The headers that fit `message.body`, which kombu has decompressed if it could. RabbitMQ counts returns anew."""
    stale = ('x-delivery-count', 'x-acquired-count', *([] if message.errors else ['compression']))
    return {name: value for name, value in message.headers.items() if name not in stale}


def entry_of(message: Message, queue: str) -> str:
    """The message as it would be on Redis, which is what the operator reads."""
    names = ('correlation_id', 'reply_to', 'priority')
    properties = {
        'priority': 0,
        **{name: message.properties[name] for name in names if message.properties.get(name) is not None},
        'delivery_mode': 2,
        'body_encoding': 'base64',
        'delivery_tag': tag_of(message),
        'delivery_info': {'exchange': '', 'routing_key': queue},
    }
    payload = {
        'body': b64encode(_body_of(message)).decode(),
        'content-type': message.content_type,
        'content-encoding': message.content_encoding,
        'headers': sendable_headers(message),
        'properties': properties,
    }
    return json.dumps([payload, '', queue], default=str)
