"""Fails a task whose exception escapes Celery's tracer in any pool but prefork.

That is any exception that is not an `Exception`, and any error while storing a failure. Only prefork reports these to
the request. The other pools drop them, and the task would keep its slot and its message forever.
"""

from __future__ import annotations

import sys
from typing import Any, Callable, NamedTuple

from billiard.einfo import ExceptionInfo
from celery.concurrency.base import BasePool
from celery.exceptions import WorkerShutdown, WorkerTerminate
from celery.worker import state

from ..consuming.call_state import state_of
from ..consuming.running_tasks import unsettled_requests
from ..ending import storable
from ..pod import Pod
from ..pod_status import log
from .watched_request import WatchedRequest


class Escaped(NamedTuple):
    error: BaseException
    info: ExceptionInfo


def end_whatever_escapes(
    pod: Pod, apply_async: Callable[..., Any], pool: BasePool, trace: Callable[..., Any], *args: Any, **options: Any
) -> Any:
    on_return = options.get('callback')
    request = getattr(on_return, '__self__', None)
    if pod.pool_type == 'prefork':
        _mark_running(request)
        return apply_async(pool, trace, *args, **options)
    has_time_limit = bool(options.get('timeout') or getattr(pool, 'timeout', None))

    def trace_to_an_end(*trace_args: Any, **trace_kwargs: Any) -> Any:
        _mark_running(request)
        try:
            return trace(*trace_args, **trace_kwargs)
        except BaseException as error:
            if has_time_limit and _is_timeout_of_gevent(error, pool):
                raise  # The pool reports it.
            return Escaped(error, ExceptionInfo())

    def report(outcome: Any) -> None:
        if isinstance(outcome, Escaped) and isinstance(request, WatchedRequest):
            _end(request, outcome)
            if pod.pool_type not in ('threads', 'asyncio'):  # As in Celery, a thread cannot end the worker.
                _shut_down_if_requested(outcome.error)
        elif on_return:  # For a task with its own Strategy, a failure is what tracing returns for one.
            on_return((1, storable(outcome.info), 0.0) if isinstance(outcome, Escaped) else outcome)

    if isinstance(request, WatchedRequest):
        unsettled_requests.add(request)
    return apply_async(pool, trace_to_an_end, *args, **{**options, 'callback': report})


def _mark_running(request: object) -> None:
    if isinstance(request, WatchedRequest):
        state_of(request).runs_code = True


def _end(request: WatchedRequest, escaped: Escaped) -> None:
    request.arpeggio_conclusion.on_code_stopped(request)
    # Otherwise the worker itself has thrown the exception to stop the task, and decides its outcome.
    if not state_of(request).stopped_as and state.should_terminate is None:
        try:
            request.on_failure(escaped.info)
        except Exception as error:
            log(f'Celery could not handle the failure of a task; the task counts as failed: {error!r}')


def _shut_down_if_requested(error: BaseException) -> None:
    """Asks Celery's loop to shut down. Raising here would end eventlet's hub, and the shutdown could hang."""
    if isinstance(error, WorkerTerminate) and state.should_terminate is None:
        state.should_terminate = error.code or 0
    elif isinstance(error, WorkerShutdown) and state.should_stop is None:
        state.should_stop = error.code or 0


def _is_timeout_of_gevent(error: BaseException, pool: BasePool) -> bool:
    return hasattr(pool, 'timeout') and isinstance(error, getattr(sys.modules.get('gevent'), 'Timeout', ()))
