"""Finds the libraries of arrays, tensors and frames, and converts PyTorch tensors to bytes and back, for `binary.py`.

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
            'one, for example with to_dense(), dequantize() or unbind(), and beside it what a subclass adds'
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
