"""Moves messages atomically between the Redis lists of queues and this worker's in-flight record.

That record is the Redis hash of its unacknowledged messages. The fetchers build their requests and parse the replies
here. After a lost reply or a failover, `compare_record` requeues what the worker never received. TypeScript workers
call the same scripts, and `io/brokers/redis/in-flight/claim.lua` documents the inputs and the reply.
"""

from __future__ import annotations

import json
import re
import threading
from typing import Any, Callable, Iterable, NamedTuple, Sequence

from .. import shared_with_operator as shared
from ..cluster_clock import cluster_clock
from ..consuming.in_flight_record import InFlightRecord
from ..consuming.stored_revokes import remember_revoked
from ..dead_letters.writer import message_in

# No further message is added to a reply of this size. Redis serves nobody else while it copies them.
MAX_BYTES = 1 << 20
TAG = re.compile(r'[^:]*:[^:]*:(?P<queue>.+):(?P<number>\d+)', re.DOTALL)


class Request(NamedTuple):
    """Sent to the Lua script as JSON, so the script depends on these field names."""

    queues: Sequence[str]
    steps: Sequence[str]
    first: int
    most: int
    atWork: int
    ended: Sequence[str]


class Taken(NamedTuple):
    tag: str
    queue: str
    # The priority suffix of the list that it came from.
    step: str
    text: bytes


