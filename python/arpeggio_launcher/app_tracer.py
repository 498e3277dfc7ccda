"""Combines the launcher's wrapper of Celery's `build_tracer` with those of the app.

Sentry wraps that function, and celery-aio-pool replaces it. Both assign to `celery.app.trace.build_tracer`, and expect
Celery's consumer to be imported afterwards. The launcher imports the consumer before the app.
"""

from __future__ import annotations

import contextlib
from contextvars import ContextVar
from typing import Any, NoReturn

from celery import Celery, Task
from celery.app import trace

from .replacing import Deferred, Wrapper, change, replace_all

# The place of the wrapper that surrounds whatever the app has assigned.
AROUND_TRACER_OF_APP = Deferred()

_is_building = ContextVar('arpeggio_is_building_tracer', default=False)


class _ReachedCelery(BaseException):
    pass


def has_own_tracer(app: Celery) -> bool:
    """Whether `build_tracer` never calls Celery's function, which begins with a call of `task_has_custom`."""
    if getattr(trace.build_tracer, '__module__', None) == trace.__name__:
        return False
    undo = replace_all([change('celery.app.trace:task_has_custom(task, attr)', lambda _: _stop_probe)])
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


def build_as_app_does(_build_at_import: Wrapper, *args: Any, **options: Any) -> Any:
    return trace.build_tracer(*args, **options)


def wrap_once(wrapper: Wrapper, build: Wrapper, *args: Any, **options: Any) -> Any:
    """The app's function may call one that is already wrapped."""
    if _is_building.get():
        return build(*args, **options)
    token = _is_building.set(True)
    try:
        return wrapper(build, *args, **options)
    finally:
        _is_building.reset(token)
