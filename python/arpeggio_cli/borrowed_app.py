"""Temporarily connects the Celery app under test to the embedded broker and result store, for the pytest fixture.

Every change to the app is undone afterwards.
"""

from __future__ import annotations

import contextlib
import threading
import weakref
from types import ModuleType
from typing import Any, Iterator

from celery import Celery, _state
from celery.app.utils import find_app

ABSENT = object()

_loaded: weakref.WeakSet[Celery] = weakref.WeakSet()


def app_with_tasks(given: Celery | ModuleType | str | None) -> Celery:
    """Imports the modules of `include` and `autodiscover_tasks`, as a worker does."""
    given = given.__name__ if isinstance(given, ModuleType) else given
    app = find_app(given) if isinstance(given, str) else given or _state.get_current_app()
    if not isinstance(app, Celery):
        raise TypeError(f'app is {given!r}; give a Celery app, or its module name as for celery -A')
    app = getattr(app, '_get_current_object', lambda: app)()
    if app not in _loaded:
        app.loader.import_default_modules()
        app.finalize()
        _loaded.add(app)
    return app


@contextlib.contextmanager
def replaced(owner: object, name: str, value: object) -> Iterator[None]:
    """Temporarily sets an instance attribute, or removes it if `value` is `ABSENT`."""
    before = vars(owner).get(name, ABSENT)
    _put(owner, name, value)
    try:
        yield
    finally:
        _put(owner, name, before)


def _put(owner: object, name: str, value: object) -> None:
    vars(owner).pop(name, None)
    vars(owner).update({} if value is ABSENT else {name: value})


@contextlib.contextmanager
def embedded(app: Celery) -> Iterator[None]:
    """No app of this process reaches its own broker or result store, also if it has connected before."""
    from arpeggio_local.embedding import embed

    with contextlib.ExitStack() as undo:
        undo.callback(embed())
        known = {app, *_state._get_active_apps()}
        undo.callback(_disconnect_others, known)
        for each in known:
            for owner, name, value in _connections_of(each):
                undo.enter_context(replaced(owner, name, value))
        # A worker makes its app the current one.
        undo.enter_context(replaced(_state, 'default_app', app))
        undo.enter_context(replaced(_state._tls, 'current_app', app))
        undo.enter_context(_not_eager(app))
        yield


def _disconnect_others(known: set[Celery]) -> None:
    """An app that a task has made, or imported first, would keep the embedded broker and store."""
    for app in set(_state._get_active_apps()) - known:
        for owner, name, value in _connections_of(app):
            _put(owner, name, value)


def _connections_of(app: Celery) -> list[tuple[object, str, Any]]:
    return [
        (app, '_pool', None),
        (app, '_local', threading.local()),
        (app, '_backend_cache', None),
        (app, 'control', ABSENT),
        (app.amqp, '_producer_pool', None),
    ]


@contextlib.contextmanager
def _not_eager(app: Celery) -> Iterator[None]:
    """Settings for tests often have `task_always_eager`. What tasks send would then not wait for the clock."""
    if not app.conf.task_always_eager:
        yield
        return
    changes = app.conf.changes
    before = dict(changes)
    # Django's names have a prefix, and come first.
    names = app.conf._to_keys('task_always_eager')
    changes.update(dict.fromkeys(names, False))
    try:
        yield
    finally:
        for name in names:
            changes.pop(name, None)
        changes.update({name: before[name] for name in names if name in before})
