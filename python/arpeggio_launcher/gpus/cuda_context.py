"""Asks the driver whether a CUDA context of this process is dead, which only a new process cures.

It loads no library, initializes nothing and waits for no kernel. PyTorch, JAX, CuPy and ONNX Runtime all use the
primary context of each device. PyCUDA creates its own, which is found only while it is the thread's current one.
"""

from __future__ import annotations

import ctypes
import math
import sys
import time
from ctypes import byref, c_char_p, c_int, c_uint, c_void_p
from typing import Callable

from ..loaded_cuda import lacks_driver, loaded_cuda

# The codes of `CUresult` after which NVIDIA says that the process must be restarted, and uncorrectable hardware errors.
STICKY_ERRORS = frozenset([214, 220, 226, 700, 702, 710, 714, 715, 716, 717, 718, 719, 721, 810, 911])
CU_STREAM_PER_THREAD = c_void_p(2)
CU_STREAM_CAPTURE_MODE_RELAXED = 2
# A search for the library reads folders, so quick tasks share one. Loading and starting CUDA takes longer than this.
SEARCH_SECONDS = 0.05
# Without a driver on the search path, only a task that loads one by its full path can use CUDA.
SEARCH_SECONDS_WITHOUT_DRIVER = 10


class CudaContext:
    def __init__(self, on_first_use: Callable[[], None] = lambda: None) -> None:
        self._on_first_use: Callable[[], None] | None = on_first_use
        self._cuda: ctypes.CDLL | None = None
        self._searched_at = -math.inf
        self._lacks_driver = lacks_driver()

    def error(self) -> str | None:
        """The name of the error that has killed a context, such as `CUDA_ERROR_ASSERT`."""
        may_wait = self._lacks_driver and sys.exc_info()[0] is None  # A task that has just raised may have used CUDA.
        pause = SEARCH_SECONDS_WITHOUT_DRIVER if may_wait else SEARCH_SECONDS
        if self._cuda is None and time.monotonic() >= self._searched_at + pause:
            self._searched_at = time.monotonic()
            self._cuda = loaded_cuda()
        cuda = self._cuda
        if cuda is None:
            return None
        count, name = c_int(), c_char_p()
        cuda.cuDeviceGetCount(byref(count))  # It leaves 0 if this process has not initialized CUDA.
        if not count.value:
            return None
        if self._on_first_use:
            self._on_first_use()
            self._on_first_use = None
        for code in (_query_current(cuda), *(_query_primary(cuda, device) for device in range(count.value))):
            if code in STICKY_ERRORS:
                cuda.cuGetErrorName(code, byref(name))
                return (name.value or b'CUDA_ERROR_UNKNOWN').decode()
        return None


def _query_current(cuda: ctypes.CDLL) -> int:
    context, mode = c_void_p(), c_int(CU_STREAM_CAPTURE_MODE_RELAXED)
    code = cuda.cuCtxGetCurrent(byref(context))
    if not code and context:
        # Otherwise the query would abort a CUDA graph that another thread is capturing.
        cuda.cuThreadExchangeStreamCaptureMode(byref(mode))
        code = cuda.cuStreamQuery(CU_STREAM_PER_THREAD)
        cuda.cuThreadExchangeStreamCaptureMode(byref(mode))
    return int(code)


def _query_primary(cuda: ctypes.CDLL, device: int) -> int:
    is_active, context = c_int(), c_void_p()
    code = cuda.cuDevicePrimaryCtxGetState(device, byref(c_uint()), byref(is_active))
    if code or not is_active.value:
        return int(code)
    code = cuda.cuDevicePrimaryCtxRetain(byref(context), device)
    if code:
        return int(code)
    code = cuda.cuCtxPushCurrent_v2(context)
    if not code:
        code = _query_current(cuda)
        cuda.cuCtxPopCurrent_v2(byref(context))
    cuda.cuDevicePrimaryCtxRelease_v2(device)
    return int(code)
