"""Stores the base classes of a step's exception beside its name, so that `retry.for` matches subclasses. If Celery has
replaced the exception, the name and message of the original are stored too. So is its Retry-After, for
the wait before a retry, and what `with_facts` has added to it.

`core/runs/workflow/state/failure.ts` reads these fields. Celery's clients ignore them.
"""

from __future__ import annotations

import functools
import sys
from types import ModuleType
from typing import Any, Callable

from celery import Task, current_task, states
from celery.app.task import Context
from celery.app.trace import TraceInfo
from celery.backends.base import Backend

from ..context_state import edit_state, read_state
from ..http_errors import retry_after_ms
from ..raised_errors import message_of, original_of
from ..shared_with_operator import MAX_TRACEBACK_CHARACTERS
from ..step_ids import is_of_workflow


def record_base_classes(
    mark: Callable[..., None], backend: Backend, task_id: str, exc: BaseException, *args: Any, **kwargs: Any
) -> None:
    _record(task_id, exc, kwargs.get('request'))
    mark(backend, task_id, exc, *args, **kwargs)


def record_for_retry(handle: Callable[..., Any], info: TraceInfo, task: Task, request: Context, **options: Any) -> Any:
    if info.state == states.RETRY:
        _record(request.id, info.retval.exc, request)
    return handle(info, task, request, **options)


def record_facts(
    store: Callable[..., Any], backend: Backend, task_id: str, result: Any, *args: Any, **kwargs: Any
) -> Any:
    """For the launcher's own errors. The main process stores some, and Celery passes each down a chain."""
    request = kwargs.get('request')
    if isinstance(result, BaseException) and hasattr(result, 'arpeggio_facts') and isinstance(request, Context):
        edit_state(request).error_fields = {**(read_state(request).error_fields or {}), **result.arpeggio_facts}
    return store(backend, task_id, result, *args, **kwargs)


def _record(task_id: str, exc: object, request: Any) -> None:
    """The `exc` of a retry may be None."""
    if current_task and request is current_task.request and is_of_workflow(task_id, vars(request)):
        edit_state(request).error_fields = _fields_of(exc) if isinstance(exc, BaseException) else {}


def _fields_of(exc: BaseException) -> dict[str, Any]:
    original = original_of(exc)
    fields: dict[str, Any] = {}
    raised: type = type(original)
    if raised.__module__ != 'builtins':  # The operator knows those.
        others = [each for each in raised.__mro__ if each not in (type(exc), Exception, BaseException, object)]
        bases = [*(f'{each.__module__}.{each.__qualname__}' for each in others), *exported_names(raised)]
        fields = {'exc_bases': bases} if bases else {}
    wait_ms = retry_after_ms(original)
    if wait_ms:
        fields['exc_retry_after_ms'] = wait_ms
    if original is exc:
        return fields
    message = message_of(original)[:MAX_TRACEBACK_CHARACTERS]
    return {**fields, 'exc_raised': {'type': raised.__qualname__, 'module': raised.__module__, 'message': message}}


@functools.lru_cache(256)
def exported_names(raised: type) -> tuple[str, ...]:
    """The other names under which their packages export a class and its bases, such as `redis.ConnectionError`."""
    names: list[str] = []
    for name, module in sys.modules.copy().items():
        if name.count('.') <= 1 and '._' not in name and issubclass(type(module), ModuleType):
            exports = object.__getattribute__(module, '__dict__')  # `vars` would load a lazy module.
            names += [
                f'{name}.{each.__name__}'
                for each in raised.__mro__
                if exports.get(each.__name__) is each
                and name != each.__module__
                and name.partition('.')[0] == each.__module__.partition('.')[0]
            ]
    return tuple(names)


def add_base_classes(get_meta: Callable[..., Any], *args: Any, **kwargs: Any) -> Any:
    meta = get_meta(*args, **kwargs)
    fields = read_state(kwargs.get('request')).error_fields
    if fields and meta['status'] in (states.FAILURE, states.RETRY) and isinstance(meta['result'], dict):
        meta['result'] = {**meta['result'], **fields}
    return meta
