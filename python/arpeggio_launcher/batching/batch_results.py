"""Stores the successes of a batch in one round trip, if storing them is all that Celery's tracer would do.

That includes the steps that the operator has sent, so it can take their results in one pass. Any other call is left
to the tracer, as is one with a large value or whose id has a stored state already, and all of them if Redis fails.
"""

from __future__ import annotations

import contextlib
from typing import Any, Iterator, Tuple, Union

from celery import Task, signals, states
from celery.app import trace
from celery.app.task import Context
from celery.utils.saferepr import saferepr
from kombu.exceptions import EncodeError

from .. import shared_with_operator as shared
from ..connections.redis_errors import REDIS_ERRORS
from ..large_values.results import RESULT_HEADERS, LargeResults
from ..pod import Pod
from ..request_placeholders.children import add_children
from ..results.ignored_results import IGNORED_HEADER, store_success
from ..results.one_trip_results import MAX_BYTES, OneTripResults, encode_result, stores_as_celery_does
from .batch_keys import CELERY_FIELDS
from .calls import Call, as_current

HOOKS = ('on_success', 'after_return')
# The headers of a step that the operator has sent. They ask for nothing after a success that this module omits.
STEP_HEADERS = frozenset(RESULT_HEADERS).difference([shared.BINARY_HEADER]) | {
    IGNORED_HEADER,
    shared.STEP_ID_HEADER,
    shared.FOLLOWS_HEADER,
    shared.GIVEN_VALUES_HEADER,
    shared.NAME_WORKER_HEADER,
    shared.MAY_RETRY_HEADER,
    shared.MAX_DEATHS_HEADER,
}
# Redis serves nobody else while a script runs.
MAX_TRIP_BYTES = 1 << 20
# A key with an empty text gets a copy of the result before it, as in `results/client_ids.py`.
STORE_ALL_IF_FREE = """
local stored, expiry, text = {}, ARGV[1] == '0' and {} or {'EX', ARGV[1]}
for at, key in ipairs(KEYS) do
  if ARGV[at + 1] ~= '' then
    text = redis.call('SET', key, ARGV[at + 1], 'NX', unpack(expiry)) and ARGV[at + 1]
    stored[#stored + 1] = text and 1 or 0
    if text then redis.call('PUBLISH', key, text) end
  elseif text then
    redis.call('SET', key, text, unpack(expiry))
  end
end
return stored
"""
# A key and its text.
Write = Tuple[bytes, Union[str, bytes]]


class BatchResults:
    def __init__(self, pod: Pod, one_trip: OneTripResults, large_results: LargeResults | None) -> None:
        self._pod = pod
        self._one_trip = one_trip
        self._large_results = large_results

    def store(self, task: Task, calls: list[Call], seconds: float, wants_reprs: bool) -> None:
        plain = [call for call in calls if _is_plain(task, call)]
        if not (plain and self._may_skip_tracer(task, plain[0].fields['id'])):
            return
        ignored = [call for call in plain if task.ignore_result and not call.step_id]
        for call in ignored + self._write(task, [call for call in plain if call.step_id or not task.ignore_result]):
            call.end = 0, saferepr(call.value, task.resultrepr_maxsize) if wants_reprs else None, seconds
            if signals.task_postrun.receivers:
                call.postrun = {'retval': call.value, 'state': states.SUCCESS}
        ids = ', '.join(call.fields['id'] for call in plain if call.end)
        if ids:
            trace.logger.info('Task %s[%s] succeeded in %ss, in one batch', task.name, ids, seconds)

    def _may_skip_tracer(self, task: Task, task_id: str) -> bool:
        is_watched = any(trace.task_has_custom(task, name) for name in HOOKS)
        if is_watched or signals.task_success.receivers or self._pod.options.get('resultsWithoutBackend') == 'Discard':
            return False
        return self._one_trip.can_store(task.backend, task_id) and stores_as_celery_does(task.backend)

    def _write(self, task: Task, calls: list[Call]) -> list[Call]:
        backend, stored = task.backend, []
        with contextlib.suppress(*REDIS_ERRORS):
            for sent, writes in self._trips_of(task, calls):
                keys, texts = zip(*writes)
                reply = backend.client.eval(STORE_ALL_IF_FREE, len(keys), *keys, backend.expires or 0, *texts)
                stored += [call for call, is_stored in zip(sent, reply) if is_stored]
        return stored

    def _trips_of(self, task: Task, calls: list[Call]) -> Iterator[tuple[list[Call], list[Write]]]:
        backend, size = task.backend, 0
        sent: list[Call] = []
        writes: list[Write] = []
        for call in calls:
            try:
                write = self._encode(task, backend, call)
            except EncodeError:
                write = None
            if write:
                sent.append(call)
                writes.append(write)
                size += len(write[1])
                if call.step_id and call.step_id != call.fields['id']:
                    writes.append((backend.get_key_for_task(call.step_id), ''))
            if sent and (size > MAX_TRIP_BYTES or call is calls[-1]):
                yield sent, writes
                sent, writes, size = [], [], 0

    def _encode(self, task: Task, backend: Any, call: Call) -> Write | None:
        """A step gets what the layers around the tracer would give it: its children, and its arrays inline."""
        request, about = call.request, (backend, call.fields['id'], call.value, call.request)
        if not call.step_id:
            return self._encode_if_small(*about)
        own_children = list(request.children)
        with as_current(task, request):
            add_children(task)
        try:
            return store_success(self._encode_if_small, *about)
        finally:
            request.children[:] = own_children  # The tracer may still get the call.

    def _encode_if_small(self, backend: Any, task_id: str, value: object, request: Context, *_: object) -> Write | None:
        value, key, text = encode_result(backend, task_id, value, states.SUCCESS, None, request)
        large = self._large_results
        return None if len(text) > MAX_BYTES or (large and large.is_large(backend, value, request)) else (key, text)


def _is_plain(task: Task, call: Call) -> bool:
    fields, request = call.fields, call.request
    own_headers = {name for name in fields.keys() - CELERY_FIELDS if 'arpeggio' in name}
    # Releases of Celery differ in whether the message or the task decides. The result of a step is always stored.
    is_ignoring_clear = vars(request).get('ignore_result') in (None, bool(task.ignore_result))
    return (
        (own_headers <= STEP_HEADERS if call.step_id else is_ignoring_clear and not own_headers)
        and not (isinstance(call.value, Exception) or request.callbacks or request.chain or request.chord)
        and isinstance(fields['id'], str)
    )
