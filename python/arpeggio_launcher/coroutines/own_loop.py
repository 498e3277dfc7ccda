"""Runs coroutines in the pools prefork, threads and solo: each thread has one event loop, which it never closes.

So clients that the app or a task has opened still work in the next task. The loop runs only while a task does.
"""

from __future__ import annotations

import asyncio
import contextlib
import os
import signal
import threading
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Coroutine, Iterator

from celery import Task
from celery.exceptions import SoftTimeLimitExceeded, TimeLimitExceeded

from .call import CoroutineCall
from .current_loop import adopt_current_loop
from .owner import context_for_coroutine

# By process and thread. A child keeps the loops of its parent unused: closing them would change the parent's epoll.
_loops: dict[tuple[int, int], list[asyncio.AbstractEventLoop]] = {}


def wait_on_own_loop(task: Task, coroutine: Coroutine[Any, Any, Any], sets_timers: bool) -> Any:
    loop = _idle_loop()
    soft, hard = _limits_of(task) if sets_timers else (None, None)
    call = CoroutineCall(coroutine, f'{task.name}[{task.request.id}]', on_end=loop.stop)
    context_for_coroutine().run(call.start, loop, soft, hard)
    if asyncio._get_running_loop() is None:
        _run_or_cancel(loop, call)
    else:  # The caller is a coroutine on another loop, such as an async test. A thread can run only one loop.
        with ThreadPoolExecutor(1) as thread:
            thread.submit(_run, loop, call).result()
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


def _limits_of(task: Task) -> tuple[float | None, float | None]:
    hard, soft = task.request.timelimit or (None, None)
    conf = task.app.conf
    return (
        soft or task.soft_time_limit or conf.task_soft_time_limit or None,
        hard or task.time_limit or conf.task_time_limit or None,
    )


def _run_or_cancel(loop: asyncio.AbstractEventLoop, call: CoroutineCall) -> None:
    try:
        with _soft_limit_by_signal(loop, call):
            _run(loop, call)
    except BaseException:  # A signal ends the process. The coroutine's `finally` blocks run first.
        call.stop()
        _run(loop, call)
        raise


def _run(loop: asyncio.AbstractEventLoop, call: CoroutineCall) -> None:
    while not call.has_ended:
        loop.run_forever()


@contextlib.contextmanager
def _soft_limit_by_signal(loop: asyncio.AbstractEventLoop, call: CoroutineCall) -> Iterator[None]:
    """Prefork's handler raises wherever the process is. That is usually in the loop, and not in the coroutine."""
    handler = signal.getsignal(signal.SIGUSR1)
    if not callable(handler) or threading.current_thread() is not threading.main_thread():
        yield
        return

    def redirect(*args: Any) -> None:
        try:
            handler(*args)
        except SoftTimeLimitExceeded:
            if asyncio.current_task(loop) is call.task:
                raise
            loop.call_soon_threadsafe(call.raise_soft_limit)

    signal.signal(signal.SIGUSR1, redirect)
    try:
        yield
    finally:
        signal.signal(signal.SIGUSR1, handler)
