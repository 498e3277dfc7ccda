"""Keeps the context variables and thread-local attributes that a call's first hooks set, such as its tenant.

The calls of a batch overlap in one thread, so another call's hooks may overwrite or clear them in between.
"""

from __future__ import annotations

import contextlib
import contextvars
import functools
import gc
import threading
from typing import Any, Callable, Dict, NamedTuple

UNSET = object()
# The values by their `ContextVar` or `Attribute`.
Values = Dict[Any, object]


class Attribute(NamedTuple):
    owner: object
    name: str

    def get(self, default: object) -> object:
        return vars(self.owner).get(self.name, default)

    def set(self, value: object) -> None:
        if value is UNSET:
            vars(self.owner).pop(self.name, None)
        else:
            vars(self.owner)[self.name] = value


# By task and hook, the attributes that it has ever changed, with their values before that. Setting one to the value
# that it has leaves no trace.
_attributes: dict[tuple[str, str], Values] = {}


class CallVariables:
    def __init__(self) -> None:
        self._context = contextvars.copy_context()
        self.of_prerun: Values = {}
        self.of_before_start: Values = {}
        self._watched: dict[tuple[str, str], Values] = {}

    def run(self, function: Callable[..., Any], *args: Any, **kwargs: Any) -> Any:
        for values in (self.of_prerun, self.of_before_start):
            assign({key: value for key, value in values.items() if isinstance(key, Attribute)})
        return self._context.run(function, *args, **kwargs)

    def watch(self, values: Values, name: tuple[str, str], hook: Callable[[], object]) -> None:
        """Call it within `run`. Adds what the hook sets to `values`."""
        self._watched[name] = values
        variables, before = self._context.copy(), [(each, dict(vars(each))) for each in _thread_locals()]
        try:
            hook()
        finally:
            known = _attributes.setdefault(name, {})
            for owner, old in before:
                for key in [key for key, x in vars(owner).items() if old.get(key, UNSET) is not x]:
                    known.setdefault(Attribute(owner, key), old.get(key, UNSET))
            values.update({key: key.get(UNSET) for key in list(known)})
            values.update({key: x for key, x in self._context.items() if variables.get(key, UNSET) is not x})

    def add_untraced(self) -> None:
        """Adds the attributes that only a later call's hook has changed. This call would otherwise see its values."""
        for name, values in self._watched.items():
            values.update({key: old for key, old in list(_attributes[name].items()) if key not in values})


def assign(values: Values) -> None:
    for key, value in values.items():
        key.set(value)


def agreed_by(calls: list[Values]) -> Values:
    return {key: x for key, x in calls[0].items() if all(is_equal(x, each.get(key, UNSET)) for each in calls)}


def is_equal(one: object, other: object) -> bool:
    with contextlib.suppress(Exception):  # The app's own `__eq__` may fail.
        return one is other or (type(one) is type(other) and bool(one == other))
    return False


@functools.lru_cache(maxsize=None)
def _thread_locals() -> list[object]:
    """Apps create theirs on import, so one search is enough."""
    return [each for each in gc.get_objects() if issubclass(type(each), threading.local)]
