"""Builds the preview of a binary result: its JSON without the arrays, the bytes and the long fields.

The rules are those of `core/celery/values/preview.ts`.
"""

from __future__ import annotations

import json
from typing import Any

from .. import shared_with_operator as shared
from .binary import header_of

OMITTED = {shared.OMITTED_KEY: True}


def preview_of(content: bytes) -> object | None:
    """`content` is a binary object of the store. Returns None if the result has no small field."""
    metadata = header_of(content)['__metadata__']
    preview = _shrink(json.loads(metadata['value']), metadata['key'])
    return None if preview is OMITTED else preview


def _shrink(value: Any, tensor_key: str) -> object:
    """Omits the longest parts of a list or an object until it fits, and all of it if nothing else is left."""
    if not isinstance(value, (dict, list)):
        return value
    is_object = isinstance(value, dict)
    if (is_object and tensor_key in value) or len(value) > shared.MAX_PREVIEW_LENGTH / 2:
        return OMITTED
    keys = list(value) if is_object else list(range(len(value)))
    parts: Any = value.copy()
    for key in keys:
        parts[key] = _shrink(value[key], tensor_key)
    length = _length_of(parts)
    for key in sorted(keys, key=lambda each: -_length_of(parts[each])):
        saved = _length_of(parts[key]) - _length_of(OMITTED)
        if length <= shared.MAX_PREVIEW_LENGTH or saved <= 0:
            break
        parts[key] = OMITTED
        length -= saved
    is_emptied = bool(keys) and all(parts[key] is OMITTED for key in keys)
    return OMITTED if length > shared.MAX_PREVIEW_LENGTH or is_emptied else parts


def _length_of(value: object) -> int:
    return len(json.dumps(value, separators=(',', ':'), ensure_ascii=False))
