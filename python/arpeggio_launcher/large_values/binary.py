"""Encodes results that contain bytes, arrays, tensors or frames as safetensors files, and decodes them.

The format is that of `core/celery/values/binary-value.ts`. NumPy is imported only to give a task an array, and
nothing is pickled.
"""

from __future__ import annotations

import contextlib
import json
import math
import mmap
import struct
import sys
import uuid
from typing import Any, NamedTuple

from kombu.exceptions import EncodeError
from kombu.utils import json as kombu_json

from .. import shared_with_operator as shared
from .frames import bytes_of_frame, frame_in
from .libraries import MissingLibrary, bytes_of_tensor, is_instance, required, tensor_in

# The types of safetensors, with NumPy's name and the letter of `struct`.
TYPES = {
    'BOOL': ('|b1', '?'),
    'U8': ('|u1', 'B'),
    'I8': ('|i1', 'b'),
    'U16': ('<u2', 'H'),
    'I16': ('<i2', 'h'),
    'F16': ('<f2', 'e'),
    'BF16': ('bfloat16', 'H'),
    'U32': ('<u4', 'I'),
    'I32': ('<i4', 'i'),
    'F32': ('<f4', 'f'),
    'U64': ('<u8', 'Q'),
    'I64': ('<i8', 'q'),
    'F64': ('<f8', 'd'),
}
TYPES_BY_NUMPY = {numpy_name: name for name, (numpy_name, _) in TYPES.items()}
TYPES_BY_TORCH = {
    'bool': 'BOOL',
    'bfloat16': 'BF16',
    **{f'{kind}{bits}': f'{kind[0].upper()}{bits}' for kind in ('uint', 'int', 'float') for bits in (8, 16, 32, 64)},
}
LENGTH_BYTES = 8


class Tensor(NamedTuple):
    dtype: str
    shape: tuple[int, ...]
    data: bytes | bytearray | memoryview


class TypedKeys:
    """A dict with a key that is not a string. `entries` is the dict as JSON has it, in the order of `keys`."""

    def __init__(self, value: dict[Any, Any]) -> None:
        self.keys = [_plain_key(key) for key in value]
        names = [key if isinstance(key, str) else json.dumps(key) for key in self.keys]
        self.entries = dict(zip(names, value.values()))
        if len(self.entries) < len(value):
            raise TypeError("a dict has keys that are the same in JSON, such as 1 and '1'; rename one of them")


def is_array(value: object) -> bool:
    return is_instance(value, 'numpy', 'ndarray')


def is_list(value: Any) -> bool:
    """The items of an array or a tensor are its rows."""
    return isinstance(value, (list, tuple)) or (_has_rows(value) and value.ndim > 0)


def item_of(items: Any, at: int, *, is_view: bool = False) -> Any:
    """Unless `is_view`, a row is a copy, which keeps no whole array in memory. A single number is a plain one."""
    if not _has_rows(items) or (is_view and items.ndim > 1):
        return items[at]
    if not is_array(items):
        return items[at].item() if items.ndim == 1 and not items.is_complex() else items[at].clone()
    return items[at].item() if items.ndim == 1 and items.dtype.kind in 'biuf' else items[at].copy()


def items_of(items: Any) -> list[Any]:
    """A tensor leaves its device in one copy, not in one for each row."""
    rows = items.detach().cpu() if is_instance(items, 'torch', 'Tensor') else items
    return [item_of(rows, at) for at in range(len(rows))]


def encode_rows(result: Any, content: bytes) -> list[bytes] | None:
    """Cuts the object of an array or a tensor into those of its rows, whose headers are equal. Otherwise None."""
    if not (_has_rows(result) and result.ndim > 1 and len(result)):
        return None
    if not header_of(content)['__metadata__']['value'].startswith(f'{{"{shared.TENSOR_KEY}"'):  # A registered type.
        return None
    first, data = encode_result(result[0], is_refused=True)[0], content[_data_start(content) :]
    header, width = first[: _data_start(first)], len(data) // len(result)
    return [header + data[at * width : (at + 1) * width] for at in range(len(result))]


def _data_start(content: bytes | mmap.mmap) -> int:
    return LENGTH_BYTES + int.from_bytes(content[:LENGTH_BYTES], 'little')


