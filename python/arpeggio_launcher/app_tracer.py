"""Combines the launcher's wrappers of Celery's `build_tracer` with those of the app.

Sentry wraps that function, and celery-aio-pool replaces it. Both assign to `celery.app.trace.build_tracer`, and expect
Celery's consumer to be imported afterwards. The launcher imports the consumer before the app.
"""

from __future__ import annotations

import contextlib
import functools
from contextvars import ContextVar
from typing import Any, Callable, Iterator, NoReturn, Sequence

from celery import Celery, Task
from celery.app import trace

from .replacing import Replacement, change, rely_on, replace_all, wrap

Wrapper = Callable[..., Any]

_is_building = ContextVar('arpeggio_is_building_tracer', default=False)


class _ReachedCelery(BaseException):
    pass


def replacements_for_tracers(wrappers: Sequence[Wrapper]) -> Iterator[Replacement]:
    """The consumer builds the tracers of every pool but prefork."""
    once = functools.partial(_wrap_once, wrappers)
    yield wrap('celery.app.trace:build_tracer', once)
    yield wrap('celery.worker.consumer.consumer:build_tracer', once, _build_as_app_does)
    yield rely_on('celery.app.trace:task_has_custom')


def wrap_own_tracer(app: Celery, wrappers: Sequence[Wrapper]) -> None:
    """An app that has replaced `build_tracer` has removed the launcher's wrappers with it."""
    if has_own_tracer(app):
        replace_all([wrap('celery.app.trace:build_tracer', functools.partial(_wrap_once, wrappers))])


def has_own_tracer(app: Celery) -> bool:
    """Whether `build_tracer` never calls Celery's function, which begins with a call of `task_has_custom`."""
    if getattr(trace.build_tracer, '__module__', None) == trace.__name__:
        return False
    undo = replace_all([change('celery.app.trace:task_has_custom', lambda _: _stop_probe)])
    try:
        with contextlib.suppress(_ReachedCelery, Exception):  # In doubt, it only wraps Celery's function.
            probe = type('Probe', (Task,), {'name': 'arpeggio.probe', 'run': lambda _: None})()
            probe.bind(app)
            trace.build_tracer(probe.name, probe, app.loader, 'probe', app=app)
            return True
        return False
    finally:
        undo()


def _stop_probe(*_: object) -> NoReturn:
    raise _ReachedCelery


def _build_as_app_does(_build_at_import: Wrapper, *args: Any, **options: Any) -> Any:
    return trace.build_tracer(*args, **options)


def _wrap_once(wrappers: Sequence[Wrapper], build: Wrapper, *args: Any, **options: Any) -> Any:
    """The app's function may call one that is already wrapped."""
    if not _is_building.get():
        for wrapper in reversed(wrappers):
            build = functools.partial(wrapper, build)
    token = _is_building.set(True)
    try:
        return build(*args, **options)
    finally:
        _is_building.reset(token)
