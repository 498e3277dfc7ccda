"""Finds the dicts whose keys JSON would turn into strings, so that `binary.py` can keep their types."""

from __future__ import annotations

import json
import math
from typing import Any

from .libraries import is_instance


class TypedKeys:
    """A dict with a key that is not a string. `entries` is the dict as JSON has it, in the order of `keys`."""

    def __init__(self, value: dict[Any, Any]) -> None:
        self.keys = [_plain_key(key) for key in value]
        names = [key if isinstance(key, str) else json.dumps(key) for key in self.keys]
        self.entries = dict(zip(names, value.values()))
        if len(self.entries) < len(value):
            raise TypeError("a dict has keys that are the same in JSON, such as 1 and '1'; rename one of them")


def with_typed_keys(value: Any) -> Any:
    """A copy with `TypedKeys` for those dicts, because an encoder's `default` never sees a dict."""
    if isinstance(value, (list, tuple)):
        return [with_typed_keys(each) if isinstance(each, (dict, list, tuple)) else each for each in value]
    if not isinstance(value, dict):
        return value
    copy = {key: with_typed_keys(each) for key, each in value.items()}
    return copy if all(isinstance(key, str) for key in copy) else TypedKeys(copy)


def _plain_key(key: Any) -> object:
    plain = key.item() if is_instance(key, 'numpy', 'generic') and key.dtype.kind in 'biuf' else key
    if plain is None or isinstance(plain, (str, int)) or (isinstance(plain, float) and math.isfinite(plain)):
        return plain
    raise TypeError(f'a dict cannot be stored with the key {key!r:.80}; convert its keys with str()')
