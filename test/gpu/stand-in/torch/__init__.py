"""Stands in for PyTorch on CUDA, as far as the tests of this folder use it.

It opens a context of the stand-in driver, counts the memory of live tensors, keeps failing after a device-side assert,
aborts when pinned memory that a copy has used is freed in a dead context, and waits for a kernel without returning to
Python.
"""

import ctypes
import functools
import os
import time
from types import SimpleNamespace

from .dense import Dense, arange, bfloat16, float32, frombuffer, strided  # noqa: F401

TOTAL_BYTES = 40 * 2**30
CUDA_ERROR_ASSERT = 710
uint8 = 'uint8'
_device = SimpleNamespace(used=0, busy_until=0)


class AcceleratorError(RuntimeError):
    pass


class OutOfMemoryError(RuntimeError):
    pass


@functools.lru_cache(None)
def _driver():
    driver = ctypes.CDLL('libcuda.so.1')
    if driver.cuInit(0) or driver.cuDevicePrimaryCtxRetain(ctypes.byref(ctypes.c_void_p()), 0):
        raise RuntimeError('No CUDA GPUs are available')
    return driver


@functools.lru_cache(None)
def _is_available():
    """PyTorch asks once for the life of a process."""
    return not ctypes.CDLL('libcuda.so.1').cuInit(0)


def _check():
    if _driver().cuStreamQuery(None):
        raise AcceleratorError('CUDA error: device-side assert triggered')


class Tensor(Dense):
    _bytes = 0
    _has_pending_copy = False

    def __init__(self, size=0, value=0):
        _check()
        if _device.used + size > TOTAL_BYTES:
            raise OutOfMemoryError('CUDA out of memory.')
        self._bytes, self._value = size, value
        _device.used += size

    def __del__(self):
        _device.used -= self._bytes
        if self._has_pending_copy and _driver().cuStreamQuery(None):
            os.abort()

    def pin_memory(self):
        return self

    def to(self, _device, non_blocking=False):
        self._has_pending_copy = non_blocking
        return Tensor(value=self._value)

    def sum(self):
        return self

    def item(self):
        _check()
        return self._value


def empty(size, **_):
    return Tensor(size)


def ones(size, *_, **__):
    return Tensor(value=size)


def tensor(values, **_):
    return Tensor(value=values[0])


def _embedding(index, weights):
    row = Tensor(value=4)
    if index._value >= weights._value:
        _driver().standInFault(CUDA_ERROR_ASSERT)
    return row


def _sleep(cycles):
    _device.busy_until = time.time() + cycles / 1e9


def _synchronize():
    """Like CUDA, it goes on waiting after a signal."""
    _check()
    seconds = _device.busy_until - time.time()
    if seconds > 0:
        ctypes.CDLL(None).system(f'sleep {seconds}'.encode())


nn = SimpleNamespace(Parameter=type('Parameter', (Tensor,), {}), functional=SimpleNamespace(embedding=_embedding))
cuda = SimpleNamespace(
    OutOfMemoryError=OutOfMemoryError,
    _sleep=_sleep,
    is_available=_is_available,
    synchronize=_synchronize,
    mem_get_info=lambda: (TOTAL_BYTES - _device.used, TOTAL_BYTES),
    memory_allocated=lambda: _device.used,
    empty_cache=lambda: None,
)
