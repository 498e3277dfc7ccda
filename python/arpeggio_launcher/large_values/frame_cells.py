"""Compares the Python objects in a frame's cells with what Arrow returns for them, and restores their missing values.

Arrow has one null for `None`, NaN, `NaT` and `NA`. So the writer notes a letter for each missing value, in the order in
which both functions visit them, and the reader puts the values back.
"""

from __future__ import annotations

import sys
from datetime import datetime
from decimal import Decimal
from typing import Any, Iterator


def is_same(sent: Any, read: Any, kinds: list[str]) -> bool:
    """Compares by value: 1 equals 1.0, and a list its array. Adds the kinds of the missing values to `kinds`."""
    if type(sent) is str:
        return type(read) is str and sent == read
    kind, numpy = _missing_kind_of(sent), sys.modules['numpy']
    if kind:
        kinds.append(kind)
        return _missing_kind_of(read) is not None
    if isinstance(read, dict):
        has_same_keys = isinstance(sent, dict) and sent.keys() == read.keys()
        return has_same_keys and all(is_same(sent[key], read[key], kinds) for key in sorted(read))
    if isinstance(read, numpy.ndarray):
        return (isinstance(sent, (list, tuple)) or type(sent) is numpy.ndarray) and _has_same_items(sent, read, kinds)
    sent, read = _plain(sent), _plain(read)
    if _missing_kind_of(read) or sent != read:
        return False
    # Times in different zones are equal, although their hours differ.
    return not isinstance(sent, datetime) or sent.utcoffset() == read.utcoffset()


def with_missing(read: Any, kinds: Iterator[str]) -> Any:
    kind, numpy, pandas = _missing_kind_of(read), sys.modules['numpy'], sys.modules['pandas']
    if kind:
        wanted = next(kinds)
        values = {'N': None, 'f': float('nan'), 'D': Decimal('NaN'), 'T': pandas.NaT, 'A': pandas.NA}
        return read if wanted == kind else values[wanted]
    if isinstance(read, dict):
        return {**read, **{key: with_missing(read[key], kinds) for key in sorted(read)}}
    if not isinstance(read, numpy.ndarray) or not (read.dtype.hasobject or pandas.isna(read).any()):
        return read
    items, restored, is_changed = list(read), numpy.empty(len(read), object), False
    for at, item in enumerate(items):
        restored[at] = with_missing(item, kinds)
        is_changed = is_changed or restored[at] is not item
    return restored if is_changed else read


def _has_same_items(sent: Any, read: Any, kinds: list[str]) -> bool:
    """Vectors without a missing value are compared in one step."""
    if len(sent) != len(read):
        return False
    if read.dtype.kind in 'biuf' and not (read != read).any():
        if type(sent) is type(read) and (sent.dtype, sent.shape) == (read.dtype, read.shape):
            return bool((sent == read).all())
        if type(sent) is list and sent == read.tolist():
            return True
    return all(is_same(each, read[at], kinds) for at, each in enumerate(sent))


def _missing_kind_of(value: Any) -> str | None:
    numpy, pandas = sys.modules['numpy'], sys.modules['pandas']
    if value is None or value is pandas.NA:
        return 'N' if value is None else 'A'
    if isinstance(value, (float, numpy.floating)):
        return 'f' if value != value else None
    if isinstance(value, Decimal):
        return 'D' if value.is_nan() else None
    is_time = isinstance(value, (numpy.datetime64, numpy.timedelta64))
    return 'T' if value is pandas.NaT or (is_time and numpy.isnat(value)) else None


def _plain(value: Any) -> Any:
    """NumPy converts one side of a comparison to the type of the other, which would hide a change."""
    numpy, pandas = sys.modules['numpy'], sys.modules['pandas']
    if not isinstance(value, numpy.generic):
        return value
    item = value.item()
    if value.dtype.kind in 'mM' and isinstance(item, int):  # Python has no nanoseconds.
        return pandas.Timestamp(value) if value.dtype.kind == 'M' else pandas.Timedelta(value)
    return item
