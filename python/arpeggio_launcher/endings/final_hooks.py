"""Tells the main process which tasks have ended, and only run their hooks.

An app may restart its worker from `task_failure` or another such hook, for example after an error of its GPU. That cold
shutdown kills the task before its process has reported the end, and a pool's late acknowledgement would make it run
again. So the end is written to shared memory first, and a cold shutdown concludes the task from there.
"""

from __future__ import annotations

import mmap
import struct
import time
from typing import Any, Callable, Mapping

from celery import Celery, Task, signals, states
from celery.app.task import Context
from celery.app.trace import TraceInfo, task_has_custom
from celery.backends.base import Backend
from celery.worker.request import Request

from ..context_state import read_state
from ..ending import Ending, event_fields_of
from ..raised_errors import original_of
from ..replacing import Deferred, replace_all, wrapping

# The call's hash, when it ended, the state of its attempt, when a retry is due, and the error or the replacement.
ENTRY = struct.Struct('qd12sq220s')
# If two calls share an entry, the earlier one is taken for running.
ENTRIES = 4096
# Only an app with hooks after a success pays for this wrapper.
BEFORE_SUCCESS_HOOKS = Deferred()


class FinalHooks:
    def __init__(self) -> None:
        self._entries = mmap.mmap(-1, ENTRIES * ENTRY.size)

    def watch_successes(self, app: Celery) -> None:
        has_hook = any(
            task_has_custom(task, name) for task in app.tasks.values() for name in ('on_success', 'after_return')
        )
        if has_hook or signals.task_success.receivers or signals.task_postrun.receivers:
            replace_all(BEFORE_SUCCESS_HOOKS.replacements(wrapping(self._note_success)))

    def _note_success(
        self, mark: Callable[..., None], backend: Backend, task_id: str, result: Any, *args: Any, **kwargs: Any
    ) -> None:
        mark(backend, task_id, result, *args, **kwargs)
        if args and not read_state(args[0]).is_handed_over:
            self._note(args[0], task_id, 'Returned', {})

    def note_failure(
        self, mark: Callable[..., None], backend: Backend, task_id: str, exc: BaseException, *args: Any, **kwargs: Any
    ) -> None:
        """The errbacks and the chord have their part of the failure by then."""
        mark(backend, task_id, exc, *args, **kwargs)
        self._note(kwargs.get('request'), task_id, *event_fields_of(original_of(exc)))

    def note_handover(self, handle: Callable[..., Any], info: TraceInfo, task: Task, req: Any, **options: Any) -> Any:
        """For `Retry` and `Ignore`. The task has sent its retry or its replacement before it raised them."""
        if info.state != states.FAILURE:
            self._note(req, req.id, *event_fields_of(info.retval))
        return handle(info, task, req, **options)

    def note_traced(self, fields: Mapping[str, Any], end: Any) -> None:
        """For a call of a batch, whose process reports it only with the others. A failure is noted already."""
        if not end[0]:
            self._write(fields, 'Returned', {})

    def ending_of(self, request: Request) -> Ending | None:
        """None if the task may still be running."""
        call = _hash_of(request.request_dict)
        found, at, name, until_ms, encoded = ENTRY.unpack_from(self._entries, call % ENTRIES * ENTRY.size)
        if found != call or not request.time_start or at < request.time_start:
            return None
        state, text = (each.rstrip(b'\0').decode(errors='ignore') for each in (name, encoded))
        details = {'replacedBy' if state == 'Replaced' else 'error': text, 'untilMs': until_ms}
        return Ending(state, {key: value for key, value in details.items() if value}, was_traced=True)

    def _note(self, request: object, task_id: str, state: str, details: dict[str, Any]) -> None:
        if isinstance(request, Context) and request.id == task_id and not request.is_eager:
            self._write(vars(request), state, details)

    def _write(self, fields: Mapping[str, Any], state: str, details: dict[str, Any]) -> None:
        call, text = _hash_of(fields), details.get('error') or details.get('replacedBy') or ''
        entry = (call, time.time(), state.encode(), details.get('untilMs', 0), text.encode(errors='replace'))
        ENTRY.pack_into(self._entries, call % ENTRIES * ENTRY.size, *entry)


def _hash_of(fields: Mapping[str, Any]) -> int:
    """A retry and a replacement keep the id, and may begin before the task that has sent them ends."""
    return hash(
        f'{fields.get("id")} {fields.get("task")} {fields.get("retries")} {fields.get("replaced_task_nesting")}'
    )
