"""Defines `Ending`: how a task attempt has ended, and whether its message is acknowledged, rejected or requeued.

`watched_request.py` builds one from Celery's callbacks and exceptions, and `conclusion.py` acts on it.
"""

from __future__ import annotations

import time
from dataclasses import dataclass, field
from datetime import datetime
from enum import Enum
from typing import Any

from billiard.einfo import ExceptionInfo
from billiard.exceptions import Terminated, WorkerLostError
from celery import VERSION
from celery.exceptions import Ignore, Reject, Retry
from celery.utils.time import maybe_make_aware

from .pod_status import log
from .raised_errors import brief, cause_of
from .shared_with_operator import MAX_ERROR_CHARACTERS, MAX_TRACEBACK_CHARACTERS

# Marks the Ignore that `Task.replace` raises. It is an argument, because only `args` survive leaving a pool process.
REPLACED_BY = 'arpeggio: replaced by '
# Earlier releases cannot store an exception that is no `Exception`.
STORES_ANY_ERROR = VERSION[:2] >= (5, 7)


class Settlement(Enum):
    ACKNOWLEDGE = 'Acknowledge'
    REJECT = 'Reject'
    REQUEUE = 'Requeue'


@dataclass
class Ending:
    # The state of the attempt, and further fields of its event.
    state: str
    details: dict[str, Any] = field(default_factory=dict)
    error: BaseException | None = None
    traceback: str | None = None
    info: ExceptionInfo | None = None
    # Whether the failure was stored, and the errbacks were called, apart from `Request.on_failure`.
    is_stored: bool = True
    # Whether Celery's tracer has dealt with the exception, where the task ran.
    was_traced: bool = False
    # What Celery has asked for, and the events that it has sent or would send.
    settlement: Settlement | None = None
    events: set[str] = field(default_factory=set)
    # Set if the launcher stops a task that Celery would requeue forever.
    abandon_reason: str | None = None
    # Whether Celery announces this end while the task's code still runs, as it does for `terminate`.
    is_early: bool = False

    def has_failed(self) -> bool:
        return self.state in ('Raised', 'Rejected')


def storable(info: ExceptionInfo) -> ExceptionInfo:
    """Reports an exception that would kill a prefork child as WorkerLostError, in every type of pool.

    A stored `SystemExit` would end a waiting client.
    """
    error = error_in(info)
    is_exit = isinstance(error, (SystemExit, KeyboardInterrupt))
    if isinstance(error, Exception) or (STORES_ANY_ERROR and not is_exit):
        return info
    try:
        raise WorkerLostError(f'Worker exited prematurely: {brief(error)}.')
    except WorkerLostError:
        lost = ExceptionInfo()
    lost.traceback = f'{info.traceback}\n{lost.traceback}'
    return lost


def ending_by(info: ExceptionInfo, was_traced: bool) -> Ending:
    """`was_traced`: the exception was caught where the task ran, and was dealt with there."""
    error = error_in(info)
    if isinstance(error, Terminated):
        return Ending('Stopped', {'error': 'terminated'})
    state, details = event_fields_of(error)
    if state in ('Raised', 'Retrying'):
        details['error'] = getattr(info, 'arpeggio_error', details['error'])
    traceback = str(info.traceback or '')[-MAX_TRACEBACK_CHARACTERS:]
    was_traced = was_traced and not isinstance(error, Reject)
    return Ending(state, details, error, traceback, info, is_stored=was_traced, was_traced=was_traced)


def error_in(info: ExceptionInfo) -> BaseException:
    error = info.exception
    unwrapped: BaseException = error.exc if type(error).__name__ == 'ExceptionWithTraceback' else error
    return unwrapped


def replacement_in(ignore: Ignore) -> str | None:
    """The name of the task that has replaced the one which raised this."""
    mark = str(ignore.args[-1]) if ignore.args else ''
    return mark[len(REPLACED_BY) :] if mark.startswith(REPLACED_BY) else None


def event_fields_of(error: BaseException) -> tuple[str, dict[str, Any]]:
    """The state and the details of an attempt that has raised this."""
    try:
        return _event_fields_of(error, time.time())
    except Exception as failure:  # An application can put anything into its exceptions.
        log(f"the details of a task's exception could not be recorded: {failure!r}")
        return 'Raised', {'error': type(error).__name__}


def _event_fields_of(error: BaseException, now: float) -> tuple[str, dict[str, Any]]:
    if isinstance(error, Ignore):
        name = replacement_in(error)
        return ('Ignored', {}) if name is None else ('Replaced', {'replacedBy': name})
    if isinstance(error, Reject):
        return ('Requeued', {}) if error.requeue else ('Rejected', {'error': brief(error.reason or error)})
    if isinstance(error, Retry):
        when = error.when  # Celery takes an eta without a zone for UTC.
        until = maybe_make_aware(when).timestamp() if isinstance(when, datetime) else now + float(when or 0)
        text = (
            brief(cause_of(error) or error.exc) if error.exc else f'Retry({str(error)[: MAX_ERROR_CHARACTERS // 2]!r})'
        )
        return 'Retrying', {'error': text, 'untilMs': int(until * 1000)}
    return 'Raised', {'error': brief(error)}
