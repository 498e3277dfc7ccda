"""Finds CUDA's driver library in this process, without loading it."""

from __future__ import annotations

import ctypes
import errno
import os


def loaded_cuda() -> ctypes.CDLL | None:
    try:
        return ctypes.CDLL('libcuda.so.1', os.RTLD_NOLOAD)
    except OSError:
        return None


def lacks_driver() -> bool:
    """Whether the library is neither loaded nor on the search path."""
    try:
        ctypes.CDLL('libcuda.so.1', os.RTLD_NOLOAD)
    except OSError as error:
        return os.strerror(errno.ENOENT) in str(error)
    return False
