"""The layers that have a process replaced when a task leaves its CUDA context dead."""

from __future__ import annotations

import sys
import time
from typing import TYPE_CHECKING, Any, Callable, NoReturn

from celery import Task
from celery.exceptions import TaskPredicate

from .cuda_context import CudaContext

if TYPE_CHECKING:
    from ..liveness.process_replacement import ProcessReplacement


class DeadContexts:
    def __init__(self, replacement: ProcessReplacement) -> None:
        self._replacement = replacement
        self._context = CudaContext()

    def check_after_tracer(
        self, call: Callable[..., Any], task: Task, task_id: str, args: Any, kwargs: Any, fields: Any
    ) -> Any:
        """A task may catch the error. Or it appears only in a hook, or when the result is copied from the GPU."""
        try:
            outcome = call(task, task_id, args, kwargs, fields)
        finally:
            is_dead = self.check(task, task_id)
        if not is_dead and not outcome[1]:
            self._replacement.has_succeeded = True
        return outcome

    def hold_later_failures(self, call: Callable[..., Any], task: Task, request: Any, args: Any, kwargs: Any) -> Any:
        """Only the first task fails. Others that share its process never end, and so are lost with the worker."""
        try:
            return call(task, request, args, kwargs)
        except Exception as error:
            is_attempt = not (request.is_eager or request.called_directly)
            # A task that raises `Retry` has already sent its next attempt.
            may_be_held = is_attempt and self.check(task, request.id) and not isinstance(error, TaskPredicate)
            if may_be_held and self._replacement.last_task_id != request.id:
                _wait_for_ever()
            raise

    def check(self, task: Task, task_id: str) -> bool:
        """Returns whether the context is dead. Of the tasks in the process, only the one with this id may then fail."""
        error = self._context.error()
        if error:
            self._replacement.replace_after(task.name, task_id, error)
        return bool(error)


def _wait_for_ever() -> NoReturn:
    """A greenlet must not block the thread that it shares with the first task."""
    greenlet = sys.modules.get('greenlet')
    parent = greenlet and greenlet.getcurrent().parent
    while True:
        if parent:
            parent.switch()
        else:
            time.sleep(60)
