"""The Celery pool `asyncio`: runs many coroutine tasks on one event loop, and ordinary tasks in threads.

Celery's tracer is synchronous. For a coroutine task it runs in a greenlet on one of a few tracer threads, and that
greenlet is paused while the coroutine runs on the loop. So a running task holds no thread, and signals, hooks and the
result store never block the loop.
"""

from __future__ import annotations

import asyncio
import contextlib
import contextvars
import ctypes
import functools
import os
import queue
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from typing import Any, Callable

from celery import Task, signals
from celery.concurrency.base import BasePool
from celery.exceptions import TimeLimitExceeded
from greenlet import getcurrent, greenlet

from ..pod_status import log
from ..shared_with_operator import STOP_WAIT_SECONDS
from ..signature_check import check_and_patch
from .blocking_calls import replacements_for_blocking_calls
from .call import CoroutineCall
from .own_loop import adopt_current_loop, wait_on_own_loop
from .owner import keep_stacks_by_owner
from .suspension import SuspendableCoroutine, create_task

LOOP_THREAD = 'event loop'
TRACER_THREADS = 4
MAX_TASK_THREADS = 32
# A step of a coroutine is reported when it has run for so many checks, which are a second apart.
BLOCKED_CHECKS = 2
M_ARENA_MAX = -8

_loop: asyncio.AbstractEventLoop
_has_started = threading.Event()
# Calls that the loop's thread makes while the loop is stopped.
_while_stopped: list[Callable[[], object]] = []
# The jobs that have begun, by the greenlets that trace them. Each thread is a greenlet too.
_running: dict[object, _Job] = {}


def _is_coroutine(task: Task) -> bool:
    return bool(getattr(task, 'arpeggio_is_coroutine', False))


@dataclass(eq=False)
class _Job:
    task: Task
    name: str
    trace: Callable[[], Any]
    # Celery's callbacks for the request.
    options: dict[str, Any]
    soft_limit: float | None
    hard_limit: float | None
    began_at: float = 0
    call: CoroutineCall | None = None
    is_terminated: bool = False
    has_timed_out: bool = False
    is_overrun_reported: bool = False

    def run(self) -> None:
        self.began_at = time.monotonic()
        # As with gevent, the number in place of a process id is what `terminate_job` gets.
        self.options['accept_callback'](id(self), self.began_at)
        if self.is_terminated:
            return
        outcome = self.trace()
        if self.has_timed_out and not self.is_terminated:
            self.options['timeout_callback'](False, self.hard_limit)
        else:
            self.options['callback'](outcome)

    def start_call(self, call: CoroutineCall) -> None:
        call.has_own_time |= self.has_timed_out
        self.call, elapsed = call, 0 if call.has_own_time else time.monotonic() - self.began_at
        call.start(_loop, *(limit - elapsed if limit else None for limit in (self.soft_limit, self.hard_limit)))
        if self.is_terminated and not call.has_own_time:
            call.stop()

    def end_call(self, call: CoroutineCall) -> None:
        self.call = None
        if call.has_own_time:
            if call.has_reached_hard_limit:
                raise TimeLimitExceeded(self.hard_limit)
            return
        self.has_timed_out = call.has_reached_hard_limit
        # Celery calls the errbacks and hooks of a hard limit after its tracer, whose greenlet no other task will use.
        call.owner.scope.keeps_variables = self.has_timed_out and isinstance(getcurrent(), _TracerGreenlet)
        if call.has_reached_soft_limit:
            self.options['timeout_callback'](True, self.soft_limit)
            self.soft_limit = None

    def cancel(self, cleanup_seconds: float | None = None) -> None:
        self.is_terminated = True
        _loop.call_soon_threadsafe(lambda: self.call.stop(cleanup_seconds) if self.call else None)

    def terminate(self, _signal: object) -> None:
        """Celery calls this after `terminate_job`, which has done the work."""


class _TracerThread:
    """A greenlet can only continue in the thread that started it."""

    def __init__(self) -> None:
        self.switches: queue.SimpleQueue[Callable[[], object]] = queue.SimpleQueue()
        self.is_busy = False
        threading.Thread(target=self._serve, name='tracer', daemon=True).start()

    def load(self) -> int:
        return self.switches.qsize() + self.is_busy

    def start(self, run: Callable[[], None], context: contextvars.Context) -> None:
        self.switches.put(lambda: _TracerGreenlet(run, self, context).switch())

    def _serve(self) -> None:
        while True:
            switch = self.switches.get()
            self.is_busy = True
            switch()
            self.is_busy = False
            del switch