def _has_rows(value: object) -> bool:
    return is_array(value) or is_instance(value, 'torch', 'Tensor')


def encode_result(result: object, *, is_refused: bool = False) -> tuple[bytes, bool]:
    """Like `encode_binary`, but raises EncodeError, as Celery does for a result that JSON cannot hold."""
    try:
        return encode_binary(result, is_refused=is_refused)
    except Exception as error:  # PyTorch and Arrow have their own errors.
        raise EncodeError(error) from None


def encode_binary(result: object, *, is_refused: bool = False, keeps_keys: bool = False) -> tuple[bytes, bool]:
    """The object for the store, and whether it is binary. Without bytes and arrays it is the JSON of the result.

    `is_refused`: the step has no `binary`, and JSON has refused its result. What kombu can encode then stays JSON.
    """
    if not (is_refused or keeps_keys):
        with contextlib.suppress(TypeError):  # With only bytes and arrays, `binary` gives the keys of JSON.
            return _encoded(result, is_refused=False, keeps_keys=False)
    return _encoded(with_typed_keys(result), is_refused=is_refused, keeps_keys=True)


def _encoded(result: object, *, is_refused: bool, keeps_keys: bool) -> tuple[bytes, bool]:
    mark, tensors = str(uuid.uuid4()), []

    class Encoder(kombu_json.JSONEncoder):
        def default(self, value: Any) -> Any:
            return with_typed_keys(self._replacement(value)) if keeps_keys else self._replacement(value)

        def _replacement(self, value: Any) -> Any:
            if keeps_keys and type(value).__name__ == 'NaTType':
                raise TypeError('pandas.NaT cannot be stored outside a frame; return None in its place')
            if is_refused or not (isinstance(value, (bytes, bytearray)) or is_array(value) or _is_number(value)):
                with contextlib.suppress(TypeError):
                    return super().default(value)
            if _is_number(value):
                return float(value) if value.dtype.kind == 'f' else value.item()
            if not keeps_keys and _needs_library(value):
                raise TypeError('a result with tensors or frames keeps its keys')
            found = _tensor_of(value)
            if found is None:
                return _encoded_by_kombu(value)
            tensors.append(found[0])
            library = {'library': 'numpy'} if is_refused and is_array(value) else {}
            return {mark: str(len(tensors) - 1), **library, **found[1]}

    text = kombu_json.dumps(result, cls=Encoder)
    if not tensors:
        return text.encode(), False
    # Replace the random mark with a deterministic key, so that the digest is the same in every run.
    key, tries = shared.TENSOR_KEY, 0
    while f'"{key}"' in text:
        tries += 1
        key = f'{shared.TENSOR_KEY}{tries}'
    content = _file_of({'key': key, 'value': text.replace(mark, key)}, tensors)
    tensors.clear()  # The class above holds them until the next garbage collection.
    return content, True


def with_typed_keys(value: Any) -> Any:
    """A copy with `TypedKeys` for those dicts, because an encoder's `default` never sees a dict."""
    if isinstance(value, (list, tuple)):
        return [with_typed_keys(each) if isinstance(each, (dict, list, tuple)) else each for each in value]
    if not isinstance(value, dict):
        return value
    copy = {key: with_typed_keys(each) for key, each in value.items()}
    return copy if all(isinstance(key, str) for key in copy) else TypedKeys(copy)


def _plain_key(key: Any) -> object:
    plain = key.item() if _is_number(key) else key
    if plain is None or isinstance(plain, (str, int)) or (isinstance(plain, float) and math.isfinite(plain)):
        return plain
    raise TypeError(f'a dict cannot be stored with the key {key!r:.80}; convert its keys with str()')


def decode_stored(content: bytes | mmap.mmap) -> Any:
    """The value in an object of the store, whether that is binary or JSON. Arrays share the memory of a mapping."""
    if content[LENGTH_BYTES - 1 : LENGTH_BYTES] != b'\0':
        return kombu_json.loads(str(content, 'utf-8'))
    header, data = header_of(content), memoryview(content)[_data_start(content) :]
    key = header['__metadata__']['key']
    typed = getattr(kombu_json, 'object_hook', lambda fields: fields)  # Celery 5.2 has no typed values.

    def value_of(fields: dict[str, Any]) -> Any:
        if key not in fields:
            return typed(fields)
        entry = header[fields[key]]
        return _value_of(Tensor(entry['dtype'], tuple(entry['shape']), data[slice(*entry['data_offsets'])]), fields)

    return json.loads(header['__metadata__']['value'], object_hook=value_of)


