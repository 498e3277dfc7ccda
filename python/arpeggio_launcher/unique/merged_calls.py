"""Completes a duplicate: a call that `unique` has merged into an equal call, the primary, which has already run.

The duplicate's message carries the primary's outcome, and this module replaces Celery's tracer for it. The task does
not run, and neither do its handlers or the signals `task_success` and `task_failure`. Everything that belongs to the
individual call still happens: its result is stored, and its callbacks, chain, chord and errbacks continue. The signals
`task_prerun` and `task_postrun` are sent too, because apps use them to prepare for that work and to clean up.
"""

from __future__ import annotations

import time
from typing import Any, Callable

from billiard.einfo import ExceptionInfo
from celery import Task, group, signals, states
from celery._state import _task_stack
from celery.app import trace
from celery.app.task import Context
from celery.canvas import maybe_signature
from celery.exceptions import Ignore
from celery.utils.saferepr import saferepr
from kombu.exceptions import DecodeError

from ..context_state import edit_state, read_state
from ..raised_errors import brief
from ..replacing import Wrapper
from ..request_placeholders.children import add_children
from ..request_placeholders.own_ends import with_own_end_held
from ..shared_with_operator import (
    ARRAYS_HEADER,
    BINARY_HEADER,
    CANVAS_HEADER,
    FOLLOWS_HEADER,
    MERGED_HEADER,
    MERGED_INTO_FIELD,
)
from ..user_app.app_locks import release_singleton_lock
from .outcome import NOT_SHARED_BASES, Outcome, OutcomeNotShared, outcome_in
from .primary_calls import PrimaryCalls


class MergedFailure(Exception):
    """The error that the main process gets. After some real ones, such as WorkerLostError, it would rerun the call."""

    def __repr__(self) -> str:
        return str(self.args[0])


class MergedCalls:
    def __init__(self, primary_calls: PrimaryCalls, claim_success: Callable[[Task], None]) -> None:
        self._primary_calls = primary_calls
        self._claim_success = claim_success

    def end_if_merged(self, call: Wrapper, task: Task, task_id: str, args: Any, kwargs: Any, fields: Any) -> Any:
        if not fields or MERGED_HEADER not in fields:
            return call(task, task_id, args, kwargs, fields)
        request = Context(fields, args=args, kwargs=kwargs, called_directly=False)
        began = time.monotonic()
        try:
            is_binary, encodes_arrays = bool(request.get(BINARY_HEADER)), bool(request.get(ARRAYS_HEADER))
            outcome = outcome_in(request.get(MERGED_HEADER), task, is_binary, encodes_arrays=encodes_arrays)
            edit_state(request).merged_into = outcome.into
        except DecodeError as error:
            outcome = Outcome('an unknown task', states.FAILURE, error)
        about = {'sender': task, 'task_id': request.id, 'task': task, 'args': request.args, 'kwargs': request.kwargs}
        _task_stack.push(task)
        task.request_stack.push(request)
        try:
            signals.task_prerun.send(**about)
            task.app.loader.on_task_init(request.id, task)
            # The merged call may be a task in the replacement of another unique call.
            self._primary_calls.report(task, request, None if outcome.status == states.REVOKED else outcome)
            outcome = self._end(task, request, outcome)
        finally:
            signals.task_postrun.send(**about, retval=outcome.result, state=outcome.status)
            _task_stack.pop()
            task.request_stack.pop()
            _clean_up(task, request)
        trace.logger.info('Task %s[%s] was merged into %s: %s', task.name, request.id, outcome.into, outcome.status)
        seconds = time.monotonic() - began
        if outcome.status == states.SUCCESS:
            return trace.trace_ok_t(outcome.result, None, seconds, saferepr(outcome.result, task.resultrepr_maxsize))
        return trace.trace_ok_t(_info_of(outcome), trace.TraceInfo(outcome.status, outcome.result), seconds, None)

    def _end(self, task: Task, request: Context, outcome: Outcome) -> Outcome:
        # Later releases store a result if the message asks for it.
        is_ignored = getattr(trace, 'get_actual_ignore_result', lambda *_: task.ignore_result)(task, request)
        try:
            if outcome.status == states.SUCCESS:
                add_children(task)
                self._claim_success(task)
                _send_what_follows(task, request, outcome.result)
                task.backend.mark_as_done(request.id, outcome.result, request, not is_ignored)
            elif outcome.status == states.REVOKED:
                task.backend.mark_as_revoked(request.id, 'revoked', request=request, store_result=not is_ignored)
            elif outcome.stored_state:
                _store_own_end(task, outcome)
        except Exception as error:
            trace.logger.exception(
                'Task %s[%s] could not be completed with the outcome of %s', task.name, request.id, outcome.into
            )
            outcome = Outcome(outcome.into, states.FAILURE, error, ExceptionInfo().traceback)
        if outcome.status == states.FAILURE:
            stores = not is_ignored or task.store_errors_even_if_ignored
            task.backend.mark_as_failure(
                request.id, outcome.result, outcome.traceback, request=request, store_result=stores
            )
        return outcome


def add_primary_id(get_meta: Callable[..., Any], *args: Any, **kwargs: Any) -> Any:
    """Adds the id of the primary call to the result of a merged call."""
    meta, request = get_meta(*args, **kwargs), kwargs.get('request')
    into = read_state(request).merged_into
    if not into:
        return meta
    error = meta['result'] if meta['status'] == states.FAILURE else None
    if isinstance(error, dict) and error.get('exc_type') == OutcomeNotShared.__name__:
        meta['result'] = {**error, **NOT_SHARED_BASES}
    return {**meta, MERGED_INTO_FIELD: into}


def _send_what_follows(task: Task, request: Context, value: object) -> None:
    """The same messages as Celery's tracer sends."""
    priority = request.delivery_info.get('priority') if task.app.conf.task_inherit_parent_priority else None
    options = {'parent_id': request.id, 'root_id': request.root_id or request.id, 'priority': priority}
    callbacks = [maybe_signature(each, app=task.app) for each in request.callbacks or ()]
    if len(callbacks) > 1:
        singles = [each for each in callbacks if not isinstance(each, group)]
        callbacks = [each for each in callbacks if isinstance(each, group)]
        callbacks += [group(singles, app=task.app)] if singles else []
    for callback in callbacks:
        callback.apply_async((value,), **options)
    if request.chain:
        maybe_signature(request.chain[-1], app=task.app).apply_async((value,), chain=request.chain[:-1], **options)


def _store_own_end(task: Task, outcome: Outcome) -> None:
    def store() -> None:
        Task.update_state(task, state=outcome.stored_state, meta=outcome.result)
        raise Ignore

    try:
        is_step = task.request.get(FOLLOWS_HEADER) or task.request.get(CANVAS_HEADER)
        with_own_end_held(task, store) if is_step else store()
    except Ignore:
        return


def _clean_up(task: Task, request: Context) -> None:
    try:
        release_singleton_lock(task, request)
        task.backend.process_cleanup()
        task.app.loader.on_process_cleanup()
    except Exception:
        trace.logger.exception('Process cleanup failed')


def _info_of(outcome: Outcome) -> ExceptionInfo:
    try:
        raise MergedFailure(brief(outcome.result)) if outcome.status == states.FAILURE else Ignore
    except (Ignore, MergedFailure):
        info = ExceptionInfo()
    info.traceback = outcome.traceback or ''
    return info
