"""A process beside the worker that checks the pod's GPUs, and then samples them until one is lost.

It calls the driver only in children, under a time limit. It sends the worker lines of JSON, each with a `report`
(`GpuReport` of `core/pools/gpu-report.ts`) and possibly a `reading`. Like the hang guard, it is forked before Celery is
imported, so it is small and unaffected by gevent, and the check runs while the worker starts.
"""

from __future__ import annotations

import contextlib
import ctypes
import functools
import json
import os
import resource
import select
import signal
import sys
import time
from typing import Any, Callable, Generator, Iterator

from ..loaded_cuda import loaded_cuda
from ..shared_with_operator import GPU_TIMES
from ..startup.new_interpreter import run_in_new_interpreter
from .driver import LOSS_CODES, NVML_ERROR_UNKNOWN, check_cuda, read_nvml

PR_SET_PDEATHSIG = 1


class Lines:
    """A child process that runs a generator, and the pipe through which its items arrive."""

    def __init__(self, produce: Callable[[], Iterator[dict[str, Any]]], in_new_interpreter: bool = False) -> None:
        self._pipe, writing_end = os.pipe()
        self._unfinished = b''
        write = functools.partial(_write_lines, produce, writing_end)
        self.pid = run_in_new_interpreter(write, writing_end) if in_new_interpreter else os.fork()
        if not self.pid:
            os.close(self._pipe)
            write()
        os.close(writing_end)

    def read(self, timeout_seconds: float | None) -> list[Any]:
        """Returns the items that have arrived. None follows the last. Raises `EOFError` if the child has died."""
        while select.select([self._pipe], [], [], timeout_seconds)[0]:
            chunk = os.read(self._pipe, 1 << 20)
            if not chunk:
                raise EOFError
            *lines, self._unfinished = (self._unfinished + chunk).split(b'\n')
            if lines:
                return [json.loads(line) for line in lines]
        return []

    def kill(self) -> None:
        os.close(self._pipe)
        os.kill(self.pid, signal.SIGKILL)


def _write_lines(produce: Callable[[], Iterator[dict[str, Any]]], descriptor: int) -> None:
    try:
        ctypes.CDLL(None).prctl(PR_SET_PDEATHSIG, signal.SIGKILL)
        # A driver that crashes at every reading would fill the disk.
        resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
        with open(descriptor, 'w', buffering=1) as pipe:
            for item in produce():
                pipe.write(json.dumps(item) + '\n')
            pipe.write('null\n')
    finally:
        os._exit(0)


