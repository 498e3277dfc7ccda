"""Declares, applies and undoes monkey patches. `celery_replacements.py` lists those of a worker."""

from __future__ import annotations

import functools
from collections import Counter
from importlib import import_module
from typing import Any, Callable, Iterable, Sequence

# Its first argument is the next wrapper, or the original. The arguments of the call follow.
Wrapper = Callable[..., Any]
# Makes the new value of an attribute from the old one.
Make = Callable[[Any], Any]


class Replacement:
    def __init__(self, declaration: str, make: Make | None) -> None:
        """`declaration` is `module:name` or `module:Class.name`. Without `make`, the attribute only has to exist.

        A function is declared with the leading parameters that it has in all supported releases, as `name(self, sig)`.
        """
        self.make = make
        self.target, _, parameters = declaration.rstrip(')').partition('(')
        self.parameters = parameters.replace(',', '').split()


class Deferred:
    """Holds the place of a wrapper that is applied after the app was imported, and so surrounds its patches too."""

    def __init__(self) -> None:
        self.declarations: set[str] = set()

    def replacements(self, make: Make) -> list[Replacement]:
        return [Replacement(each, make) for each in self.declarations]


def wrap(declaration: str, *wrappers: Wrapper | Deferred | bool | None) -> Replacement:
    """Takes all wrappers of an attribute, from the outside in. False and None stand for one that is not needed."""
    for each in wrappers:
        if isinstance(each, Deferred):
            each.declarations.add(declaration)
    needed = [each for each in wrappers if callable(each)]
    return Replacement(declaration, wrapping(*needed) if needed else None)


def change(declaration: str, make: Make) -> Replacement:
    return Replacement(declaration, make)


def wrapping(*wrappers: Wrapper) -> Make:
    def make(original: Callable[..., Any]) -> Callable[..., Any]:
        call = nest(wrappers, original)

        # Unlike a partial, a function becomes a method of its class.
        @functools.wraps(original)
        def wrapped(*args: Any, **kwargs: Any) -> Any:
            return call(*args, **kwargs)

        return wrapped

    return make


def nest(wrappers: Sequence[Wrapper], call: Callable[..., Any]) -> Callable[..., Any]:
    """The first wrapper is the outermost."""
    for wrapper in reversed(wrappers):
        call = functools.partial(wrapper, call)
    return call


def value_of(target: str) -> object:
    return getattr(*_resolve_target(target)) if ':' in target else import_module(target)


def missing_targets(replacements: Iterable[Replacement]) -> list[str]:
    missing = []
    for each in replacements:
        try:
            value_of(each.target)
        except (ImportError, AttributeError):
            missing.append(each.target.replace(':', '.'))
    return missing


def replace_all(replacements: Sequence[Replacement]) -> Callable[[], None]:
    """Applies the patches, and returns a function that undoes them."""
    for target, count in Counter(each.target for each in replacements).items():
        if count > 1:
            raise ValueError(f'{target} is named {count} times; name it once, with its wrappers from the outside in')
    before = []
    for each in replacements:
        if each.make:
            owner, name = _resolve_target(each.target)
            before.append((owner, name, getattr(owner, name)))
            setattr(owner, name, each.make(getattr(owner, name)))

    def undo() -> None:
        for saved in reversed(before):
            setattr(*saved)

    return undo


def _resolve_target(target: str) -> tuple[object, str]:
    module, path = target.split(':')
    *owners, name = path.split('.')
    return functools.reduce(getattr, owners, import_module(module)), name
