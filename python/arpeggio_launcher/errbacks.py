"""Calls the errbacks of a Workflow with the arguments that Celery gives them: request, original
exception and traceback.

The operator sends an errback as a task of its own, or inside a carrier: a message that makes an unmodified worker call
it (`core/runs/workflow/publish/errback-message.ts`). These wrappers rebuild Celery's objects from either form.
"""

from __future__ import annotations

import functools
import logging
from typing import Any, Callable

from celery import Task, current_task
from celery.app.task import Context
from celery.backends.base import Backend
from celery.exceptions import ChordError
from celery.utils.functional import arity_greater

from .replacing import Wrapper
from .shared_with_operator import ERRBACK_HEADER
from .step_ids import is_carrier_id

# `(request, exc, traceback)`
FAILURE_ARGUMENTS = 3


def call_with_own_exception(
    call_errbacks: Callable[..., Any], backend: Backend, request: Context, exc: BaseException, traceback: str | None
) -> Any:
    """In a carrier, Celery would call the errbacks with a ChordError and without a traceback."""
    hint = getattr(request, ERRBACK_HEADER, None)
    if not isinstance(hint, dict) or 'stored' not in hint:
        return call_errbacks(backend, request, exc, traceback)
    # Celery makes a new exception at each read.
    meta, again = (backend.get_task_meta(hint['stored']) for _ in range(2))
    if isinstance(again['result'], BaseException):  # Otherwise it has expired since the carrier read it.
        exc, traceback = _errback_exception(meta['result'], again['result'], hint), meta.get('traceback')
    return call_errbacks(backend, request, exc, traceback)


def quiet_carriers() -> None:
    logging.getLogger('celery.app.builtins').addFilter(_is_outside_carrier)


def _is_outside_carrier(_: logging.LogRecord) -> bool:
    """A carrier would log the failure a second time, as that of a chord which does not exist."""
    return not (current_task and is_carrier_id(current_task.request.id))


def call_as_errback(call: Wrapper, task: Task, request: Context, args: Any, kwargs: Any) -> Any:
    """A retry sends the JSON again, because Celery's request keeps what the message had."""
    hint = request.get(ERRBACK_HEADER)
    if not hint or not _begins_with_failure(args):
        return call(task, request, args, kwargs)
    (failed, exc, traceback), own = args[:FAILURE_ARGUMENTS], args[FAILURE_ARGUMENTS:]
    if not takes_failure(task, own, kwargs):
        return call(task, request, (failed['id'], *own), kwargs)
    error, cause = (task.backend.exception_to_python(exc) for _ in range(2))
    return call(task, request, (Context(failed), _errback_exception(error, cause, hint), traceback, *own), kwargs)


def _begins_with_failure(args: tuple[Any, ...]) -> bool:
    """A task may retry with other arguments, and that message has the header too."""
    return len(args) >= FAILURE_ARGUMENTS and isinstance(args[0], dict) and isinstance(args[1], dict)


def takes_failure(task: Task, args: tuple[Any, ...], kwargs: dict[str, Any]) -> bool:
    """Celery's rule: a bound task, or one that accepts only one more argument, gets just the id of the failed task."""
    header = getattr(task, '__header__', None)
    if header is None or isinstance(header, functools.partial):
        return False
    try:
        return bool(arity_greater(functools.partial(header, *args, **kwargs), 1))
    except (TypeError, ValueError):
        return bool(arity_greater(header, 1))


def _errback_exception(exc: BaseException, cause: BaseException, hint: dict[str, Any]) -> BaseException:
    """The cause is a copy of the exception, for errbacks that expect a ChordError and read `exc.__cause__`."""
    reported = ChordError(f'Dependency {hint["dependency"]} raised {exc!r}') if hint['dependency'] else exc
    reported.__cause__ = cause
    return reported
