"""The layers that have a process replaced when a task leaves its CUDA context or its vLLM engine dead."""

from __future__ import annotations

import sys
import time
from typing import TYPE_CHECKING, Any, Callable, NoReturn

from celery import Task
from celery.exceptions import TaskPredicate

from ..memory.failed_tasks import errors_within, keep_variables
from ..startup.cuda_start import CudaStart, uses_mps
from .cuda_context import CudaContext

if TYPE_CHECKING:
    from ..liveness.process_replacement import ProcessReplacement


class DeadContexts:
    def __init__(self, replacement: ProcessReplacement, start: CudaStart) -> None:
        self._replacement = replacement
        self._start = start
        self._context = CudaContext(start.record_use)
        self._error: str | None = None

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
        except BaseException as error:
            if request.is_eager or request.called_directly or not isinstance(error, Exception):
                self._find_error(error)
                raise
            # A task that raises `Retry` has already sent its next attempt.
            may_be_held = self.check(task, request.id, error) and not isinstance(error, TaskPredicate)
            if may_be_held and self._replacement.last_task_id != request.id:
                _wait_for_ever()
            raise
        finally:
            # The worker has given the task up, and an exit function may have ended what the task was waiting for.
            if self._replacement.has_abandoned_tasks:
                _wait_for_ever()

    def check(self, task: Task, task_id: str, raised: BaseException | None = None) -> bool:
        """Returns whether the context is dead. Of the tasks in the process, only the one with this id may then fail.

        Call it before the variables of a failure are freed. Only `raised` can show that vLLM's engine has died.
        """
        error = self._find_error(raised)
        if error:
            self._replacement.replace_after(task.name, task_id, error)
        return bool(error)

    def check_while_idle(self) -> None:
        """Under MPS, another process can kill this one's context, and none starts CUDA until this one has exited."""
        error = uses_mps() and self._find_error(None)
        if error:
            self._replacement.replace_while_idle(error)

    def _find_error(self, raised: BaseException | None) -> str | None:
        self._error = self._error or self._context.error() or (_engine_error_in(raised) if raised else None)
        if self._error:
            keep_variables()
            self._start.distrust()
        return self._error


def _engine_error_in(raised: BaseException) -> str | None:
    """vLLM uses the GPU in a child process, and never starts that again. Older releases prefix the error's name."""
    kinds = map(type, errors_within([raised]))
    is_dead = any(str(x.__module__).startswith('vllm.') and x.__name__.endswith('EngineDeadError') for x in kinds)
    return 'EngineDeadError' if is_dead else None


def _wait_for_ever() -> NoReturn:
    """A greenlet must not block the thread that it shares with the first task."""
    greenlet = sys.modules.get('greenlet')
    parent = greenlet and greenlet.getcurrent().parent
    while True:
        if parent:
            parent.switch()
        else:
            time.sleep(60)
