"""Keeps the context variables and thread-local attributes that a call's first hooks set, such as its tenant.

The calls of a batch overlap in one thread, so another call's hooks may overwrite or clear them in between.
"""

from __future__ import annotations

import contextvars
import functools
import gc
import threading
from typing import Any, Callable

UNSET = object()
# By task, the attributes that its `before_start` has ever set, each by the identity of its object and its name.
_attributes: dict[str, dict[tuple[int, str], object]] = {}


class CallVariables:
    def __init__(self, task_name: str) -> None:
        self._context = contextvars.copy_context()
        self._owners = _attributes.setdefault(task_name, {})
        self._values: dict[tuple[int, str], object] = {}

    def run(self, function: Callable[..., Any], *args: Any, **kwargs: Any) -> Any:
        for (owner, name), value in self._values.items():
            attributes = vars(self._owners[owner, name])
            if value is UNSET:
                attributes.pop(name, None)
            else:
                attributes[name] = value
        return self._context.run(function, *args, **kwargs)

    def watch(self, hook: Callable[[], object]) -> bool:
        """Call it within `run`. Returns whether the hook leaves variables, which no other process would have."""
        variables, before = dict(self._context), [(each, dict(vars(each))) for each in _thread_locals()]
        try:
            hook()
        finally:
            for owner, old in before:
                changed = [name for name, value in vars(owner).items() if old.get(name, UNSET) is not value]
                self._owners.update({(id(owner), name): owner for name in changed})
            self._values = {key: vars(owner).get(key[1], UNSET) for key, owner in list(self._owners.items())}
        return bool(self._values) or any(variables.get(key, UNSET) is not x for key, x in self._context.items())

    def shared_with(self, others: list[CallVariables]) -> CallVariables:
        """The current variables, and those on which all these calls agree."""
        shared = CallVariables('')
        for variable, value in self._context.items():
            if all(_is_equal(value, each._context.get(variable, UNSET)) for each in others):
                shared._context.run(variable.set, value)
        shared._owners = self._owners
        for key, value in self._values.items():
            is_shared = all(_is_equal(value, each._values.get(key, UNSET)) for each in others)
            shared._values[key] = value if is_shared else UNSET
        return shared


def _is_equal(one: object, other: object) -> bool:
    """The app's own `__eq__` could fail, or query a database."""
    return one is other or (type(one) is type(other) and type(one) in (str, bytes, int, float) and one == other)


@functools.lru_cache(maxsize=None)
def _thread_locals() -> list[object]:
    """Apps create theirs on import, so one search is enough."""
    return [each for each in gc.get_objects() if issubclass(type(each), threading.local)]
