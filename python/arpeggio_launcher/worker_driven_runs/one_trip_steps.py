"""Ends a successful step of a worker-driven run in one round trip to Redis, instead of three.

One script claims the step's end and, only if that is granted, pushes the next steps and stores the result
(`io/worker-driven-runs/redis/end-steps.lua`). Celery builds those messages before it stores the result, so
`prepared_sending.py` holds them until then. `OneTripSteps.can_end` decides which steps end like this. If the script
declines or fails, `step_endings.py` claims, sends and stores one after the other, as for any other step.
"""

from __future__ import annotations

import json
from typing import Any, Callable, Iterator, NamedTuple

from celery import Task, states
from celery.app.task import Context
from celery.backends.redis import RedisBackend
from kombu.exceptions import EncodeError
from kombu.utils.encoding import ensure_bytes
from redis import Redis

from arpeggio_celery.prepared import ORIGINAL_OPTION
from arpeggio_celery.shared_with_operator import PREPARED_OPTION

from ..connections.redis_errors import REDIS_ERRORS
from ..connections.servers import Servers
from ..large_values.results import may_be_stored
from ..request_placeholders.successors import has_edited_successors
from ..results.one_trip_results import OneTripResults, encode_result, stores_as_celery_does
from ..results.result_store import call_with_retries
from ..results.step_claims import SUCCEEDED, CanvasStep, request_of_run, seconds_of_copy
from ..shared_with_operator import END_STEPS_LUA, MAX_ONE_TRIP_RESULT_BYTES


class HeldMessage(NamedTuple):
    list_key: str
    envelope: str
    # Sends the message without the script.
    send: Callable[[], None]


class PendingEnd:
    """A success that is not claimed yet."""

    def __init__(self, task: Task, request: Context, step: CanvasStep) -> None:
        self.task = task
        self.step = step
        self.messages: list[HeldMessage] = []
        # Celery changes these two as it sends the next steps.
        self.chain = request.chain and list(request.chain)
        self.children = list(request.children)
        # The text of the step's result, as the script got it. It has the time, so no other execution stores the same.
        self.result: str | bytes | None = None

    def is_stored(self, backend: RedisBackend, task_id: str) -> bool:
        """Whether the script has stored the result, and so has sent the messages too."""
        stored = call_with_retries(backend.get, backend.get_key_for_task(task_id))
        return self.result is not None and stored == ensure_bytes(self.result)


class OneTripSteps:
    def __init__(self, servers: Servers, broker: Redis, results: OneTripResults) -> None:
        self._is_one_redis = servers.is_one_redis()
        self._results = results
        self._script = broker.register_script(END_STEPS_LUA)
        self._location = {
            'prefix': servers.results_prefix,
            'brokerDb': _database_of(broker),
            'resultsDb': _database_of(servers.connect_to_results()),
        }

    def can_end(self, task: Task, request: Context, outcome: str, value_bytes: int) -> bool:
        """Whether the script does all that Celery and the app would do for this end."""
        backend, callbacks = task.backend, request.callbacks or ()
        return (
            outcome == SUCCEEDED
            and self._is_one_redis
            and not request.chord
            # Celery sends several callbacks as a group.
            and len(callbacks) <= 1
            and all(map(_is_plain, [*callbacks, *(request.chain or ())[-1:]]))
            # After a takeover such an edit must fail the task, before it has returned to Celery.
            and not has_edited_successors(request)
            and self._results.can_store(backend, request.id)
            and stores_as_celery_does(backend)
            # Scripts read the state in a result.
            and backend.serializer == 'json'
            and not getattr(backend, 'compression', None)
            and not may_be_stored(request)
            and value_bytes <= MAX_ONE_TRIP_RESULT_BYTES
        )

    def end(self, pending: PendingEnd, backend: RedisBackend, request: Context, value: object) -> bool:
        """False if the script has done nothing, or its reply is lost. A claim or the result tells the two apart."""
        step, messages = pending.step, pending.messages
        try:
            results, texts = zip(*_results_of(step, backend, request, value))
            pending.result = texts[-1]
            if len(texts[-1]) > MAX_ONE_TRIP_RESULT_BYTES:  # With `result_extended` it has the arguments too.
                return False
            lists = [{'list': each.list_key} for each in messages]
            ended = {'uid': step.header['uid'], 'index': step.plan_index, 'messages': lists, 'results': results}
            call = json.dumps({**self._location, 'steps': [ended]})
            return bool(self._script(args=[call, *(each.envelope for each in messages), *texts])[0] == b'Ended')
        except (EncodeError, *REDIS_ERRORS):
            return False


def _results_of(
    step: CanvasStep, backend: RedisBackend, request: Context, value: object
) -> Iterator[tuple[dict[str, Any], str | bytes]]:
    """The results under the id of the canvas, the id of the message and the encoded id, as the script takes them."""
    seconds = backend.expires or 0
    for each in (request_of_run(step), request) if 'children' in step.header else (request,):
        _, key, text = encode_result(backend, each.id, value, states.SUCCESS, None, each)
        yield {'key': key.decode(), 'ttl': seconds}, text
    if step.encoded_id != request.id:
        key = backend.get_key_for_task(step.encoded_id)
        yield {'key': key.decode(), 'ttl': seconds_of_copy(seconds), 'isSilent': True}, text


def _is_plain(sig: Any) -> bool:
    """Whether a successor is one message that needs no router or hook. Groups and chords are not prepared."""
    options = sig.get('options') or ()
    return PREPARED_OPTION in options and ORIGINAL_OPTION not in options


def _database_of(client: Redis) -> int:
    return int(client.connection_pool.connection_kwargs.get('db') or 0)
