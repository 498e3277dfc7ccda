"""Recognizes a redelivered step that has ended, or whose run has. A first delivery needs no call to Redis.

`core/tasks/execution/redelivered-step.ts` has the same rule.
"""

from __future__ import annotations

from celery.worker.request import Request
from redis import Redis

from ..attempts.record import start_of_results
from ..connections.redis_errors import REDIS_ERRORS
from ..results.step_claims import canvas_step_of, compressed_state_at
from ..shared_with_operator import HAS_STEP_ENDED_LUA, KEY_HEADER, SENT_AGAIN_HEADER
from ..step_ids import step_id_of


class EndedSteps:
    def __init__(self, results: Redis, results_prefix: str) -> None:
        self._has_ended = results.register_script(HAS_STEP_ENDED_LUA)
        self._results = results
        self._prefix = results_prefix

    def includes(self, request: Request) -> bool:
        """False if Redis cannot say, and for a resent dead letter, whose earlier failure is still stored."""
        fields = request.request_dict
        if KEY_HEADER not in fields or not (fields.get('redelivered') or request.delivery_info.get('redelivered')):
            return False
        step_id, driven = step_id_of(request.id, fields), canvas_step_of(request.id, fields)
        if step_id is None or SENT_AGAIN_HEADER in fields:
            return False
        key = start_of_results(self._prefix) + step_id
        args = [self._prefix, step_id, key, str(driven.plan_index) if driven else '', '1' if request.chord else '']
        try:
            state = compressed_state_at(self._results, key)
            return bool(self._has_ended(args=[*args, state] if state else args))
        except REDIS_ERRORS:
            return False
