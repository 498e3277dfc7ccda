"""Routes each call of a celery-batches task through the pool's intake, and ends it like any other request.

The library's own `Strategy` bypasses the in-flight record, the schedule and admission, and never tells a request that
it has started or ended. So its tasks get Celery's default strategy, and admission puts each call into the library's
buffer. The library still forms and runs the batches. This module runs in the worker's main process.
"""

from __future__ import annotations

import functools
import itertools
import sys
import time
import weakref
from typing import Any, Callable

from celery import Celery, Task
from celery.worker import state, strategy
from celery.worker.consumer import Consumer
from celery.worker.request import Request

from ..consuming.call_state import state_of
from ..consuming.intake import Intake, is_shutting_down
from ..consuming.running_tasks import batched_tasks, unsettled_requests
from ..ending import error_in
from ..memory.failed_tasks import free_variables
from ..replacing import Wrapper
from ..user_app.batched_tasks import batch_size_of
from .outcomes import Outcomes

INTERNALS = ('_buffer', '_pending', '_count', '_tref', '_do_flush')


class Buffers:
    def __init__(self, intake: Intake, make_outcomes: Callable[[Task], Outcomes], check_context: Wrapper) -> None:
        self._intake, self._make_outcomes, self._check_context = intake, make_outcomes, check_context
        self._consumer: Consumer = None

    def adopt_if_batched(self, task: Task) -> None:
        if is_supported(task):
            task.arpeggio_outcomes, task.Strategy = self._make_outcomes(task), self._start_strategy
            task.arpeggio_check_context = self._check_context

    def _start_strategy(self, task: Task, app: Celery, consumer: Consumer, **options: Any) -> Any:
        self._consumer = consumer
        batched_tasks.add(task.name)
        task.flush = functools.partial(self._flush, task)
        return strategy.default(task, app, consumer, **options)

    def add(self, request: Request, runs_alone: bool) -> None:
        task = request.task
        # Terminating the process would end the other calls of the batch too.
        request.terminate = lambda *_, **__: None
        task._buffer.put(request)
        if task._tref is None:
            task._tref = self._consumer.timer.call_repeatedly(task.flush_interval, task._do_flush)
        if not next(task._count) % task.flush_every or runs_alone:
            task._do_flush()

    def forget_buffered(self, on_close: Callable[..., Any], consumer: Consumer) -> Any:
        """The messages return to their queue when the connection ends, and Celery may drop the timer."""
        for task in (consumer.app.tasks[name] for name in batched_tasks):
            for queue in (task._buffer, task._pending):
                while not queue.empty():
                    self._abandon(queue.get())
            if task._tref:
                task._tref.cancel()
            task._tref, task._count = None, itertools.count(1)
        return on_close(consumer)

    def _abandon(self, request: Request) -> None:
        state.task_ready(request)
        self._intake.abandon(request)

    def _flush(self, task: Task, requests: list[Request]) -> None:
        if is_shutting_down() or self._intake.has_stopped:
            for request in requests:
                self._abandon(request)
            return
        wanted = [request for request in requests if not request.revoked()]
        if wanted:
            task._pool = Batch(self._consumer.pool, wanted)
            type(task).flush(task, wanted)


class Batch:
    """Stands in for the pool while the library submits a batch, and passes the pool's callbacks on to each request."""

    def __init__(self, pool: Any, requests: list[Request]) -> None:
        self._pool = pool
        self._requests = requests

    def apply_async(self, trace: Callable[..., Any], args: tuple[Any, ...], **_acknowledging: object) -> None:
        for index, request in enumerate(self._requests):
            state_of(request).join_batch(index, len(self._requests))
        if not self._pool.uses_semaphore:  # Only prefork drops the jobs that have not begun when a connection ends.
            unsettled_requests.update(self._requests)
        job = self._pool.apply_async(
            _run_and_recover,
            (trace, *args),
            accept_callback=functools.partial(self._tell_all, 'on_accepted'),
            timeout_callback=functools.partial(self._tell_all, 'on_timeout'),
            error_callback=functools.partial(self._tell_all, 'on_failure'),
            callback=self._on_return,
        )
        for request in self._requests:
            request._apply_result = None if job is None else weakref.ref(job)

    def _tell_all(self, callback: str, *args: Any, **kwargs: Any) -> None:
        for request in self._requests:
            getattr(request, callback)(*args, **kwargs)

    def _on_return(self, outcomes: Any) -> None:
        if isinstance(outcomes, tuple):  # See `endings/escaped_errors.py`.
            self._tell_all('on_failure', outcomes[1])
            return
        now = time.time()
        for request, (is_stored, failure) in zip(self._requests, outcomes):
            state_of(request).is_unstored = not is_stored
            request.on_success((failure is not None, failure, now - (request.time_start or now)))


def _run_and_recover(trace: Callable[..., Any], task: Task, args: tuple[list[Any]], *more: Any) -> Any:
    """A batch has no tracer of Celery, whose layers free a failed task's memory and check its CUDA context."""

    def run(*_: object) -> tuple[Any, bool]:
        outcomes = task.arpeggio_outcomes.observe(args[0], lambda: trace(task, args, *more))
        errors = [error_in(failure) for _, failure in outcomes if failure]
        free_variables(*errors)
        return outcomes, len(errors) == len(outcomes)

    return task.arpeggio_check_context(run, task, args[0][-1].id, args, {}, None)[0]


def is_supported(task: Task) -> bool:
    """A class with its own way to buffer or submit calls keeps it, as does an unknown release of the library."""
    if not batch_size_of(task):
        return False
    library = sys.modules['celery_batches']
    if not hasattr(getattr(library, 'SimpleRequest', None), 'request_dict'):  # Release 0.8 added it.
        return False
    own, base = type(task), library.Batches
    return own.Strategy is base.Strategy and own.flush is base.flush and all(hasattr(task, each) for each in INTERNALS)
