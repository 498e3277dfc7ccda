"""Runs one coroutine of a task on an event loop, and cancels it for a time limit or a revoke."""

from __future__ import annotations

import asyncio
import types
from typing import Any, Callable, Coroutine, Generator

from celery.exceptions import SoftTimeLimitExceeded

from ..pod_status import log
from .memory_waits import seconds_left_of

# How long a cancelled coroutine may take for its `finally` blocks, before its task ends without it.
CLEANUP_SECONDS = 5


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
    """Only the thread of the loop may call these methods, except `result`."""

    def __init__(self, coroutine: Coroutine[Any, Any, Any], name: str, on_end: Callable[[], None]) -> None:
        self.task: asyncio.Task[None] | None = None
        self.has_ended = False
        self.has_reached_soft_limit = False
        self.has_reached_hard_limit = False
        self._coroutine = coroutine
        self._name = name
        self._on_end = on_end
        self._timers: list[asyncio.TimerHandle] = []
        self._is_soft_limit_pending = False
        self._is_stopped = False
        self._value: Any = None
        # Replaced by the outcome, unless the task is cancelled before its first step.
        self._error: BaseException | None = asyncio.CancelledError()

    def start(self, loop: asyncio.AbstractEventLoop, soft_seconds: float | None, hard_seconds: float | None) -> None:
        self.task = loop.create_task(self._run())
        self.task.add_done_callback(self._on_done)
        for seconds, expire in ((soft_seconds, self.raise_soft_limit), (hard_seconds, self._stop_at_hard_limit)):
            if seconds is not None:
                self._timers.append(loop.call_later(seconds, self._expire_if_due, seconds, expire))

    def raise_soft_limit(self) -> None:
        if self.task and not self._is_stopped and self.task.cancel():
            self.has_reached_soft_limit = self._is_soft_limit_pending = True

    def stop(self) -> None:
        if self.task and not self._is_stopped and not self.has_ended:
            self._is_stopped, self._is_soft_limit_pending = True, False
            self.task.cancel()
            self._timers.append(self.task.get_loop().call_later(CLEANUP_SECONDS, self._abandon))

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
        step: Callable[[Any], Any] = self._coroutine.send
        given: Any = None
        while True:
            try:
                awaited = step(given)
            except StopIteration as end:
                return end.value
            try:
                step, given = self._coroutine.send, (yield awaited)
            except BaseException as error:
                step, given = self._coroutine.throw, self._exception_for(error)

    def _exception_for(self, error: BaseException) -> BaseException:
        if not (self._is_soft_limit_pending and isinstance(error, asyncio.CancelledError)):
            return error
        self._is_soft_limit_pending = False
        getattr(self.task, 'uncancel', int)()  # Since Python 3.11. The task may catch the limit and continue.
        return _SoftLimitCancellation()

    def _expire_if_due(self, limit: float, expire: Callable[[], None]) -> None:
        left = seconds_left_of(limit)
        if left > 0:
            self._timers.append(asyncio.get_running_loop().call_later(left, self._expire_if_due, limit, expire))
        else:
            expire()

    def _stop_at_hard_limit(self) -> None:
        self.has_reached_hard_limit = not self._is_stopped
        self.stop()

    def _abandon(self) -> None:
        log(
            f'{self._name} still runs {CLEANUP_SECONDS} s after it was cancelled, so its task ends without it: '
            'let asyncio.CancelledError propagate, and keep finally blocks short'
        )
        self._end()

    def _on_done(self, _task: object) -> None:
        self._coroutine.close()
        self._end()

    def _end(self) -> None:
        if not self.has_ended:
            self.has_ended = True
            for timer in self._timers:
                timer.cancel()
            self._timers.clear()
            self._on_end()
