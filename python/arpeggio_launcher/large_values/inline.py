"""Encodes the result of a Workflow step that JSON has refused, with its arrays, tensors and frames inline.

The format is that of `core/celery/values/inline-value.ts`. `results.py` moves a large result to the value store.
"""

from __future__ import annotations

import base64
import contextlib
import json
from typing import Any, Iterator, NamedTuple

from celery.app.task import Context
from kombu.exceptions import EncodeError
from kombu.utils.json import dumps

from .. import shared_with_operator as shared
from ..context_state import edit_state
from .binary import encode_result, encode_rows, is_list, items_of, with_typed_keys


class EncodedResult(NamedTuple):
    result: object
    # The object for the value store.
    content: bytes
    is_binary: bool
    # The value for Redis or a function that builds it, and its size as JSON.
    inline: object
    size: int
    # Whether `inline` needs no decoding, as if the task had returned lists.
    is_plain: bool = False

    def write_into(self, meta: dict[str, Any]) -> None:
        if meta['result'] is self.result:  # Otherwise it is a reference already.
            meta['result'] = self.inline() if callable(self.inline) else self.inline
            if not self.is_plain:
                meta['arpeggio_value'] = 'reference'


@contextlib.contextmanager
def arrays_encoded(request: Context, result: object) -> Iterator[None]:
    """The result itself stays as it is, for an app's own result backend. Raises EncodeError."""
    edit_state(request).encoded_result = _encoded(result, request.get(shared.ARRAYS_HEADER))
    try:
        yield
    finally:
        edit_state(request).encoded_result = None


def drop_frames(refusal: BaseException) -> None:
    """The frames of kombu's EncodeError form a cycle, which would keep a result on its GPU until a collection."""
    for error in filter(None, (refusal, refusal.__context__)):
        error.__traceback__ = None


def _encoded(result: Any, header: dict[str, Any]) -> EncodedResult:
    content, is_binary = encode_result(result, is_refused=True)
    if not is_binary:
        return EncodedResult(result, content, is_binary, json.loads(content), len(content), is_plain=True)
    if len(content) > header['most']:  # Without a value store, the operator needs only the size to fail the step.
        return EncodedResult(result, content, is_binary, _stub_of(content), len(content))
    rows = encode_rows(result, content) if header['isList'] else None
    if rows:
        size = len(rows) * len(dumps([_inline_of(rows[0])]))
        return EncodedResult(result, content, is_binary, lambda: list(map(_inline_of, rows)), size)
    value = items_of(result) if header['isList'] and is_list(result) else result
    inlined: list[object] = []

    def inline(part: Any) -> object:
        """A registered type with an array is inlined as a whole, so that its decoder gets the array."""
        if hasattr(part, '__json__'):
            return with_typed_keys(part.__json__())
        data, has_arrays = encode_result(part, is_refused=True)
        if not has_arrays:
            return json.loads(data)
        inlined.append(part)
        return _inline_of(data)

    text = dumps(with_typed_keys(value), default=inline)
    if text.count(f'{{"{shared.INLINE_KEY}":') != len(inlined):
        raise EncodeError(f'a result with arrays cannot have the key {shared.INLINE_KEY}; rename it')
    return EncodedResult(result, content, is_binary, json.loads(text), len(text), is_plain=not inlined)


def _inline_of(content: bytes) -> dict[str, object]:
    return {shared.INLINE_KEY: base64.b64encode(content).decode(), **_stub_of(content)}


def _stub_of(content: bytes) -> dict[str, object]:
    return {shared.VALUE_URL_KEY: shared.INLINE_URL, 'bytes': len(content)}
