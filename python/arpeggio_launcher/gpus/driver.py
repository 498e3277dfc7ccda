"""Calls NVIDIA's driver libraries, CUDA and NVML. Neither call creates a CUDA context, so neither takes GPU memory.

Only the short-lived children of `monitor.py` run this code: it may hang or crash, and CUDA does not survive a fork.
"""

from __future__ import annotations

import ctypes
import os
import time
from ctypes import byref, c_char_p, c_int, c_uint, c_ulonglong, c_void_p
from typing import Any, Iterator

from .cuda_runtimes import compare_runtimes

CUDA_ERROR_NO_DEVICE = 100
# From nvml.h.
NVML_ERROR_FUNCTION_NOT_FOUND = 13
NVML_ERROR_GPU_IS_LOST = 15
NVML_ERROR_RESET_REQUIRED = 16
NVML_ERROR_UNKNOWN = 999
NVML_DEVICE_UUID_V2_BUFFER_SIZE = 96
NVML_TEMPERATURE_GPU = 0
LOSS_CODES = (NVML_ERROR_GPU_IS_LOST, NVML_ERROR_RESET_REQUIRED)
# Then a new process starts NVML. Only that fails when a container has lost the permission to open its devices.
READINGS_PER_PROCESS = 30


def check_cuda(python_path: list[str]) -> Iterator[dict[str, Any]]:
    """Yields one `GpuReport` (`core/pools/gpu-report.ts`)."""
    try:
        cuda = ctypes.CDLL('libcuda.so.1')
    except OSError as error:
        yield {'reason': 'DriverMissing', 'error': str(error)}
        return
    count = c_int()
    # That of the loaded library, which a forward-compatibility package makes newer than the node's.
    version = c_int()
    code = cuda.cuInit(0) or cuda.cuDeviceGetCount(byref(count)) or cuda.cuDriverGetVersion(byref(version))
    if code:
        name = c_char_p(b'error')
        if hasattr(cuda, 'cuGetErrorName'):
            cuda.cuGetErrorName(code, byref(name))
        reason = 'DevicesMissing' if code == CUDA_ERROR_NO_DEVICE else 'DriverFailed'
        yield {'reason': reason, 'error': f'CUDA returned {(name.value or b"error").decode()} ({code})'}
    elif count.value < _expected_count():
        yield {'reason': 'DevicesMissing', 'error': f'CUDA shows {count.value} of {_expected_count()} GPUs'}
    else:
        yield {'reason': 'Verified', 'devices': count.value, **compare_runtimes(version.value, python_path)}


def _expected_count() -> int:
    """`accelerator.count` is no measure: several time slices may be one GPU, and CUDA shows only one MIG device."""
    allocated = {name for name in os.environ.get('NVIDIA_VISIBLE_DEVICES', '').split(',') if name.startswith('GPU-')}
    return 1 if 'CUDA_VISIBLE_DEVICES' in os.environ else max(1, len(allocated))


def read_nvml(interval_seconds: float) -> Iterator[dict[str, Any]]:
    """Yields readings of all devices. An error, with NVML's code if there is one, is the last item."""
    try:
        nvml = Nvml()
        for _ in range(READINGS_PER_PROCESS):
            yield {'devices': list(nvml.devices()), 'at': time.monotonic()}
            time.sleep(interval_seconds)
    except OSError as error:
        yield {'error': str(error)}
    except NvmlError as error:
        yield {'error': error.args[0], 'code': error.args[1]}


class NvmlError(Exception):
    """Has a text and NVML's code."""


class MemoryV2(ctypes.Structure):
    _fields_ = (('version', c_uint), *((name, c_ulonglong) for name in ('total', 'reserved', 'free', 'used')))


class Nvml:
    def __init__(self) -> None:
        self._library = ctypes.CDLL('libnvidia-ml.so.1')
        self._library.nvmlErrorString.restype = c_char_p
        self._require('nvmlInit_v2')

    def devices(self) -> Iterator[dict[str, Any]]:
        count, current, pending = c_uint(), c_uint(), c_uint()
        self._require('nvmlDeviceGetCount_v2', byref(count))
        for index in range(count.value):
            gpu, rates = c_void_p(), (c_uint * 2)()
            self._require('nvmlDeviceGetHandleByIndex_v2', index, byref(gpu))
            # On a GPU that needs a reset, the other queries may only be unsupported.
            self._try('nvmlDeviceGetTemperature', gpu, NVML_TEMPERATURE_GPU, byref(c_uint()))
            if not self._try('nvmlDeviceGetMigMode', gpu, byref(current), byref(pending)) and current.value:
                yield from ({**self._describe(device), 'isMig': True} for device in self._mig_devices(gpu))
            else:
                is_unknown = self._try('nvmlDeviceGetUtilizationRates', gpu, rates)
                yield {**self._describe(gpu), 'percent': None if is_unknown else rates[0]}

    def _mig_devices(self, gpu: c_void_p) -> Iterator[c_void_p]:
        count = c_uint()
        self._try('nvmlDeviceGetMaxMigDeviceCount', gpu, byref(count))
        for index in range(count.value):
            device = c_void_p()
            if not self._try('nvmlDeviceGetMigDeviceHandleByIndex', gpu, index, byref(device)):
                yield device

    def _describe(self, device: c_void_p) -> dict[str, Any]:
        uuid = ctypes.create_string_buffer(NVML_DEVICE_UUID_V2_BUFFER_SIZE)
        self._try('nvmlDeviceGetUUID', device, uuid, len(uuid))
        # NVML responds to a list without entries with the size that it needs.
        processes = c_uint(0)
        self._try('nvmlDeviceGetComputeRunningProcesses_v3', device, byref(processes), None)
        return {'uuid': uuid.value.decode(), 'bytes': self._used_bytes(device), 'processes': processes.value}

    def _used_bytes(self, device: c_void_p) -> int | None:
        """The first version also counts what the driver reserves for itself."""
        memory, total_free_used = MemoryV2(version=ctypes.sizeof(MemoryV2) | 2 << 24), (c_ulonglong * 3)()
        if not self._try('nvmlDeviceGetMemoryInfo_v2', device, byref(memory)):
            return int(memory.used)
        return None if self._try('nvmlDeviceGetMemoryInfo', device, total_free_used) else int(total_free_used[2])

    def _try(self, name: str, *args: object) -> int:
        """Returns NVML's code, because devices and drivers differ in what they support. Raises for a lost GPU."""
        function = getattr(self._library, name, None)
        code = int(function(*args)) if function else NVML_ERROR_FUNCTION_NOT_FOUND
        if code in LOSS_CODES:
            raise self._error(name, code)
        return code

    def _require(self, name: str, *args: object) -> None:
        code = self._try(name, *args)
        if code:
            raise self._error(name, code)

    def _error(self, name: str, code: int) -> NvmlError:
        return NvmlError(f'{name} returned {self._library.nvmlErrorString(code).decode()} ({code})', code)
