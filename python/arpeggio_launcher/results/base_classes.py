"""Stores the base classes of a step's exception beside its name, so that `retry.for` matches subclasses.

`core/celery/results/exception-classes.ts` reads them. Celery's clients ignore the field.
"""

from __future__ import annotations

import functools
import sys
from types import ModuleType
from typing import Any, Callable

from celery import current_task, states
from celery.backends.base import Backend

from ..step_ids import is_of_workflow


def record_base_classes(
    mark: Callable[..., None], backend: Backend, task_id: str, exc: BaseException, *args: Any, **kwargs: Any
) -> None:
    request = kwargs.get('request')
    if current_task and request is current_task.request and is_of_workflow(task_id, vars(request)):
        raised: type = type(sys.exc_info()[1] or exc)  # `exc` has another class if the task's own cannot be pickled.
        others = [each for each in raised.__mro__ if each not in (type(exc), Exception, BaseException, object)]
        if raised.__module__ != 'builtins':  # The operator knows those.
            request.arpeggio_bases = [f'{each.__module__}.{each.__qualname__}' for each in others]
            request.arpeggio_bases += exported_names(raised)
    mark(backend, task_id, exc, *args, **kwargs)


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
    bases = meta['status'] == states.FAILURE and getattr(kwargs.get('request'), 'arpeggio_bases', None)
    if bases and isinstance(meta['result'], dict):
        meta['result'] = {**meta['result'], 'exc_bases': bases}
    return meta
