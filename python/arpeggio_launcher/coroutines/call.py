"""Runs one coroutine of a task on an event loop, and cancels it for a time limit or a revoke."""

from __future__ import annotations

import asyncio
import types
from concurrent.futures import Future
from typing import Any, Callable, Coroutine, Generator

from celery.exceptions import Ignore, SoftTimeLimitExceeded

from ..pod_status import log
from .children import Child, release_child, track_children
from .memory_waits import seconds_left_of
from .owner import Owner, suspended_task

# How long a cancelled coroutine may take for its `finally` blocks, before its task ends without it.
CLEANUP_SECONDS = 5
# The calls that come before and after a task's outcome, by role: `run`, `errback`, or the name of a hook or signal.
BEFORE_OUTCOME = ('task_received', 'task_prerun', 'before_start', 'run')
AFTER_OUTCOME = (
    *('errback', 'on_success', 'on_failure', 'on_retry', 'after_return'),
    *('task_success', 'task_failure', 'task_retry', 'task_revoked', 'task_postrun'),
)


class Stopped(BaseException):
    """Unwinds Celery's tracer without storing a result. Whoever stopped the task reports its outcome."""


class _SoftLimitCancellation(SoftTimeLimitExceeded, asyncio.CancelledError):
    """A task catches the first base class, as in Celery. asyncio and its libraries clean up only for the second."""

    def __reduce__(self) -> tuple[Any, ...]:
        return SoftTimeLimitExceeded, ()


# A task may pass it to `retry`, which stores these names for clients.
_SoftLimitCancellation.__module__ = SoftTimeLimitExceeded.__module__
_SoftLimitCancellation.__name__ = _SoftLimitCancellation.__qualname__ = SoftTimeLimitExceeded.__name__