class _TracerGreenlet(greenlet):
    def __init__(self, run: Callable[[], None], thread: _TracerThread, context: contextvars.Context) -> None:
        super().__init__(run)
        self.gr_context = context
        self._thread = thread

    def resume_soon(self) -> None:
        self._thread.switches.put(self.switch)


def wait_on_shared_loop(task: Task | None, call: CoroutineCall) -> Any:
    """Pauses the calling greenlet if it is a tracer, and otherwise blocks its thread."""
    # Signals are also sent before the loop's thread starts, and by that thread when the worker stops.
    if not _has_started.is_set() or _loop.is_closed() or threading.current_thread().name == LOOP_THREAD:
        return wait_on_own_loop(task, call, sets_timers=True)
    caller = getcurrent()
    if isinstance(caller, _TracerGreenlet) and not call.is_blocking:
        pause, call.on_end = caller.parent.switch, caller.resume_soon
    else:
        ended = threading.Event()
        pause, call.on_end = ended.wait, ended.set
    job = _running.get(caller)
    start = functools.partial(job.start_call, call) if job else functools.partial(call.start, _loop, None, None)
    _loop.call_soon_threadsafe(start, context=call.context.copy())
    pause()
    if job:
        job.end_call(call)
    return call.result()


def restart_limits() -> None:
    _running[getcurrent()].began_at = time.monotonic()


class TaskPool(BasePool):
    body_can_be_buffer = True
    signal_safe = False
    _has_sent_shutdown = False

    def on_start(self) -> None:
        global _loop
        # As in the pool solo, this process runs the tasks. Apps set up tracing and open their clients here.
        signals.worker_process_init.send(sender=None)
        self._context_of_app = contextvars.copy_context()
        # Only now, so that these wrappers are called before those of the app and of `arpeggio_celery`.
        check_and_patch(replacements_for_blocking_calls(), user='the pool asyncio')
        keep_stacks_by_owner(self.app.tasks.values())
        _share_one_heap()
        self._has_loop_of_app = any(map(_is_coroutine, self.app.tasks.values()))
        _loop = _take_loop_of_app() if self._has_loop_of_app else asyncio.new_event_loop()
        self._is_stopping = self._has_reported_waiting = False
        self._for_threads: set[_Job] = set()
        self._tracers = [_TracerThread() for _ in range(min(self.limit, TRACER_THREADS))]
        self._threads = ThreadPoolExecutor(min(self.limit, MAX_TASK_THREADS), thread_name_prefix='task')
        loop_thread = threading.Thread(target=_run_loop, name=LOOP_THREAD, daemon=True)
        loop_thread.start()
        _has_started.set()
        threading.Thread(target=_watch, args=(loop_thread,), name='loop watch', daemon=True).start()

    def on_apply(self, target: Callable[..., Any], args: Any, kwargs: dict[str, Any], **options: Any) -> _Job:
        name, task_id = args[:2]
        soft, hard = (options.get(key) or self.options.get(key) for key in ('soft_timeout', 'timeout'))
        trace = functools.partial(target, *args, **kwargs)
        job = _Job(self.app.tasks[name], f'{name}[{task_id}]', trace, options, soft, hard)
        if _is_coroutine(job.task):
            self._start_in_greenlet(job)
        else:
            self._for_threads.add(job)
            self._report_waiting_once(job)
            self._threads.submit(self._run_in_thread, job)
        return job

    def terminate_job(self, pid: int, signal: object = None) -> None:
        for job in [each for each in list(_running.values()) if id(each) == pid]:
            if not (job.call or _is_coroutine(job.task)):
                raise NotImplementedError(f'{job.name} runs in a thread, which cannot be terminated')
            job.cancel(STOP_WAIT_SECONDS)  # An abandoned coroutine would run on without its permits.

    def on_stop(self) -> None:
        """Waits for the tasks that have begun. The messages of the others return to their queues."""
        self._is_stopping = True
        while _running:
            time.sleep(0.02)
        self._send_shutdown_once()

    def on_terminate(self) -> None:
        self._is_stopping = True
        for job in list(_running.values()):
            job.cancel()
        while any(job.call for job in list(_running.values())) and _loop_responds():
            time.sleep(0.02)

    def _send_shutdown_once(self) -> None:
        signal = signals.worker_process_shutdown
        if self._has_sent_shutdown or not _has_started.is_set() or not signal.has_listeners():
            return
        self._has_sent_shutdown = True
        send = functools.partial(signal.send, sender=None, pid=os.getpid(), exitcode=0)
        if not self._has_loop_of_app:
            send()
        elif _loop_responds():
            _call_with_stopped_loop(functools.partial(self._context_of_app.copy().run, send))

    def _report_waiting_once(self, job: _Job) -> None:
        is_waiting = self.limit > MAX_TASK_THREADS and len(self._for_threads) > MAX_TASK_THREADS
        if is_waiting and not self._has_reported_waiting:
            self._has_reported_waiting = True
            log(
                f'{job.name} waits for one of the {MAX_TASK_THREADS} threads for tasks that are not async def, and '
                'holds a slot meanwhile, so autoscaling adds no pod for it: route such tasks to another pool'
            )

    def _start_in_greenlet(self, job: _Job) -> None:
        tracer = min(self._tracers, key=_TracerThread.load)
        tracer.start(functools.partial(self._run, job), self._context_of_app.copy())

    def _run_in_thread(self, job: _Job) -> None:
        """A task behind a decorator is known as a coroutine from its first call on, which may have come meanwhile."""
        (self._start_in_greenlet if _is_coroutine(job.task) else self._run)(job)
        self._for_threads.discard(job)

    def _run(self, job: _Job) -> None:
        _running[getcurrent()] = job  # Before the check, so that `on_stop` cannot miss a job that passes it.
        try:
            if not self._is_stopping:
                job.run()
        except NotImplementedError:
            pass  # It was terminated while it waited for a thread, and Celery has announced that.
        except BaseException as error:
            log(f'Celery could not handle the start or the end of {job.name}: {error!r}')
        finally:
            del _running[getcurrent()]


