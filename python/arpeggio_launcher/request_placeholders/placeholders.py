"""Puts placeholder signatures into `self.request.chain`, `.callbacks` and `.chord` of a Workflow
step, and removes them.

The operator sends the real successors, so Celery itself must never see the placeholders. A task may read or clear them;
any other change raises ChainChanged.
"""

from __future__ import annotations

import contextlib
import json
from typing import Any, Iterator

from celery.app.task import Context

from ..context_state import edit_state, read_state
from ..shared_with_operator import CLEARED_FIELD, FOLLOWS_HEADER

CLEARABLE = ('chain', 'callbacks')


class Placeholder(dict):  # type: ignore[type-arg]
    """Has the keys of a signature, for code that prints what follows, reports progress under its id, or revokes it."""

    def __init__(self, task_id: str | None = None) -> None:
        options = {'task_id': task_id} if task_id else {}
        super().__init__(task='arpeggio.step', args=(), kwargs={}, options=options, subtask_type=None, immutable=False)


class ChainChanged(Exception):
    __module__ = 'arpeggio'

    @classmethod
    def of(cls, request: Context, name: str) -> ChainChanged:
        return cls(
            f'task {request.get("task")} has changed self.request.{name}; in a Workflow it can only be cleared; '
            'use self.replace(...) to run other steps, or send this canvas without Arpeggio'
        )

    def __reduce__(self) -> tuple[Any, ...]:
        return Exception, self.args  # Celery would store another name if it could not be pickled.


def cleared_of(request: Context) -> list[str]:
    """The fields that were cleared. An earlier try, or the replaced task, passes them on in a header."""
    return str(request.get(CLEARED_FIELD) or '').split()


def _placeholders(request: Context, name: str, count: int) -> list[Placeholder]:
    ids = request.get(FOLLOWS_HEADER).get(f'{name}_ids')
    # Celery keeps a chain in reverse.
    return [Placeholder(each) for each in reversed(json.loads(ids))] if ids else [Placeholder()] * count


def show(request: Context) -> None:
    follows = request.get(FOLLOWS_HEADER)
    shown = {name: follows[name] for name in CLEARABLE if follows.get(name) and not request.get(name)}
    shown = edit_state(request).shown = {
        name: count for name, count in shown.items() if name not in cleared_of(request)
    }
    for name, count in shown.items():
        setattr(request, name, _placeholders(request, name, count))
    if follows.get('chord') and not request.chord:
        request.chord = Placeholder()


def hide(request: Context) -> None:
    """Removes the placeholders and records which were cleared. Raises ChainChanged for any other change."""
    state = edit_state(request)
    shown, state.shown = state.shown or {}, None
    remaining = {name: list(request.get(name) or ()) for name in shown}
    for name in shown:
        setattr(request, name, None)
    if isinstance(request.chord, Placeholder):
        request.chord = None
    cleared = [*cleared_of(request), *(name for name in shown if not remaining[name])]
    setattr(request, CLEARED_FIELD, ' '.join(cleared) or None)
    for name, count in shown.items():
        if remaining[name] and remaining[name] != _placeholders(request, name, count):
            raise ChainChanged.of(request, name)


def is_shown(request: Context) -> bool:
    return read_state(request).shown is not None


@contextlib.contextmanager
def hidden(request: Context) -> Iterator[None]:
    """Hides the placeholders while the task calls into Celery."""
    was_shown = is_shown(request)
    if was_shown:
        hide(request)
    try:
        yield
    finally:
        if was_shown:
            show(request)


def headers_of(request: Context) -> dict[str, Any]:
    """The headers to pass on to a retry or a replacement of this task."""
    return {name: request.get(name) for name in (FOLLOWS_HEADER, CLEARED_FIELD) if request.get(name)}
