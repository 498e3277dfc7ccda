"""Claims the end of a step of a worker-driven run in Redis. Only a worker whose claim succeeds sends the next steps.

A worker-driven run is a small canvas whose workers send each next step, as in Celery. The claim fails for a duplicate
execution, and after the operator has taken the run over (`core/runs/worker-driven/step-claim.ts`).
`worker_driven_runs/step_endings.py` calls this.
"""

from __future__ import annotations

import contextlib
from typing import TYPE_CHECKING, Any, NamedTuple

from celery import current_app, current_task, states
from celery.app.task import Context

from ..attempts.record import start_of_results
from ..connections.redis_errors import REDIS_ERRORS
from ..pod_status import log
from ..request_placeholders.children import Child
from ..shared_with_operator import CANVAS_HEADER, CLAIM_STEPS_LUA
from ..step_ids import step_id_of
from .result_store import call_with_retries

if TYPE_CHECKING:
    from redis import Redis

SUCCEEDED, FAILED, STOPPED = 'Succeeded', 'Failed', 'Stopped'
GRANTED, UNRECORDED, DUPLICATE, TAKEN_OVER = 'Granted', 'Unrecorded', 'Duplicate', 'TakenOver'
# The first 48 bits of a UUID, with the hyphen among them.
RUN_ID_LENGTH = 13
# A step's result is also stored under the engine's own task id, for a retry or a takeover. That copy lasts at least
# this long, unless the run succeeds and the operator deletes it.
MIN_COPY_SECONDS = 86400


class CanvasStep(NamedTuple):
    # The `CanvasHeader` of its message.
    header: dict[str, Any]
    encoded_id: str

    @property
    def plan_index(self) -> int:
        """Decodes the 20 bits after the variant (`core/base/task-id.ts`)."""
        return (int(self.encoded_id[19:23] + self.encoded_id[24:28], 16) >> 10) & 0xFFFFF


def canvas_step_of(task_id: object, fields: Any) -> CanvasStep | None:
    """`fields` are a task's request or the headers of a message. None for a task to which an app copied the header."""
    header = fields.get(CANVAS_HEADER)
    if not isinstance(header, dict):
        return None
    encoded_id, uid = step_id_of(task_id, fields), header.get('uid')
    if encoded_id and isinstance(uid, str) and uid[:RUN_ID_LENGTH] == encoded_id[:RUN_ID_LENGTH]:
        return CanvasStep(header, encoded_id)
    return None


def request_of_run(step: CanvasStep) -> Context:
    """The request with which the last step stores its value under the id of the canvas."""
    request = Context(id=step.header['resultId'])
    request.children.extend(Child([[each, None], None]) for each in step.header['children'])
    return request


def seconds_of_copy(result_expires: float) -> float:
    """A retry or a takeover needs the copy under the encoded id, however soon the app lets results expire."""
    return result_expires and max(result_expires, MIN_COPY_SECONDS)


def compressed_state_at(results: Redis, key: str) -> str | None:
    """A script cannot see the state of a compressed result. None for any other."""
    stored = results.get(key) if current_app.conf.result_compression else None
    if not isinstance(stored, bytes) or not stored.startswith(b'\0'):
        return None
    return str(current_app.backend.decode(stored)['status'])


class Claims:
    def __init__(self, results: Redis, results_prefix: str) -> None:
        self._claim = results.register_script(CLAIM_STEPS_LUA)
        self._results = results
        self._prefix = results_prefix
        self._result_key_prefix = start_of_results(results_prefix)

    def claim(self, step: CanvasStep, outcome: str, is_chord_member: bool) -> str:
        """Returns the verdict. Waits while Redis is unreachable, as the result store does."""
        result_key = self._result_key_prefix + step.encoded_id
        member = '1' if is_chord_member else ''

        def claim() -> Any:
            has_end = compressed_state_at(self._results, result_key) in (states.SUCCESS, states.FAILURE)
            key = '' if has_end else result_key
            return self._claim(args=[self._prefix, step.header['uid'], step.plan_index, outcome, key, member])[0]

        # The main process must not block where it stores nothing. The audit finds such an end by its attempt event.
        try:
            verdict: bytes = call_with_retries(claim) if current_task or outcome != STOPPED else claim()
        except REDIS_ERRORS as error:
            log(
                f'the end of step {step.encoded_id} could not be recorded; the operator continues the canvas: {error!r}'
            )
            return TAKEN_OVER
        return verdict.decode()

    def keep_result(self, step: CanvasStep, result_expires: float | None) -> None:
        if result_expires and result_expires < seconds_of_copy(result_expires):
            with contextlib.suppress(*REDIS_ERRORS):
                self._results.expire(self._result_key_prefix + step.encoded_id, MIN_COPY_SECONDS)
