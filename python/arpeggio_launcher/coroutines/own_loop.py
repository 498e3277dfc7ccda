"""Runs coroutines in the pools prefork, threads and solo: each thread has one event loop, which it never closes.

So clients that the app or a task has opened still work in the next task. The loop runs only while a task does.
"""

from __future__ import annotations

import asyncio
import contextlib
import os
import signal
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Callable, Iterator, cast
from weakref import WeakSet

from celery import Task
from celery.exceptions import SoftTimeLimitExceeded, TimeLimitExceeded

from ..pod_status import log
from ..user_app.time_limits import time_limits_of
from .call import CLEANUP_SECONDS, CoroutineCall
from .owner import Owner, has_outlived_task, owners

# Each `apply` within a running loop adds some twenty frames to the stack, and Python allows a thousand.
MAX_NESTED_RUNS = 20
# A loop that has not delivered the soft limit by then is blocked.
BLOCKED_SECONDS = 0.2

# By process and thread. A child keeps the loops of its parent unused: closing them would change the parent's epoll.
_loops: dict[tuple[int, int], list[asyncio.AbstractEventLoop]] = {}
_inherited: WeakSet[asyncio.AbstractEventLoop] = WeakSet()
_made_current: WeakSet[asyncio.AbstractEventLoop] = WeakSet()


def wait_on_own_loop(task: Task | None, call: CoroutineCall, sets_timers: bool) -> Any:
    running: Any = asyncio._get_running_loop()
    is_nested = bool(call.owner.parent) and not call.is_blocking and _can_nest(running)
    loop = running if is_nested else _idle_loop()
    hard, soft = time_limits_of(task, task.request.timelimit) if task and sets_timers else (None, None)
    if is_nested and call.role == 'run' and has_outlived_task():  # It would hold up the task that runs now.
        call.coroutine.close()
        raise RuntimeError(f'{call.name} was applied by a task that has ended: await it, or send it with delay()')
    call.on_end = (lambda: loop.call_later(CLEANUP_SECONDS, _report_if_held_up, call.owner)) if is_nested else loop.stop
    call.context.copy().run(call.start, loop, soft, hard)
    if is_nested and call.owner.parent:
        with _paused_step(loop), call.owner.parent.hiding_applied_task():
            _run_or_cancel(lambda: _run_once(loop), call)
    elif running is None:
        with _soft_limit_by_signal(loop, call):
            _run_or_cancel(loop.run_forever, call)
    else:  # The caller is a coroutine on another loop, such as an async test. A thread can run only one loop.
        with ThreadPoolExecutor(1) as thread:
            thread.submit(_run, loop.run_forever, call).result()
    if call.has_reached_hard_limit:
        raise TimeLimitExceeded(hard)
    return call.result()


def _idle_loop() -> asyncio.AbstractEventLoop:
    """A thread needs a second loop only if the app runs the first one while it calls a task."""
    loops = _loops.setdefault((os.getpid(), threading.get_ident()), [])
    loops[:] = [each for each in loops if not each.is_closed()]
    if all(each.is_running() for each in loops):
        loops.append(adopt_current_loop())
    return next(each for each in loops if not each.is_running())


def adopt_current_loop() -> asyncio.AbstractEventLoop:
    """The thread's current loop if it is usable, or a new one. A thread that has none gets the new one as such.

    The app may have opened its clients on it, for example in a receiver of `worker_process_init`.
    """
    current = _current_loop()
    if current and not (current.is_closed() or current.is_running() or current in _inherited):
        return current
    loop = asyncio.new_event_loop()
    if current is None:
        asyncio.set_event_loop(loop)
        _made_current.add(loop)
    return loop


def _current_loop() -> asyncio.AbstractEventLoop | None:
    with contextlib.suppress(AttributeError, RuntimeError):
        if sys.version_info >= (3, 14):
            return asyncio.get_event_loop()
        # Here `get_event_loop` would create a loop.
        policy: Any = asyncio.get_event_loop_policy()
        return cast('asyncio.AbstractEventLoop | None', policy._local._loop)
    return None


def _leave_loop_of_parent() -> None:
    """Before Python 3.12, the current loop of a parent is also that of its child. Both would use one epoll."""
    current = _current_loop()
    if current is not None and current in _made_current:
        asyncio.set_event_loop(None)
        adopt_current_loop()
    elif current is not None:
        _inherited.add(current)


os.register_at_fork(after_in_child=_leave_loop_of_parent)


def _run_or_cancel(run_loop: Callable[[], None], call: CoroutineCall) -> None:
    try:
        _run(run_loop, call)
    except BaseException:  # A signal ends the process. The coroutine's `finally` blocks run first.
        call.stop()
        _run(run_loop, call)
        raise


def _run(run_loop: Callable[[], None], call: CoroutineCall) -> None:
    while not call.has_ended:
        run_loop()


def _run_once(loop: Any) -> None:
    """A loop that has been told to stop would poll without waiting."""
    is_stopping, loop._stopping = loop._stopping, False
    try:
        loop._run_once()
    finally:
        loop._stopping |= is_stopping


def _report_if_held_up(owner: Owner) -> None:
    if owner.call:
        log(
            f'{owner.call.name} has ended, but its apply() cannot return before a later apply() does, '
            'which may be waiting for a lock of the first caller: use `await task(…)` instead'
        )


def _can_nest(loop: Any) -> bool:
    has_room = hasattr(loop, '_run_once') and getattr(loop, 'arpeggio_depth', 0) < MAX_NESTED_RUNS  # Not uvloop.
    return has_room and asyncio.current_task() is not None


@contextlib.contextmanager
def _paused_step(loop: Any) -> Iterator[None]:
    """Lets the loop run within a step of one of its tasks, so that an applied task can use the app's clients."""
    task: Any = asyncio.current_task()
    ready = len(loop._ready)
    loop.arpeggio_depth = getattr(loop, 'arpeggio_depth', 0) + 1
    asyncio._leave_task(loop, task)
    try:
        yield
    finally:
        asyncio._enter_task(loop, task)
        loop.arpeggio_depth -= 1
        while len(loop._ready) < ready:  # The loop's interrupted iteration has counted its callbacks.
            loop.call_soon(int)


@contextlib.contextmanager
def _soft_limit_by_signal(loop: asyncio.AbstractEventLoop, call: CoroutineCall) -> Iterator[None]:
    """Prefork's handler raises wherever the process is. That is usually in the loop, and not in the coroutine."""
    handler = signal.getsignal(signal.SIGUSR1)
    if not callable(handler) or threading.current_thread() is not threading.main_thread():
        yield
        return

    delivery: asyncio.Handle | None = None
    repeat: threading.Timer | None = None

    def redirect(*args: Any) -> None:
        nonlocal delivery, repeat
        if delivery:  # The repeated signal interrupts a child that blocks the loop.
            if not call.has_reached_soft_limit and asyncio.current_task(loop) and call.owner in owners():
                delivery.cancel()
                call.has_reached_soft_limit = True
                raise SoftTimeLimitExceeded
            return
        try:
            handler(*args)
        except SoftTimeLimitExceeded:
            if asyncio.current_task(loop) is call.task:
                call.has_reached_soft_limit = True
                raise
            delivery = loop.call_soon_threadsafe(call.raise_soft_limit)
            repeat = threading.Timer(BLOCKED_SECONDS, signal.pthread_kill, (threading.get_ident(), signal.SIGUSR1))
            repeat.start()

    signal.signal(signal.SIGUSR1, redirect)
    try:
        yield
    finally:
        if repeat:
            repeat.cancel()
            repeat.join()
        signal.signal(signal.SIGUSR1, handler)
