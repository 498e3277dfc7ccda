"""Handles the results that a pool stores although Celery would not: ignored ones, and those of apps without a backend.

The end of a step is always stored, because the operator waits for it. A value that cannot be encoded fails its task
only if Celery would have encoded it too, or if another step needs it. A Workflow's step then gets a second try, which
encodes its arrays, tensors and frames.

The rules repeat those of `arpeggio_celery/ignored_results.py`, because the pytest fixture imports this module where
that package is missing or older.
"""

from __future__ import annotations

import contextlib
from typing import Any, Callable, TypeVar

from celery import Celery, Task, states
from celery.app.task import Context
from celery.backends.base import Backend
from kombu.exceptions import EncodeError

from ..connections.redis_errors import REDIS_ERRORS
from ..large_values.inline import arrays_encoded, drop_frames
from ..large_values.results import ValueNotStored
from ..request_placeholders.successors import follows_of
from ..shared_with_operator import ARRAYS_HEADER, REPLACES_HEADER
from ..step_ids import is_of_workflow, is_step_id, step_id_of

IGNORED_HEADER = 'x-arpeggio-ignore-result'
Stored = TypeVar('Stored')


def names_backend(app: Celery) -> bool:
    return (app.backend_cls or app.conf.first('result_backend', 'CELERY_RESULT_BACKEND') or 'disabled') != 'disabled'


def is_read_by_step(request: Context) -> bool:
    follows = follows_of(request)
    return bool(request.chord or follows.get('is_read', follows))


def is_unread(app: Celery, request: Context) -> bool:
    """Whether neither the sender nor another step reads the value of this step."""
    if is_read_by_step(request):
        return False
    # Clients may get their backend from the environment, and read the last value of a canvas.
    is_without_backend = 'chain' in follows_of(request) and not names_backend(app)
    task = app.tasks.get(request.get('task'))
    return is_without_backend or bool(request.get(IGNORED_HEADER, task is not None and task.ignore_result))


def store_success(
    mark: Callable[..., Stored],
    backend: Backend,
    task_id: str,
    result: object,
    request: Context | None = None,
    store_result: bool = True,
    *args: Any,
    **kwargs: Any,
) -> Stored | None:
    if not isinstance(request, Context) or request.is_eager:
        return mark(backend, task_id, result, request, store_result, *args, **kwargs)
    is_step = bool(step_id_of(task_id, request))
    if is_step:
        # Before 5.6.3, Celery obeys the task and not the message. A retry or a replacement gets the task's option.
        request.ignore_result, store_result = False, True
    try:
        return mark(backend, task_id, result, request, store_result, *args, **kwargs)
    except EncodeError as error:
        is_needless = is_unread(backend.app, request) if is_step else not (request.chord or names_backend(backend.app))
        has_second_try = is_step and request.get(ARRAYS_HEADER) and not isinstance(error, ValueNotStored)
        if not (is_needless or has_second_try):
            raise
        drop_frames(error)
        if not is_needless:
            with arrays_encoded(request, result):
                return mark(backend, task_id, result, request, store_result, *args, **kwargs)
        if is_step or request.get(REPLACES_HEADER):
            return mark(backend, task_id, None, request, store_result, *args, **kwargs)
        # The task succeeds. A client that has a backend after all gets the error instead of a wrong value.
        backend.store_result(task_id, error, states.FAILURE, request=request)
        return None


def store_other_end(mark: Callable[..., None], backend: Backend, task_id: str, *args: Any, **kwargs: Any) -> None:
    """Wraps `mark_as_failure` and `mark_as_revoked`. The failure of a replacement's task also ends its step."""
    request = kwargs.get('request') or next((each for each in args if isinstance(each, Context)), None)
    if 'store_result' in kwargs and isinstance(request, Context) and not request.is_eager:
        is_awaited = step_id_of(task_id, request) or is_step_id(request.get(REPLACES_HEADER))
        kwargs['store_result'] = kwargs['store_result'] or bool(is_awaited)
    mark(backend, task_id, *args, **kwargs)


def keep_failure_of_run(mark: Callable[..., None], backend: Backend, task_id: str, *args: Any, **kwargs: Any) -> None:
    """Wraps `mark_as_revoked`. A run's outcome has the id of its first step, which may be stopped only afterwards."""
    is_first_step = is_step_id(task_id) and getattr(kwargs.get('request'), 'root_id', None) == task_id
    with contextlib.suppress(*REDIS_ERRORS):  # The write waits for Redis.
        if is_first_step and kwargs.get('store_result') and backend.get_state(task_id) == states.FAILURE:
            kwargs['store_result'] = False
    mark(backend, task_id, *args, **kwargs)


def skip_plain_task(
    store: Callable[..., Any], backend: Backend, task_id: str, result: object, *args: Any, **kwargs: Any
) -> Any:
    """Implements `resultsWithoutBackend: Discard`. The result of a whole run has a request without `delivery_info`."""
    request = kwargs.get('request')
    is_plain = (
        isinstance(request, Context)
        and request.delivery_info
        and not (request.chord or is_of_workflow(task_id, vars(request)))
    )
    return result if is_plain and not names_backend(backend.app) else store(backend, task_id, result, *args, **kwargs)


def store_progress(update_state: Callable[..., Any], task: Task, *args: Any, **kwargs: Any) -> None:
    try:
        update_state(task, *args, **kwargs)
    except EncodeError:
        if names_backend(task.app):
            raise
