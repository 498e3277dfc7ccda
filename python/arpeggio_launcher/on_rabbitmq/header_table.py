"""Decodes the headers of an AMQP message with fewer calls than py-amqp makes.

Most of Celery's twenty headers are strings or None. py-amqp still decodes every other value.
"""

from __future__ import annotations

from struct import Struct
from typing import Any, Callable

from amqp.serialization import _read_item

STRING, VOID = b'SV'
_length_at = Struct('>I').unpack_from


def load_headers(loads: Callable[..., Any], format: str, data: bytes, offset: int) -> Any:
    if format != 'F' or type(data) is not bytes:
        return loads(format, data, offset)
    table: dict[str, object] = {}
    at = offset + 4
    end = at + _length_at(data, offset)[0]
    try:
        while at < end:
            type_at = at + 1 + data[at]
            name, kind = data[at + 1 : type_at].decode(), data[type_at]
            if kind == VOID:
                table[name], at = None, type_at + 1
            elif kind == STRING:
                at = type_at + 5 + _length_at(data, type_at + 1)[0]
                table[name] = data[type_at + 5 : at].decode()
            else:
                table[name], at = _read_item(data, type_at)
    except UnicodeDecodeError:  # Releases of py-amqp differ in what they make of such bytes.
        return loads(format, data, offset)
    return [table], at