def header_of(content: bytes | mmap.mmap) -> Any:
    """The header of a binary object."""
    return json.loads(content[LENGTH_BYTES : _data_start(content)])


def _is_number(value: Any) -> bool:
    return is_instance(value, 'numpy', 'generic') and value.dtype.kind in 'biuf'


def _needs_library(value: object) -> bool:
    return is_instance(value, 'torch', 'Tensor') or is_instance(value, 'pandas', 'DataFrame', 'Series')


def _encoded_by_kombu(value: object) -> Any:
    try:
        return kombu_json.JSONEncoder().default(value)
    except TypeError as error:
        raise TypeError(f'{error}; {shared.REGISTER_TYPE_ADVICE}') from None


def _tensor_of(value: Any) -> tuple[Tensor, dict[str, Any]] | None:
    """The data of a value, and the fields of its placeholder. None for a type that has no binary form."""
    if isinstance(value, (bytes, bytearray)):
        return Tensor('U8', (len(value),), value), {'as': 'bytearray' if isinstance(value, bytearray) else 'bytes'}
    if isinstance(value, TypedKeys):
        return Tensor('U8', (0,), b''), vars(value)
    if is_instance(value, 'torch', 'Tensor'):
        data, dtype, shape = bytes_of_tensor(value), str(value.dtype).rpartition('.')[2], tuple(value.shape)
        fields: dict[str, Any] = {'library': 'torch', 'dtype': dtype}
        if dtype in TYPES_BY_TORCH:
            return Tensor(TYPES_BY_TORCH[dtype], shape, data), fields
        return Tensor('U8', (len(data),), data), {**fields, 'shape': shape}
    if is_instance(value, 'pandas', 'DataFrame', 'Series'):
        stream, series = bytes_of_frame(value), {'series': value.name} if value.ndim == 1 else {}
        return Tensor('U8', (len(stream),), stream), {'library': 'pandas', 'as': 'bytes', **series}
    if is_instance(value, 'numpy', 'generic'):
        tensor, of_array = _tensor_of_array(sys.modules['numpy'].asarray(value))
        return tensor, {**of_array, 'isScalar': True}
    return _tensor_of_array(value) if is_array(value) else None


def _tensor_of_array(value: Any) -> tuple[Tensor, dict[str, Any]]:
    numpy = sys.modules['numpy']
    if is_instance(value, 'numpy.ma', 'MaskedArray'):
        raise TypeError('a masked array would lose its mask; return both its data and numpy.ma.getmaskarray() of it')
    if type(value) not in (numpy.ndarray, numpy.memmap):
        name = type(value).__name__
        raise TypeError(f'a {name} would lose its extra attributes; return them beside numpy.asarray() of it')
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
    held_as, library, shape = fields.get('as'), fields.get('library'), tuple(fields.get('shape', tensor.shape))
    if 'keys' in fields:
        return dict(zip(fields['keys'], fields['entries'].values()))
    if library == 'torch':
        return tensor_in(tensor.data, fields['dtype'], shape)
    if library == 'pandas':
        return frame_in(tensor.data, fields)
    if held_as not in (None, 'numpy'):
        return bytearray(tensor.data) if held_as == 'bytearray' else bytes(tensor.data)
    try:
        numpy = required('numpy', f'an array of the type {fields.get("descr", tensor.dtype)} in an argument')
    except MissingLibrary:
        if held_as or library:
            raise
        return _lists_of(tensor)
    dtype = numpy.lib.format.descr_to_dtype(_descr_of(fields['descr'])) if held_as else TYPES[tensor.dtype][0]
    if numpy.dtype(dtype).hasobject:  # Its bytes would be read as pointers.
        raise ValueError('a stored array contains Python objects, which cannot be loaded safely')
    array = numpy.ndarray(shape, dtype, tensor.data)
    array = array if array.flags.writeable else array.copy()  # A task may change its arguments.
    return array[()] if fields.get('isScalar') else array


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