class Monitor:
    def __init__(self, settings: dict[str, Any], own_processes: int) -> None:
        self._count = settings['count']
        self._own_processes = own_processes
        # The monitor of an attached worker runs in a new interpreter, which lacks the app's path.
        self._check_cuda = functools.partial(check_cuda, [os.path.abspath(each) for each in sys.path])
        self._seconds = {name: settings.get(name, ms) / 1000 for name, ms in GPU_TIMES.items()}
        # As in the first reading, which precedes the first task.
        self._devices = 0
        self._is_shared = 'CUDA_MPS_PIPE_DIRECTORY' in os.environ
        self._has_reported = False
        # How many devices had a utilization when CUDA last started.
        self._measured = 0
        self._killed: list[int] = []

    def messages(self) -> Iterator[dict[str, Any]]:
        loss = None
        while True:
            [report] = self._call(self._check_cuda)
            if report['reason'] == 'Verified':
                loss = yield from self._sample_until_lost(report)
            elif not loss and report['reason'] in ('DevicesMissing', 'DriverFailed'):
                # CUDA does not say that a GPU has fallen off the bus.
                with contextlib.closing(self._readings()) as readings:
                    loss = self._loss_in(next(readings))
            yield {'report': {'reason': 'GpuLost', 'error': loss} if loss else report}
            self._has_reported = True
            time.sleep(self._seconds['retryMs'])

    def _sample_until_lost(self, report: dict[str, Any]) -> Generator[dict[str, Any], None, str]:
        """A loss counts when two processes in a row have seen it. A hang or a crash only leaves the use unknown."""
        earlier_loss = None
        while True:
            with contextlib.closing(self._readings()) as readings:
                for reading in readings:
                    loss = self._loss_in(reading) or self._loss_in_cuda(reading)
                    if loss and earlier_loss:
                        return loss
                    earlier_loss = loss
                    if loss:
                        time.sleep(self._seconds['sampleMs'] / 2)
                        break
                    yield self._message_of(report, reading)
                    self._has_reported = True
                    if 'error' in reading:
                        time.sleep(self._seconds['retryMs'])

    def _loss_in(self, reading: dict[str, Any]) -> str | None:
        code = reading.get('code')
        if code in LOSS_CODES or (code == NVML_ERROR_UNKNOWN and self._devices):
            return str(reading['error'])
        if 'devices' in reading and len(reading['devices']) < self._devices:
            return f'NVML shows {len(reading["devices"])} of {self._devices} GPUs'
        return None

    def _loss_in_cuda(self, reading: dict[str, Any]) -> str | None:
        """After a fault of its firmware, a GPU may stay listed, and only its utilization disappears."""
        if 'devices' not in reading:
            return None
        measured = sum(device.get('percent') is not None for device in reading['devices'])
        if measured < self._measured:
            [report] = self._call(self._check_cuda)
            if report['reason'] in ('DevicesMissing', 'DriverFailed'):
                return str(report['error'])
        self._measured = measured
        return None

    def _message_of(self, report: dict[str, Any], reading: dict[str, Any]) -> dict[str, Any]:
        devices = reading.get('devices')
        if not devices:
            return {'report': {**report, 'unmeasured': 'NoReading'}}
        if not self._devices:
            self._devices = len(devices)
            most_processes = max(device['processes'] for device in devices)
            has_neighbours = not self._has_reported and most_processes > self._own_processes
            self._is_shared = self._is_shared or has_neighbours or len(devices) < self._count
        report = {**report, 'devices': len(devices)}
        if self._is_shared:
            return {'report': {**report, 'unmeasured': 'Shared'}}
        if any(device.get('percent') is None for device in devices):
            report['unmeasured'] = 'Mig' if any('isMig' in device for device in devices) else 'NoReading'
        return {'report': report, 'reading': reading}

    def _readings(self) -> Generator[dict[str, Any], None, None]:
        return self._call(lambda: read_nvml(self._seconds['sampleMs']), self._seconds['sampleMs'])

    def _call(
        self, produce: Callable[[], Iterator[dict[str, Any]]], pause_seconds: float = 0
    ) -> Generator[dict[str, Any], None, None]:
        """Yields the items of a child. If it hangs or crashes, the last one says so. It is gone when this ends."""
        limit = self._seconds['timeoutMs']
        hang = {'reason': 'DriverUnresponsive', 'error': f'the driver did not respond within {limit:g} s'}
        # A process that hangs in the kernel cannot be killed, so more would only pile up.
        self._killed = [pid for pid in self._killed if not os.waitpid(pid, os.WNOHANG)[0]]
        if len(self._killed) > 2:
            yield hang
            return
        child = Lines(produce)
        try:
            while True:
                for item in child.read(limit + pause_seconds) or [hang]:
                    if item is None:
                        return
                    yield item
                    if 'error' in item or not pause_seconds:
                        return
        except EOFError:
            yield {'reason': 'DriverFailed', 'error': 'the driver crashed the process that called it'}
        finally:
            child.kill()
            self._killed.append(child.pid)


def start_monitor(settings: dict[str, Any], in_new_interpreter: bool = False) -> Lines:
    # The app of an attached worker may use a GPU already. NVML's pids may be the host's, so it can only be counted.
    own_processes = 1 if in_new_interpreter and loaded_cuda() else 0
    return Lines(Monitor(settings, own_processes).messages, in_new_interpreter)
