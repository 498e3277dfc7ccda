"""Turns the start and the end of each Celery request into an attempt event, which `record.py` writes for the operator.

`endings/` calls it, always in the worker's main process.
"""

from __future__ import annotations

from typing import Any, Callable

from celery.worker.consumer import Consumer
from celery.worker.request import Request
from kombu.message import Message

from ..cluster_clock import cluster_clock
from ..consuming.attempt import Attempt
from ..consuming.call_state import state_of
from ..consuming.message_origin import origin_of
from ..dead_letters.unknown_task import unknown_task_in
from ..ending import Ending
from ..shared_with_operator import MAX_ERROR_CHARACTERS
from ..step_ids import is_of_workflow, replaced_step_of, step_id_of
from ..unique.outcome import primary_of
from ..user_app.batched_tasks import batch_size_of
from .canvas_links import add_canvas_links
from .record import Record


class AttemptObserver:
    def __init__(self, record: Record, node_name: str) -> None:
        self._record = record
        self._node_name = node_name

    def on_start(self, request: Request) -> None:
        self._record.began(self._attempt_of(request))

    def on_batch(self, request: Request, size: int, held_seconds: float, reduced_to: int | None = None) -> None:
        """Call this before the request starts, also in a batch of one. See `AttemptBatch` in `attempt-event.ts`."""
        task = request.task
        batch = {'size': size, 'limit': batch_size_of(task) or task.batch_size, 'heldMs': round(held_seconds * 1000)}
        if reduced_to is not None:
            batch['reducedTo'] = reduced_to
        attempt = self._attempt_of(request)
        attempt.event = {**attempt.event, 'batch': batch}

    def on_split(self, request: Request) -> None:
        """Call this for each further run. The event is replaced, because another thread may be encoding it."""
        attempt = state_of(request).attempt
        batch = attempt.event.get('batch') if attempt else None
        if attempt and batch:
            attempt.event = {**attempt.event, 'batch': {**batch, 'isSplit': True, 'reruns': batch.get('reruns', 0) + 1}}

    def on_early_ack(self, request: Request) -> None:
        """Call this before the acknowledgement. Otherwise the operator would send a step again if this worker died."""
        attempt = self._attempt_of(request)
        if attempt.step or attempt.replaced_step:
            self._record.mark_early_ack(attempt)

    def on_terminate(self, request: Request) -> None:
        """The operator takes a stored REVOKED for the end of a step, unless an event says that the step still runs."""
        attempt = self._attempt_of(request)
        if attempt.step or attempt.replaced_step:
            self._record.report_running(attempt)

    def on_end(self, request: Request, ending: Ending) -> None:
        attempt = self._attempt_of(request)
        attempt.traceback = ending.traceback
        # Celery does not always propagate an error to the end of a chain. A chord does once all members have ended.
        breaks_replacement = ending.state == 'Raised' and attempt.replaced_step is not None and not request.chord
        self._record.ended(attempt, 'Broken' if breaks_replacement else ending.state, **ending.details)

    def record_unknown(
        self, on_unknown: Callable[..., Any], consumer: Consumer, body: Any, message: Message, error: Exception
    ) -> Any:
        """Records the failure of an unregistered task. A step needs no event of its own: Celery stores the failure."""
        try:
            return on_unknown(consumer, body, message, error)
        finally:
            task = unknown_task_in(message)
            event = self._first_event(task.id, task.name, origin_of(message), task.fields)
            if not is_of_workflow(task.id, task.fields):
                add_canvas_links(event, task.fields, _embed_in(message), is_acked_early=False)
            self._record.ended(Attempt(event, None, None), 'Raised', error=task.error[:MAX_ERROR_CHARACTERS])

    def _first_event(self, task_id: str, task: str, queue: str, fields: dict[str, Any]) -> dict[str, Any]:
        event = {
            'attempt': 'Begun',
            'id': str(task_id),
            'task': task,
            'queue': queue,
            'worker': self._node_name,
            'retries': fields.get('retries') or 0,
            'beganAtMs': cluster_clock.now_ms(),
        }
        if fields.get('parent_id'):
            event['parentId'] = str(fields['parent_id'])
        return event

    def _attempt_of(self, request: Request) -> Attempt:
        call = state_of(request)
        if call.attempt is None:
            event = self._first_event(request.id, request.name, origin_of(request.message), request.request_dict)
            if request.eta:
                event['dueAtMs'] = int(request.eta.timestamp() * 1000)
            primary_id = primary_of(request.request_dict)
            if primary_id:
                event['mergedInto'] = primary_id
            step, replaced_step = step_id_of(request.id, request.request_dict), replaced_step_of(request)
            if not (step or replaced_step):  # The operator knows the canvas of a run.
                add_canvas_links(event, request.request_dict, request._payload[2], not request.task.acks_late)
            call.attempt = Attempt(event, step, replaced_step)
        return call.attempt


def _embed_in(message: Message) -> Any:
    """Celery does not decode the body of an unregistered task, so it may be unreadable."""
    try:
        return message.decode()[2]
    except Exception:
        return None
