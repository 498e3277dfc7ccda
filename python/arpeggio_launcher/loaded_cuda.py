"""Finds CUDA's driver library in this process, without loading it."""

from __future__ import annotations

import ctypes
import os


def loaded_cuda() -> ctypes.CDLL | None:
    try:
        return ctypes.CDLL('libcuda.so.1', os.RTLD_NOLOAD)
    except OSError:
        return None
