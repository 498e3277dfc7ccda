"""Keeps a new process from loading the app's models while CUDA does not start, if its predecessor has used a GPU.

PyTorch asks for devices once, so such a process would work on the CPU, or fail every task, until it ends. An MPS
server, for example, refuses new clients after a fault until all old ones have exited.
"""

from __future__ import annotations

import contextlib
import json
import os
import subprocess
import sys
import time
from typing import Callable

from billiard.process import current_process
from celery import signals

from ..pod import Pod
from ..pod_status import log
from ..shared_with_operator import GPU_TIMES

DEVICES_VARIABLE = 'CUDA_VISIBLE_DEVICES'
MAX_PAUSE_SECONDS = 10
# It runs in a new interpreter, because CUDA does not survive a fork, and a failed start may be final for its process.
# It prints nothing if only the app knows where the library is.
PRINT_ERROR = """import ctypes
cuda, name = ctypes.CDLL('libcuda.so.1'), ctypes.c_char_p()
code = cuda.cuInit(0)
if code:
    cuda.cuGetErrorName(code, ctypes.byref(name))
    print(name.value.decode() if name.value else code)"""


def uses_mps() -> bool:
    return 'CUDA_MPS_PIPE_DIRECTORY' in os.environ


class CudaStart:
    """A file for each place in the pool tells a process which devices its predecessor has used."""

    def __init__(self, pod: Pod) -> None:
        self._prefix = f'{pod.state_folder}/arpeggio-cuda-{pod.uid}'

    def record_use(self) -> None:
        # An app may hide the devices from other libraries after it has started CUDA. CUDA would never start that way.
        devices = os.environ.get(DEVICES_VARIABLE, '')
        with contextlib.suppress(OSError), open(self._own_path(), 'w') as file:
            json.dump({} if devices in ('', '-1') else {DEVICES_VARIABLE: devices}, file)
        self._forget_at_healthy_exit()

    def is_awaited_by(self, index: int | None) -> bool:
        """`index` is that of a prefork child, and None for the main process."""
        return os.path.exists(f'{self._prefix}-{index}')

    def wait(self, report: Callable[[str], None]) -> bool:
        """Returns whether it had to wait. `report` gets the reason, and then an empty text."""
        try:
            with open(self._own_path()) as file:
                env = {**os.environ, **json.load(file)}
        except (OSError, ValueError):
            return False
        failures, error = 0, _error_of_start(env)
        while error:
            text = f'CUDA does not start ({error}), so a process that replaces one with a GPU waits for it'
            if not failures:
                log(text)
            report(text)
            failures += 1
            time.sleep(min(failures, MAX_PAUSE_SECONDS))
            error = _error_of_start(env)
        if failures:
            report('')
        self._forget_at_healthy_exit()
        return failures > 0

    def distrust(self) -> None:
        """The successor of this process checks CUDA, however this one ends."""
        signals.worker_process_shutdown.disconnect(self._forget)

    def _forget_at_healthy_exit(self) -> None:
        """With `worker_max_tasks_per_child`, each task would otherwise pay for a second start of CUDA."""
        if not uses_mps():
            signals.worker_process_shutdown.connect(self._forget)

    def _forget(self, **_: object) -> None:
        with contextlib.suppress(OSError):
            os.remove(self._own_path())

    def _own_path(self) -> str:
        return f'{self._prefix}-{getattr(current_process(), "index", None)}'


def _error_of_start(env: dict[str, str]) -> str:
    command, seconds = [sys.executable, '-I', '-S', '-c', PRINT_ERROR], GPU_TIMES['timeoutMs'] / 1000
    try:
        ended = subprocess.run(command, env=env, capture_output=True, timeout=seconds, check=False)
    except subprocess.TimeoutExpired:
        return f'the driver did not respond within {seconds:g} s'
    except OSError:
        return ''
    return ended.stdout.decode().strip()
