"""Checks at the start that the image's libraries are built as the launcher expects, and then patches them.

If a name is missing, the program does not start, and its pool reports `CeleryUnsupported`. A patched function with
other parameters may still work, so the pool only reports `SignaturesDiffer`.
"""

from __future__ import annotations

import inspect
from typing import Iterable

from .pod_status import log
from .private_names import Names, missing_names
from .replacing import Replacement, missing_targets, replace_all, value_of
from .startup.image_check import refuse_release

# The targets that `check_signatures` has found in this process.
differing: list[str] = []


def check_and_patch(declared: Iterable[Replacement], *names: Names, user: str = 'Arpeggio') -> None:
    replacements = list(declared)
    missing = missing_targets(replacements) + missing_names(*names)
    if missing:
        refuse_release(f'has no {", ".join(missing)}, which {user} needs')
    check_signatures(replacements)
    replace_all(replacements)


def check_signatures(replacements: Iterable[Replacement]) -> None:
    for each in sorted(replacements, key=lambda each: each.target):
        if each.make and each.target not in differing and not accepts(value_of(each.target), each.parameters):
            differing.append(each.target)
            log(f'Arpeggio patches {each.target}, whose parameters differ from the tested releases; test your tasks')


def accepts(value: object, expected: list[str]) -> bool:
    """Whether a function begins with these parameters and requires no others. True for any other value."""
    function = inspect.unwrap(value) if inspect.isfunction(value) else value
    if not inspect.isfunction(function):
        return True
    code = function.__code__
    names = list(code.co_varnames[: code.co_argcount])
    # The wrappers of monitoring libraries take `*args`.
    compared = expected[: len(names)] if code.co_flags & inspect.CO_VARARGS else expected
    required = len(names) - len(function.__defaults__ or ())
    requires_keywords = code.co_kwonlyargcount > len(function.__kwdefaults__ or ())
    return names[: len(compared)] == compared and required <= len(expected) and not requires_keywords
