"""Stores the successes of a batch in one round trip, if storing them is all that Celery's tracer would do.

Any other call is left to the tracer, as is one whose id has a stored state already, and all of them if Redis fails.
"""

from __future__ import annotations

import contextlib
from typing import Any

from celery import Task, signals, states
from celery.app import trace
from celery.utils.saferepr import saferepr
from kombu.exceptions import EncodeError

from ..connections.redis_errors import REDIS_ERRORS
from ..pod import Pod
from ..results.one_trip_results import MAX_BYTES, OneTripResults, encode_result, stores_as_celery_does
from ..step_ids import is_step_id
from .batch_keys import CELERY_FIELDS
from .calls import Call

HOOKS = ('on_success', 'after_return')
# Redis serves nobody else while a script runs.
MAX_TRIP_BYTES = 1 << 20
STORE_ALL_IF_FREE = """
local stored, expiry = {}, ARGV[1] == '0' and {} or {'EX', ARGV[1]}
for at, key in ipairs(KEYS) do
  stored[at] = redis.call('SET', key, ARGV[at + 1], 'NX', unpack(expiry)) and 1 or 0
  if stored[at] == 1 then redis.call('PUBLISH', key, ARGV[at + 1]) end
end
return stored
"""


class BatchResults:
    def __init__(self, pod: Pod, one_trip: OneTripResults) -> None:
        self._pod = pod
        self._one_trip = one_trip

    def store(self, task: Task, calls: list[Call], seconds: float, wants_reprs: bool) -> None:
        plain = [call for call in calls if _is_plain(task, call)]
        if not (plain and self._may_skip_tracer(task, plain[0].fields['id'])):
            return
        for call in plain if task.ignore_result else self._write(task.backend, plain):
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

    def _write(self, backend: Any, calls: list[Call]) -> list[Call]:
        trips: list[list[tuple[Call, bytes, str | bytes]]] = [[]]
        size, stored = 0, []
        for call in calls:
            try:
                _, key, text = encode_result(backend, call.fields['id'], call.value, states.SUCCESS, None, call.request)
            except EncodeError:
                continue
            if len(text) <= MAX_BYTES:
                if size > MAX_TRIP_BYTES:
                    trips.append([])
                    size = 0
                trips[-1].append((call, key, text))
                size += len(text)
        with contextlib.suppress(*REDIS_ERRORS):
            for trip in filter(None, trips):
                sent, keys, texts = zip(*trip)
                reply = backend.client.eval(STORE_ALL_IF_FREE, len(keys), *keys, backend.expires or 0, *texts)
                stored += [call for call, is_stored in zip(sent, reply) if is_stored]
        return stored


def _is_plain(task: Task, call: Call) -> bool:
    fields, request = call.fields, call.request
    # Releases of Celery differ in whether the message or the task decides.
    is_ignoring_clear = vars(request).get('ignore_result') in (None, bool(task.ignore_result))
    return (
        is_ignoring_clear
        and not (isinstance(call.value, Exception) or request.callbacks or request.chain or request.chord)
        and isinstance(fields['id'], str)
        and not is_step_id(fields['id'])
        and not any('arpeggio' in name for name in fields.keys() - CELERY_FIELDS)
    )
