"""Parks messages: moves those of a queue with `perKey` or `unique` from RabbitMQ into per-key queues in Redis.

A worker does this only while the operator does not, and only one worker at a time, to keep the order. Parking takes no
slot, and Celery does not see these messages. `io/brokers/rabbitmq/in-flight/park.lua` has the rules.
"""

from __future__ import annotations

import contextlib
import json
import re
import time
from base64 import b64encode
from collections import deque
from typing import Any, Callable

from celery.worker.consumer import Consumer
from kombu.message import Message

from ..connections.redis_errors import REDIS_ERRORS
from ..consuming.instructions import Instructions
from ..consuming.message_origin import origin_of
from ..consuming.record_entries import call_of
from ..eta_schedule.entries import text_on_rabbit
from ..pod import Pod
from ..pod_status import log
from .channel_probe import ChannelProbe
from .held_messages import UNSURE_SECONDS
from .keyed_messages import KeyedMessage
from .rabbit_record import RabbitRecord, Verdict, described
from .subscriptions import Subscriptions

POLL_SECONDS = 0.4
# One worker at a time parks a queue, to keep the order. Another may take over after this long without a request.
ALONE_MS = 5000
PREFETCH_COUNT = 32
# The key of a message that was sent with a `countdown` to a quorum queue begins with the delay, in bits.
DELAY = re.compile(r'^(?:[01]\.){28}')


