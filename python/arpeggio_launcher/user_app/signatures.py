"""Reads the parameters of an app's functions without evaluating their annotations."""

from __future__ import annotations

import inspect
import sys
from typing import Any, Callable


def signature_of(function: Callable[..., Any], *, follow_wrapped: bool = True) -> inspect.Signature:
    """Python 3.14 evaluates annotations in `inspect.signature`, and their names may exist only for type checkers."""
    if sys.version_info >= (3, 14):
        from annotationlib import Format

        return inspect.signature(function, follow_wrapped=follow_wrapped, annotation_format=Format.STRING)
    else:  # noqa: RET505 (mypy needs the branch)
        return inspect.signature(function, follow_wrapped=follow_wrapped)
