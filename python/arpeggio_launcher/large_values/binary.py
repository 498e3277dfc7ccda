"""Encodes results that contain bytes or NumPy arrays as safetensors files, and decodes them.

The format is that of `core/celery/values/binary-value.ts`. NumPy is imported only to give a task an array, and
nothing is pickled.
"""

from __future__ import annotations

import importlib
import json
import struct
import sys
import uuid
from typing import Any, NamedTuple

from kombu.utils import json as kombu_json

from .. import shared_with_operator as shared

# The types of safetensors, with NumPy's name and the letter of `struct`.
TYPES = {
    'BOOL': ('|b1', '?'),
    'U8': ('|u1', 'B'),
    'I8': ('|i1', 'b'),
    'U16': ('<u2', 'H'),
    'I16': ('<i2', 'h'),
    'F16': ('<f2', 'e'),
    'U32': ('<u4', 'I'),
    'I32': ('<i4', 'i'),
    'F32': ('<f4', 'f'),
    'U64': ('<u8', 'Q'),
    'I64': ('<i8', 'q'),
    'F64': ('<f8', 'd'),
}
TYPES_BY_NUMPY = {numpy_name: name for name, (numpy_name, _) in TYPES.items()}
LENGTH_BYTES = 8


class Tensor(NamedTuple):
    dtype: str
    shape: tuple[int, ...]
    data: bytes | memoryview


class NeedsNumPy(Exception):
    pass


def is_array(value: object) -> bool:
    """An app that has not imported NumPy has no arrays."""
    numpy = sys.modules.get('numpy')
    return numpy is not None and isinstance(value, numpy.ndarray)


def encode_binary(result: object) -> tuple[bytes, bool]:
    """The object for the store, and whether it is binary. Without bytes and arrays it is the JSON of the result."""
    mark, tensors = str(uuid.uuid4()), []

    class Encoder(kombu_json.JSONEncoder):
        def default(self, value: Any) -> Any:
            if isinstance(value, (bytes, bytearray)) or is_array(value):
                tensor, fields = _tensor_of(value)
                tensors.append(tensor)
                return {mark: str(len(tensors) - 1), **fields}
            if _is_number(value):
                return float(value) if value.dtype.kind == 'f' else value.item()
            return super().default(value)

    text = kombu_json.dumps(result, cls=Encoder)
    if not tensors:
        return text.encode(), False
    # Replace the random mark with a deterministic key, so that the digest is the same in every run.
    key, tries = shared.TENSOR_KEY, 0
    while f'"{key}"' in text:
        tries += 1
        key = f'{shared.TENSOR_KEY}{tries}'
    return _file_of({'key': key, 'value': text.replace(mark, key)}, tensors), True


def decode_stored(content: bytes) -> Any:
    """The value in an object of the store, whether that is binary or JSON."""
    if content[LENGTH_BYTES - 1 : LENGTH_BYTES] != b'\0':
        return kombu_json.loads(content.decode())
    start = LENGTH_BYTES + int.from_bytes(content[:LENGTH_BYTES], 'little')
    header, data = header_of(content), memoryview(content)[start:]
    key = header['__metadata__']['key']
    typed = getattr(kombu_json, 'object_hook', lambda fields: fields)  # Celery 5.2 has no typed values.

    def value_of(fields: dict[str, Any]) -> Any:
        if key not in fields:
            return typed(fields)
        entry = header[fields[key]]
        return _value_of(Tensor(entry['dtype'], tuple(entry['shape']), data[slice(*entry['data_offsets'])]), fields)

    return json.loads(header['__metadata__']['value'], object_hook=value_of)


def header_of(content: bytes) -> Any:
    """The header of a binary object."""
    return json.loads(content[LENGTH_BYTES : LENGTH_BYTES + int.from_bytes(content[:LENGTH_BYTES], 'little')])


def _is_number(value: Any) -> bool:
    numpy = sys.modules.get('numpy')
    return numpy is not None and isinstance(value, numpy.generic) and value.dtype.kind in 'biuf'


def _tensor_of(value: Any) -> tuple[Tensor, dict[str, Any]]:
    if not is_array(value):
        return Tensor('U8', (len(value),), value), {'as': 'bytearray' if isinstance(value, bytearray) else 'bytes'}
    numpy = sys.modules['numpy']
    if type(value) not in (numpy.ndarray, numpy.memmap):
        name = type(value).__name__
        raise TypeError(f'a {name} cannot be stored without losing its extra attributes; return numpy.asarray() of it')
    if value.dtype.hasobject or not (value.dtype.names or numpy.dtype(value.dtype.str) == value.dtype):
        raise TypeError(f'an array of the type {value.dtype} cannot be stored without pickle; return its tolist()')
    data = value.tobytes()
    if value.dtype.str in TYPES_BY_NUMPY:
        return Tensor(TYPES_BY_NUMPY[value.dtype.str], value.shape, data), {}
    descr = numpy.lib.format.dtype_to_descr(value.dtype)
    return Tensor('U8', (len(data),), data), {'as': 'numpy', 'descr': descr, 'shape': value.shape}


def _file_of(metadata: dict[str, str], tensors: list[Tensor]) -> bytes:
    ordered = sorted(enumerate(tensors), key=lambda each: -struct.calcsize('<' + TYPES[each[1].dtype][1]))
    entries: dict[str, object] = {'__metadata__': metadata}
    end = 0
    for name, (dtype, shape, data) in ordered:
        entries[str(name)] = {'dtype': dtype, 'shape': shape, 'data_offsets': [end, end + len(data)]}
        end += len(data)
    header = json.dumps(entries, separators=(',', ':')).encode()
    header += b' ' * (-len(header) % 8)
    return b''.join([len(header).to_bytes(LENGTH_BYTES, 'little'), header, *(each.data for _, each in ordered)])


def _value_of(tensor: Tensor, fields: dict[str, Any]) -> Any:
    held_as = fields.get('as')
    if held_as not in (None, 'numpy'):
        return bytearray(tensor.data) if held_as == 'bytearray' else bytes(tensor.data)
    try:
        numpy = importlib.import_module('numpy')
    except ImportError:
        if held_as:
            what = f'an argument has an array of the type {fields["descr"]}'
            raise NeedsNumPy(f'{what}, which requires NumPy; add numpy to the image') from None
        return _lists_of(tensor)
    dtype = numpy.lib.format.descr_to_dtype(_descr_of(fields['descr'])) if held_as else TYPES[tensor.dtype][0]
    if numpy.dtype(dtype).hasobject:  # Its bytes would be read as pointers.
        raise ValueError('a stored array contains Python objects, which cannot be loaded safely')
    # The copy can be changed, and does not keep the whole object in memory.
    return numpy.ndarray(fields.get('shape', tensor.shape), dtype, tensor.data).copy()


def _descr_of(descr: Any) -> Any:
    """JSON has made lists of the tuples that describe the fields of a structured type."""
    if isinstance(descr, str):
        return descr
    return [
        (name if isinstance(name, str) else tuple(name), _descr_of(of), *map(tuple, shape))
        for name, of, *shape in descr
    ]


def _lists_of(tensor: Tensor) -> Any:
    """Converts an array to nested lists, as it would be in JSON."""
    dtype, shape, data = tensor
    if len(shape) > 1:
        width = len(data) // (shape[0] or 1)
        return [_lists_of(Tensor(dtype, shape[1:], data[row * width : (row + 1) * width])) for row in range(shape[0])]
    items = struct.unpack(f'<{shape[0] if shape else 1}{TYPES[dtype][1]}', data)
    return list(items) if shape else items[0]