class Parking:
    _subscriptions: Subscriptions
    # What Celery does with a message.
    _handle: Callable[[Message], Any]

    def __init__(self, in_flight: RabbitRecord, instructions: Instructions, pod: Pod, incarnation: str) -> None:
        self._parker = {'parker': incarnation, 'aloneMs': ALONE_MS, 'exceeds': True}
        # With solo, what the worker has prefetched waits for the end of a task.
        self._prefetch_count = 1 if pod.pool_type == 'solo' else PREFETCH_COUNT
        self._in_flight = in_flight
        self._instructions = instructions
        # In the order of their arrival.
        self._waiting: list[Message] = []
        self._is_at_work = False
        self._requested_at = 0.0
        self._last_errors: dict[str, str] = {}
        # By queue, whether the last reply said that this worker should subscribe.
        self._listens: dict[str, bool] = {}
        # The last parked calls with their times and queues, and the updates about them that Redis has not received yet.
        self._parked: deque[tuple[float, tuple[str, str]]] = deque(maxlen=10_000)
        self._updates: dict[str, list[tuple[str, str]]] = {}

    def begin(self, subscriptions: Subscriptions) -> None:
        """Resets the state for a new connection. RabbitMQ has requeued the messages of the last one."""
        self._subscriptions, self._waiting, self._listens, self._requested_at = subscriptions, [], {}, 0

    def divert(self, handle: Callable[[Message], Any], before: Callable[[], None]) -> Callable[[Message], Any]:
        """Returns the handler of messages. `before` adds the older messages that the worker has."""
        self._handle = handle

        def handle_or_park(message: Message) -> Any:
            if isinstance(message, KeyedMessage) or not self._instructions.has_key_rules(origin_of(message)):
                return handle(message)
            before()
            self.add(message)
            return self.park_waiting()

        return handle_or_park

    def add(self, message: Message) -> None:
        # Restore the original headers: the launcher may have put in the real name of the task.
        message.headers = message.properties.get('application_headers') or message.headers
        if 'task' not in message.headers:
            with contextlib.suppress(Exception):
                message.decode()  # In protocol 1 the body has the id.
        self._waiting.append(message)
        self._waiting.sort(key=lambda each: each.delivery_tag)

    def park_waiting(self) -> None:
        """Never raises an error of Redis. With greenlets, a second caller leaves its messages to the first."""
        if self._is_at_work:
            return
        self._is_at_work = True
        seen: set[Message] = set()
        stuck: set[str] = set()
        try:
            while True:
                message = next((each for each in self._waiting if each not in seen), None)
                if message is None:
                    return
                seen.add(message)
                if origin_of(message) not in stuck and not self._park(message):
                    stuck.add(origin_of(message))
        except REDIS_ERRORS:
            pass  # `maintain` tries again.
        finally:
            self._is_at_work = False

    def maintain(self, queues: list[str]) -> None:
        """Subscribes to the keyed queues that nobody else is parking. Raises `REDIS_ERRORS`."""
        if not (queues or self._listens or self._waiting) or time.monotonic() - self._requested_at < POLL_SECONDS:
            return
        self._requested_at = time.monotonic()
        self.park_waiting()
        for queue in set(self._listens).difference(queues):
            self._follow(queue, False)
            del self._listens[queue]
        for queue in queues:
            self._call_park(queue, [], [])
            if self._listens[queue]:
                self._subscriptions.listen_to_park(queue, self._prefetch_count)

    def mark_acks_unconfirmed(self) -> None:
        """Reports recently parked calls after a lost connection: RabbitMQ may lose their acks and redeliver them."""
        since = time.monotonic() - UNSURE_SECONDS
        calls = [call for at, call in self._parked if at > since]
        self._parked.clear()
        self._waiting = []
        if calls:
            self._updates = {'doubted': self._updates.get('doubted', []) + calls}
            with contextlib.suppress(*REDIS_ERRORS):
                self._in_flight.park({'queue': '', **self._updates}, [], [])
                self._updates = {}

    def _park(self, message: Message) -> bool:
        """Returns whether later messages of its queue may be parked now."""
        if hasattr(message, 'probe') and not message.probe.has_reply():
            return False
        queue, reply = origin_of(message), self._try_park(message)
        verdict = Verdict(reply['verdict'])
        if verdict is Verdict.UNSURE:
            message.known_copies, message.probe = reply['copies'], ChannelProbe(message.channel)
        elif verdict is Verdict.HELD and self._subscriptions.queue_of(message):
            self._subscriptions.leave(queue)  # It uses up the prefetch count of this subscription, not of the next.
        if verdict in (Verdict.UNSURE, Verdict.SHUT, Verdict.HELD) or message not in self._waiting:
            return verdict is Verdict.HELD
        self._waiting.remove(message)
        if verdict is Verdict.NO_RULE:
            self._handle(message)
        else:
            self._acknowledge(message, verdict)
        return True

    def _try_park(self, message: Message) -> dict[str, Any]:
        queue = origin_of(message)
        query = described(message, queue, getattr(message, 'known_copies', None))
        query['priority'] = message.properties.get('priority') or 0
        reply: dict[str, Any] = self._call_park(queue, [query], [_text_of(message, queue)])['answers'][0]
        if reply['verdict'] == 'Lost':
            message.headers.update(json.loads(reply['headers']))
            reply = self._call_park(queue, [{**query, 'knowsLoss': True}], [_text_of(message, queue)])['answers'][0]
        return reply

    def _acknowledge(self, message: Message, verdict: Verdict) -> None:
        call = (call_of(message), origin_of(message))
        self._parked.append((time.monotonic(), call))
        with contextlib.suppress(Exception):  # Celery's loop notices a broken connection by itself.
            message.ack()
            if verdict is Verdict.PARKED:
                self._updates.setdefault('acknowledged', []).append(call)

    def _call_park(self, queue: str, messages: list[dict[str, Any]], texts: list[str]) -> dict[str, Any]:
        """A received message is parked even beyond the limit, because requeueing it would let others overtake it."""
        updates, self._updates = self._updates, {}
        limit = self._subscriptions.max_priority_of(queue)
        request = {'queue': queue, **self._parker, **({'maxPriority': limit} if limit else {}), **updates}
        try:
            reply = self._in_flight.park(request, messages, texts)
        except REDIS_ERRORS as error:
            if str(error) != self._last_errors.get(queue):
                self._last_errors[queue] = str(error)
                log(f'messages of {queue} cannot be moved to per-key queues in the results Redis yet: {error}')
            self._updates = {
                name: updates.get(name, []) + self._updates.get(name, []) for name in {*updates, *self._updates}
            }
            for each in messages:
                self._mark_unanswered(each['call'], queue)
            raise
        self._last_errors.pop(queue, None)
        has_rule = 'room' in reply
        if has_rule != self._instructions.has_key_rules(queue):
            self._instructions.take_rules(self._in_flight.read_rules())
        self._follow(queue, has_rule and reply['listens'])
        return reply

    def _mark_unanswered(self, call: str, queue: str) -> None:
        """Marks the message as redelivered: Redis may have parked it anyway, so the next request must check."""
        for message in self._waiting:
            if call_of(message) == call and origin_of(message) == queue:
                message.delivery_info['redelivered'] = True
                return

    def _follow(self, queue: str, listens: bool) -> None:
        """A subscription from before the rule ends too: running tasks may have used up its prefetch count."""
        if not (listens and self._listens.get(queue)):
            self._subscriptions.leave(queue)
        self._listens[queue] = listens


def keyed_queues_of(consumer: Consumer, instructions: Instructions) -> list[str]:
    """The keyed queues that the worker consumes now. Remote control may have cancelled some."""
    tasks = consumer.task_consumer
    names = list(tasks._queues) if tasks and instructions.queue_rules else []
    return [name for name in names if instructions.has_key_rules(name)]


def _text_of(message: Message, queue: str) -> str:
    """Encodes a message exactly as the operator does (`textFromAmqp`), so that both derive the same key from it."""
    payload, info = json.loads(text_on_rabbit(message, queue)), message.delivery_info
    properties = payload['properties']
    properties['delivery_info'] = {'exchange': info['exchange'], 'routing_key': DELAY.sub('', info['routing_key'])}
    if message.headers.get('redelivered') is True:
        properties['delivery_info']['redelivered'] = True
    if message.properties.get('expiration') is not None:
        properties['expiration'] = message.properties['expiration']
    if hasattr(message, 'compressed_body'):
        payload['body'] = b64encode(message.compressed_body).decode()
        payload['headers']['compression'] = message.headers['compression']
    return json.dumps(payload)