class HeldMessages:
    """Only the thread of Celery's consumer builds requests and reads replies. Any thread may abandon and compare."""

    def __init__(self, in_flight: InFlightRecord, uses_wake_lists: bool = False) -> None:
        # The request whose reply has not been read.
        self.request: Request | None = None
        self._in_flight = in_flight
        self._head = shared.TAG_START + in_flight.incarnation + ':'
        self._void_key = in_flight.prefix + shared.VOID_KEY + in_flight.incarnation
        self._worker = {round_robin: self._worker_input(round_robin, uses_wake_lists) for round_robin in (False, True)}
        self._list_tags = in_flight.client.register_script(shared.LIST_TAGS_LUA)
        self._requeue_script = in_flight.client.register_script(shared.REQUEUE_LUA)
        # Of the tags below this number, `InFlightRecord.held` has those that the worker holds. Others are on their way.
        self._known_below = 0
        self._void_below = 0
        # The record is compared when one of these two numbers has grown.
        self._doubts = 0
        self._compared = (self._doubts, in_flight.connections)
        self._comparing = threading.Lock()

    def build_request(
        self,
        queues: Sequence[str],
        steps: Sequence[str],
        most: int,
        at_work: int,
        is_round_robin: bool,
        ended: list[str],
        **fields: object,
    ) -> list[Any]:
        """Returns the arguments of the script. `ended`: tags of `InFlightRecord.to_remove` that it also removes."""
        self.abandon_request()
        self.request = Request(queues, steps, self._known_below, most, at_work, ended)
        in_flight = self._in_flight
        request = json.dumps({**self.request._asdict(), **fields, 'nowMs': cluster_clock.expiry_now_ms()})
        return [2, in_flight.messages_key, in_flight.index_key, self._worker[is_round_robin], request]

    def read(self, request: Request, reply: list[Any]) -> tuple[list[Taken], dict[str, Any]]:
        """Returns the messages, which this worker holds from now on, and the metadata of the reply."""
        messages = []
        for number, (list_index, text) in enumerate(zip(reply[1::2], reply[2::2]), request.first):
            step, queue = divmod(list_index, len(request.queues))
            name = request.queues[queue]
            messages.append(Taken(f'{self._head}{name}:{number}', name, request.steps[step], text))
        self._in_flight.held.update(each.tag for each in messages)
        self._known_below, self.request = request.first + request.most, None
        facts = json.loads(reply[0])
        self._in_flight.is_freeing_slots = 'makesRoom' in facts
        if 'throttles' in facts:
            self._in_flight.throttled_queues.update(facts['throttles'])
        if 'withdrawn' in facts:
            remember_revoked(messages[at].text for at in facts['withdrawn'])
        if 'lined' in facts:
            self._in_flight.early.record_keyed((messages[at].tag for at in facts['lined']), self._in_flight.held)
        if 'keepsEnded' not in facts:
            self._in_flight.to_remove.difference_update(request.ended)
            self._in_flight.held.difference_update(request.ended)
        return messages, facts

    def abandon_request(self) -> None:
        """Abandons the open request. Redis may have moved messages into the record for it, or may still do so."""
        if self.request:
            self._known_below = self._void_below = self.request.first + self.request.most
            self.abandon([])
            self.request = None

    def abandon(self, tags: Iterable[str]) -> None:
        """Stops holding these messages. If the record still has them, the next comparison requeues them."""
        self._in_flight.held.difference_update(tags)
        self._doubts += 1

    def is_unsure(self) -> bool:
        return self._compared != (self._doubts, self._in_flight.connections)

    def compare_record(self, list_of: Callable[[str, bytes], str]) -> None:
        """Requeues recorded messages that the worker does not hold, to the front of the list that `list_of` names.

        A reply may have been lost, or a requeue may have failed. And after a failover, the new master may not know that
        a task has ended. It may lack the result as well, so that task runs again, unless it was acknowledged early.
        """
        if not self.is_unsure():
            return
        with self._comparing:
            in_flight, state = self._in_flight, (self._doubts, self._in_flight.connections)
            for tag, queue in reversed(self._unknown()):
                entry = in_flight.entry_of(tag)
                if tag in in_flight.acknowledged_early:
                    in_flight.forget(tag)
                elif entry:
                    text = _text_in(entry)
                    self.requeue(tag, queue, list_of(queue, text), text)
            self._compared = state

    def requeue(self, tag: str, queue: str, list_name: str, text: bytes) -> None:
        """Moves a message from the in-flight record to the front of a list."""
        in_flight = self._in_flight
        move = [tag, in_flight.prefix + list_name, in_flight.prefix + shared.WAKE_LIST_KEY + queue, text]
        self._requeue_script(keys=[in_flight.messages_key, in_flight.index_key], args=move)
        in_flight.held.discard(tag)

    def _unknown(self) -> list[tuple[str, str]]:
        """The recorded tags that the worker does not hold, with their queues, in the order in which they were taken."""
        in_flight, known_below = self._in_flight, self._known_below
        request = {'podHead': self._head, 'void': self._void_key, 'voidBelow': self._void_below}
        tags = [tag.decode() for tag in self._list_tags(keys=[in_flight.messages_key], args=[json.dumps(request)])]
        found = [TAG.fullmatch(tag) for tag in tags if tag not in in_flight.held and tag not in in_flight.to_remove]
        numbered = sorted((int(each['number']), each[0], each['queue']) for each in found if each)
        return [(tag, queue) for number, tag, queue in numbered if number < known_below]

    def _worker_input(self, is_round_robin: bool, uses_wake_lists: bool) -> str:
        in_flight, prefix = self._in_flight, self._in_flight.prefix
        worker = {
            'tagHead': self._head,
            'lists': prefix,
            'marks': prefix + shared.WITHDRAWN_KEY,
            'rest': in_flight.cordon_key,
            'deaths': prefix + shared.DEATHS_KEY,
            'rules': prefix + shared.QUEUE_RULES_KEY,
            'void': self._void_key,
            'enlisting': in_flight.enlisting,
            'takesTurns': is_round_robin,
            'mostBytes': MAX_BYTES,
            **({'bells': prefix + shared.WAKE_LIST_KEY} if uses_wake_lists else {}),
        }
        return json.dumps(worker, separators=(',', ':'))


def _text_in(entry: bytes) -> bytes:
    """The bytes that were in the list. The record stores them as a JSON string if they are not a JSON object."""
    decoded = entry.decode(errors='surrogateescape')
    text = json.loads(message_in(decoded)) if decoded.startswith('["') else decoded[1 : decoded.rindex(', "", "')]
    return str(text).encode(errors='surrogateescape')