def _share_one_heap() -> None:
    """glibc gives each thread its own heap. That only wastes memory for threads that take turns under the GIL."""
    if 'MALLOC_ARENA_MAX' not in os.environ:
        with contextlib.suppress(AttributeError, OSError):
            ctypes.CDLL(None).mallopt(M_ARENA_MAX, 1)


def _take_loop_of_app() -> asyncio.AbstractEventLoop:
    """The clients that the app has opened so far are bound to the main thread's loop. That thread gets another one."""
    loop = adopt_current_loop()
    asyncio.set_event_loop(asyncio.new_event_loop())
    return loop


def _call_with_stopped_loop(call: Callable[[], object]) -> None:
    """So the app can close its clients with `get_event_loop().run_until_complete`."""
    ended = threading.Event()

    def stop() -> None:
        _while_stopped.extend((call, ended.set))
        _loop.stop()

    _loop.call_soon_threadsafe(stop)
    ended.wait()


def _run_loop() -> None:
    asyncio.set_event_loop(_loop)
    _loop.set_task_factory(create_task)
    while _while_stopped or not _loop.is_closed():  # Other tasks still need the loop when one of them has stopped it.
        try:
            if _while_stopped:
                _while_stopped.pop(0)()
                continue
            _loop.run_forever()
        except (SystemExit, KeyboardInterrupt, asyncio.CancelledError) as error:
            log(f'an asyncio task raised {error!r}; the event loop continues')


def _loop_responds() -> bool:
    responded = threading.Event()
    _loop.call_soon_threadsafe(responded.set)
    return responded.wait(BLOCKED_CHECKS)


def _report_overruns() -> None:
    """The pool's condition cannot name a limit that a message sets, or a task whose wrapper runs the coroutine."""
    for job in list(_running.values()):
        limit = job.soft_limit or job.hard_limit
        if not limit or not job.began_at or job.is_overrun_reported or _is_coroutine(job.task):
            continue
        if time.monotonic() - job.began_at > limit:
            job.is_overrun_reported = True
            log(
                f'{job.name} has exceeded its time limit of {limit} s, but runs in a thread, which cannot be stopped: '
                'define the task with async def, or route it to a pool with prefork'
            )


def _watch(loop_thread: threading.Thread) -> None:
    """Reports tasks that block the loop or outlast a limit."""
    seen, checks = None, 0
    while True:
        time.sleep(1)
        _report_overruns()
        step = SuspendableCoroutine.running
        seen, checks = step, checks + 1 if step is seen else 0
        if step and checks == BLOCKED_CHECKS:
            job, frame = _running.get(step[0]), sys._current_frames()[loop_thread.ident or 0]
            log(
                f'{job.name if job else "a background task"} has blocked the event loop for {BLOCKED_CHECKS} s, '
                f'at {os.path.basename(frame.f_code.co_filename)}:{frame.f_lineno}, and all other coroutines wait: '
                'await the call, move it to asyncio.to_thread, or define the task with def'
            )
