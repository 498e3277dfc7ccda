"""Converts PyTorch tensors and pandas frames to bytes and back, for `binary.py`.

A library is imported only to give a task such a value: an app that has not imported it has none to return.
"""

from __future__ import annotations

import importlib
import sys
from typing import Any


class MissingLibrary(Exception):
    pass


def is_instance(value: object, library: str, *classes: str) -> bool:
    module = sys.modules.get(library)
    return any(isinstance(value, getattr(module, name, ())) for name in classes)


def required(library: str, what: str) -> Any:
    try:
        return importlib.import_module(library)
    except ImportError:
        raise MissingLibrary(f'{what} requires the package {library}; add {library} to the image') from None


def bytes_of_tensor(tensor: Any) -> bytearray:
    torch = sys.modules['torch']
    is_dense = tensor.layout == torch.strided and not (tensor.is_quantized or getattr(tensor, 'is_nested', False))
    if not is_dense or type(tensor) not in (torch.Tensor, torch.nn.Parameter):
        raise TypeError(
            'a sparse, quantized or nested tensor, or one of a subclass, cannot be stored as it is; return a plain '
            'one, for example with to_dense(), dequantize(), unbind() or as_subclass(torch.Tensor)'
        )
    data = bytearray(tensor.numel() * tensor.element_size())
    if data:  # One copy leaves the device and applies the strides. NumPy has no bfloat16, and may be missing.
        torch.frombuffer(data, dtype=tensor.dtype).view(tensor.shape).copy_(tensor.detach())
    return data


def tensor_in(data: bytes | bytearray | memoryview, dtype: str, shape: tuple[int, ...]) -> Any:
    torch = required('torch', 'a PyTorch tensor in an argument')
    if not data:
        return torch.empty(shape, dtype=getattr(torch, dtype), device='cpu')
    writable = bytearray(data) if memoryview(data).readonly else data
    return torch.frombuffer(writable, dtype=getattr(torch, dtype)).view(shape)


def bytes_of_frame(value: Any) -> bytes:
    """An Arrow IPC stream. A Series becomes a frame with one column."""
    pandas, pyarrow = sys.modules['pandas'], required('pyarrow', 'a pandas frame in a result')
    if type(value) not in (pandas.DataFrame, pandas.Series):
        raise TypeError(f'a {type(value).__name__} would lose its extra attributes; return pandas.DataFrame() of it')
    frame = value.to_frame('values') if isinstance(value, pandas.Series) else value
    table, sink = pyarrow.Table.from_pandas(frame), pyarrow.BufferOutputStream()
    _check_round_trip(frame, table)
    with pyarrow.ipc.new_stream(sink, table.schema) as writer:
        writer.write_table(table)
    return bytes(sink.getvalue())


def _check_round_trip(frame: Any, table: Any) -> None:
    """pyarrow writes some frames that it then reads differently, or not at all."""
    try:
        columns = table.slice(0, 1).to_pandas().columns
    except Exception as error:
        raise TypeError(f'pyarrow cannot read this frame back ({error}); convert categories with astype(str)') from None
    if not columns.equals(frame.columns):
        raise TypeError('pyarrow would change the column names of this frame; return its rename(columns=str)')
    for at, field in zip(range(len(columns)), table.schema):
        is_struct = sys.modules['pyarrow'].types.is_struct(field.type)
        if is_struct and any(len(cell) != len(field.type) for cell in frame.iloc[:, at] if isinstance(cell, dict)):
            raise TypeError(f'pyarrow would give the same keys to all dicts in the column {field.name}; use json.dumps')


def frame_in(data: bytes | bytearray | memoryview, fields: dict[str, Any]) -> Any:
    what = 'a pandas frame in an argument'
    required('pandas', what)
    table = required('pyarrow', what).ipc.open_stream(bytes(data)).read_all()
    frame = table.to_pandas(integer_object_nulls=True).copy()  # Columns that share Arrow's memory are read-only.
    if 'series' not in fields:
        return frame
    name = fields['series']
    return frame['values'].rename(tuple(name) if isinstance(name, list) else name)
