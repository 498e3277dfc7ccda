"""Describes the exception that a task has raised, in the process where it ran.

Celery replaces an exception that cannot be pickled with a base class or a wrapper: urllib's `HTTPError` becomes
`OSError()`. Clients get that replacement, as in Celery. The task history and Workflows show the original.
"""

from __future__ import annotations

import sys
from typing import Any, Callable, TypeVar

from billiard.einfo import ExceptionInfo
from celery.app.trace import TraceInfo
from celery.exceptions import Retry
from celery.utils.serialization import UnpickleableExceptionWrapper

from .shared_with_operator import MAX_ERROR_CHARACTERS

# The operator reads the `repr` of their exceptions.
KNOWN_PACKAGES = ('arpeggio', 'arpeggio_launcher', 'billiard', 'celery', 'kombu')
E = TypeVar('E', bound=BaseException)


def brief(error: object) -> str:
    """The error's `repr`, or `Name('message')` if that lacks the name or the message."""
    try:
        # Celery wraps an exception that cannot be pickled, and keeps its repr.
        is_wrapped = isinstance(error, UnpickleableExceptionWrapper)
        text = str(getattr(error, 'text', None) if is_wrapped else repr(error))
        if isinstance(error, BaseException) and type(error).__module__.partition('.')[0] not in KNOWN_PACKAGES:
            name, message = type(error).__name__, message_of(error)
            has_message = message in text or any(isinstance(each, (str, BaseException)) for each in error.args)
            text = text if text.startswith(f'{name}(') and has_message else f'{name}({message!r})'
        return text[:MAX_ERROR_CHARACTERS]
    except Exception:
        return type(error).__name__


def message_of(error: BaseException) -> str:
    try:
        return str(error)
    except Exception:  # An application can put anything into its exceptions.
        return ''


def cause_of(error: BaseException | None) -> BaseException | None:
    """The error itself, or the one for which a task retries. `Retry.exc` is already Celery's replacement."""
    cause = error.args[1] if isinstance(error, Retry) and len(error.args) > 1 else error
    return cause if isinstance(cause, BaseException) else None


def original_of(exc: BaseException) -> BaseException:
    """The exception that is being handled, if Celery has replaced it with `exc`. Otherwise `exc`."""
    raised = cause_of(sys.exc_info()[1])
    if raised is None:
        return exc
    is_replacement = isinstance(raised, type(exc)) and (raised.args == exc.args or type(raised) is not type(exc))
    return raised if is_replacement or isinstance(exc, UnpickleableExceptionWrapper) else exc


def with_facts(error: E, **fields: str) -> E:
    """Adds fields on which the engine decides, as `factFields` of `core/celery/results/exception.ts` names them."""
    vars(error)['arpeggio_facts'] = fields
    return error


def add_description(info: ExceptionInfo, error: BaseException | None) -> ExceptionInfo:
    """`info` goes to the main process, where even an exception that can be pickled may have another text."""
    cause = cause_of(error)
    if cause is not None:
        info.arpeggio_error = brief(cause)
    return info


def describe_for_main_process(handle: Callable[..., Any], trace: TraceInfo, *args: Any, **kwargs: Any) -> Any:
    return add_description(handle(trace, *args, **kwargs), trace.retval)
