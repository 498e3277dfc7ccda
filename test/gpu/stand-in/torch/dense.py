"""The contents of a tensor, for tests that pass tensors between steps. NumPy holds them."""

import sys
from typing import NamedTuple

strided = 'torch.strided'


class DType(NamedTuple):
    name: str
    # NumPy has no bfloat16, which is the upper half of a float32.
    held_as: str

    def __str__(self):
        return f'torch.{self.name}'


float32, bfloat16 = DType('float32', '<f4'), DType('bfloat16', '<u2')


class Dense:
    layout, is_quantized, requires_grad = strided, False, False
    shape = property(lambda self: self._array.shape)
    ndim = property(lambda self: self._array.ndim)
    T = property(lambda self: self._with(self._array.T))

    def _with(self, array, **changes):
        return _dense(array, **{**vars(self), **changes})

    def __len__(self):
        return len(self._array)

    def __getitem__(self, at):
        return self._with(self._array[at])

    def numel(self):
        return self._array.size

    def element_size(self):
        return self._array.itemsize

    def view(self, shape):
        return self._with(self._array.reshape(shape))

    def clone(self):
        return self._with(self._array.copy())

    def cpu(self):
        return self._with(self._array, device='cpu')

    def detach(self):
        return self._with(self._array, requires_grad=False)

    def requires_grad_(self):
        self.requires_grad = True
        return self

    def copy_(self, other):
        self._array[...] = other._array
        return self

    def tolist(self):
        return ((self._array.astype('<u4') << 16).view('<f4') if self.dtype == bfloat16 else self._array).tolist()


def _dense(array, **fields):
    tensor = object.__new__(sys.modules['torch'].Tensor)
    vars(tensor).update(fields, _array=array)
    return tensor


def arange(end, dtype, device):
    import numpy

    numbers = numpy.arange(end, dtype='<f4')
    array = (numbers.view('<u4') >> 16).astype('<u2') if dtype == bfloat16 else numbers
    return _dense(array, dtype=dtype, device=device)


def frombuffer(buffer, dtype):
    import numpy

    return _dense(numpy.frombuffer(buffer, dtype.held_as), dtype=dtype, device='cpu')