class CoroutineCall:
    """The caller's thread creates it and reads `result`. Only the thread of the loop may start or stop it."""

    def __init__(self, coroutine: Coroutine[Any, Any, Any], name: str, role: str) -> None:
        self.coroutine, self.name, self.role = coroutine, name, role
        self.owner = Owner()
        self.context = self.owner.scope.context
        self.on_end: Callable[[], object] = lambda: None
        self.task: asyncio.Task[None] | None = None
        self.children: dict[asyncio.Task[Any], Child] = {}
        # For the end of each function that runs in an executor's thread: whether the wait for it was cancelled.
        self.executor_calls: dict[Future[None], Callable[[], bool]] = {}
        self.has_own_time = role not in ('before_start', 'run')
        # The sender of any other signal may hold one of Celery's few producers, so its thread must run nothing else.
        self.is_blocking = role not in BEFORE_OUTCOME + AFTER_OUTCOME
        self.has_ended = self.is_abandoned = False
        self.has_reached_soft_limit = False
        self.has_reached_hard_limit = False
        # The asyncio task that waits for this call in `apply`.
        self._caller: Any = asyncio.current_task() if asyncio._get_running_loop() else suspended_task.get()
        self._orphans: set[asyncio.Future[Any]] = set()
        self._timers: list[asyncio.TimerHandle] = []
        self._is_soft_limit_pending = False
        self._is_stopped = self._waits_for_threads = False
        self._cleanup_seconds: float = CLEANUP_SECONDS
        self._value: Any = None
        # Replaced by the outcome, unless the task is cancelled before its first step.
        self._error: BaseException | None = asyncio.CancelledError()

    def start(self, loop: asyncio.AbstractEventLoop, soft_seconds: float | None, hard_seconds: float | None) -> None:
        track_children(loop)
        if self.has_own_time:
            soft_seconds, hard_seconds = (each and max(each, CLEANUP_SECONDS) for each in (soft_seconds, hard_seconds))
        if self._caller and self._caller.get_loop() is loop and not self.has_own_time:
            self._caller.cancel = self._cancel_for_caller
        self.task = loop.create_task(self._run())
        self.task.add_done_callback(self._on_done)
        for seconds, expire in ((soft_seconds, self.raise_soft_limit), (hard_seconds, self._stop_at_hard_limit)):
            if seconds is not None:
                self._timers.append(loop.call_later(seconds, self._expire_if_due, seconds, expire))

    def raise_soft_limit(self) -> None:
        if self.task and not self._is_stopped and not self.task.done():
            self.has_reached_soft_limit = self._is_soft_limit_pending = True
            self.task.cancel()

    def stop(self, cleanup_seconds: float | None = None) -> None:
        """With `cleanup_seconds`, the call also waits for the threads that it awaited, which cannot be cancelled."""
        if self.task and not self._is_stopped and not self.has_ended:
            self._cleanup_seconds = cleanup_seconds or CLEANUP_SECONDS
            self._waits_for_threads = cleanup_seconds is not None
            self._is_stopped, self._is_soft_limit_pending = True, False
            self.task.cancel()
            self._timers.append(self.task.get_loop().call_later(self._cleanup_seconds, self._abandon))

    def result(self) -> Any:
        error, self._error = self._error, None
        if self._is_stopped:
            raise Stopped
        if self.has_reached_soft_limit and isinstance(error, asyncio.CancelledError):
            raise SoftTimeLimitExceeded().with_traceback(error.__traceback__)
        if error is not None:
            raise error
        return self._value

    async def _run(self) -> None:
        try:
            self._value, self._error = await self._forward_steps(), None
        except BaseException as error:  # asyncio would stop the whole loop for a SystemExit.
            self._error = error

    @types.coroutine
    def _forward_steps(self) -> Generator[Any, Any, Any]:
        """Does what `await` does, but can replace the exception that asyncio throws into the coroutine."""
        step: Callable[[Any], Any] = self.coroutine.send
        given: Any = None
        while True:
            try:
                awaited = self.context.run(step, given)
            except StopIteration as end:
                return end.value
            try:
                step, given = self.coroutine.send, (yield awaited)
            except BaseException as error:
                step, given = self.coroutine.throw, self._exception_for(error)

    def _exception_for(self, error: BaseException) -> BaseException:
        if not (self._is_soft_limit_pending and isinstance(error, asyncio.CancelledError)):
            return error
        self._is_soft_limit_pending = False
        getattr(self.task, 'uncancel', int)()  # Since Python 3.11. The task may catch the limit and continue.
        return _SoftLimitCancellation()

    def _cancel_for_caller(self, *args: Any, **kwargs: Any) -> bool:
        """As with `await`, a cancellation of the caller goes to the coroutine for which it waits."""
        outer: CoroutineCall | None = self.owner.parent.call if self.owner.parent else None
        if self.task and not self.task.done():
            if outer and outer.task is self._caller and (outer._is_stopped or outer._is_soft_limit_pending):
                outer._is_soft_limit_pending = False
                (self.stop if outer._is_stopped else self.raise_soft_limit)()
                return True
            # On Python 3.7, Celery's tracer catches CancelledError.
            if self.task.cancel(*args, **kwargs) and not issubclass(asyncio.CancelledError, Exception):
                return True
        return bool(type(self._caller).cancel(self._caller, *args, **kwargs))

    def _expire_if_due(self, limit: float, expire: Callable[[], None]) -> None:
        left = seconds_left_of(limit)
        if left > 0:
            self._timers.append(asyncio.get_running_loop().call_later(left, self._expire_if_due, limit, expire))
        else:
            expire()

    def _stop_at_hard_limit(self) -> None:
        if self._orphans and not self._is_stopped:  # The task keeps its own exception.
            return
        self.has_reached_hard_limit = not self._is_stopped
        self.stop()

    def _abandon(self) -> None:
        self.is_abandoned = not self._orphans
        what = self.name if self.is_abandoned else f'a coroutine or thread of {self.name}'
        log(
            f'{what} still runs {self._cleanup_seconds} s after it was cancelled, so its task ends without it: '
            'let asyncio.CancelledError propagate, and keep finally blocks short'
        )
        self._end()

    def _on_done(self, task: asyncio.Task[None]) -> None:
        self.coroutine.close()
        has_failed = self._error is not None and not isinstance(self._error, Ignore)
        if (self.children or self.executor_calls) and (has_failed or self._is_stopped or self.has_reached_soft_limit):
            self._timers.append(task.get_loop().call_later(self._cleanup_seconds, self._abandon))
            self._cancel_orphans(task)
        else:
            self._end()

    def _cancel_orphans(self, ended: asyncio.Future[Any]) -> None:
        """When the cancelled children have ended, those for which they waited are next."""
        self._orphans.discard(ended)
        if not self._orphans:
            self._orphans = {task for task, child in self.children.items() if child.cancel_if_orphaned()}
            if self._waits_for_threads and not self._orphans:
                calls = self.executor_calls.copy().items()
                self._orphans = {asyncio.wrap_future(end) for end, is_cancelled in calls if is_cancelled()}
            for task in self._orphans:
                task.add_done_callback(self._cancel_orphans)
        if not self._orphans:
            self._end()

    def _end(self) -> None:
        if not self.has_ended:
            self.has_ended = True
            if self._caller and self._caller.cancel == self._cancel_for_caller:
                del self._caller.cancel
            for task in list(self.children):
                release_child(self.children, task)
            for timer in self._timers:
                timer.cancel()
            self._timers.clear()
            self.on_end()
