"""Tracks in Redis the unfinished tasks (parts) of a canvas with which a Workflow step has replaced
itself (`self.replace`).

The operator uses this to detect a lost task (`core/tasks/attempts/open-parts.ts`). A part is open from before its
message is sent until a worker of a pool has ended it.
"""

from __future__ import annotations

import contextlib
import time
from typing import TYPE_CHECKING, Any, Callable, Iterable

from celery import Task
from celery.canvas import Signature

from .. import shared_with_operator as shared
from ..connections.redis_errors import REDIS_ERRORS
from ..consuming.attempt import CONTINUING_STATES
from ..step_ids import is_step_id

if TYPE_CHECKING:
    from redis import Redis

KEPT_MS = shared.EVENT_TTL_MS['Replaced']


class OpenParts:
    def __init__(self, client: Redis, results_prefix: str) -> None:
        self._client = client
        self._prefix = results_prefix + shared.OPEN_PARTS_KEY

    def mark_sent(self, headers: dict[str, Any], exchange: object, routing_key: str | None, **_: object) -> None:
        """Receives Celery's signal `before_task_publish`, in the process of the sending task."""
        step_id = headers.get(shared.REPLACES_HEADER)
        if not (is_step_id(step_id) and headers.get('id')):
            return
        # Only the broker knows where an exchange puts the message.
        destination = ('0' if headers.get('ignore_result') else '1') + ('' if exchange else routing_key or '')
        key = f'{self._prefix}{step_id}'
        with contextlib.suppress(*REDIS_ERRORS), self._client.pipeline(transaction=False) as pipe:
            pipe.hset(key, headers['id'], destination).pexpire(key, KEPT_MS).execute()

    def close_replaced(self, replace: Callable[..., Any], task: Task, sig: Signature) -> Any:
        """The task that takes over the id may be sent much later, and to another queue."""
        request = task.request
        step_id = request.get(shared.REPLACES_HEADER)
        if is_step_id(step_id) and not request.is_eager:
            with contextlib.suppress(*REDIS_ERRORS):
                self._client.hdel(self._prefix + step_id, request.id, request.id + shared.PART_RAN_SUFFIX)
        return replace(task, sig)

    def write(self, parts: Iterable[tuple[str, dict[str, Any]]]) -> None:
        """`parts` has the step id and the latest event of each part that has ended or is running."""
        with self._client.pipeline(transaction=False) as pipe:
            for step_id, event in parts:
                key, ran = self._prefix + step_id, event['id'] + shared.PART_RAN_SUFFIX
                if event['attempt'] == 'Begun':
                    pipe.hset(key, ran, int(time.time() * 1000)).pexpire(key, KEPT_MS)
                else:
                    pipe.hdel(key, ran, *([] if event['attempt'] in CONTINUING_STATES else [event['id']]))
            if len(pipe):  # An app's tracer would report even an empty pipeline, four times a second.
                pipe.execute()
