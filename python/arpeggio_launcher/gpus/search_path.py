"""Makes a driver load that is only in GKE's folder, which most images do not have on their search path.

The dynamic linker reads `LD_LIBRARY_PATH` only when a process starts, and the driver loads further libraries of that
folder later. So the launcher starts itself again.
"""

from __future__ import annotations

import ctypes
import os
import signal

from ..startup.restart import Command

LOAD_SECONDS = 10


def use_gke_driver(folder: str) -> None:
    """Returns if nothing is to be done. Call it before the process's arguments are overwritten."""
    libraries = os.path.join(folder, 'lib64')
    if not os.path.exists(os.path.join(libraries, 'libcuda.so.1')):
        return
    if libraries in os.environ.get('LD_LIBRARY_PATH', '').split(':') or _driver_loads():
        return
    command = Command()
    env = command.env
    env['LD_LIBRARY_PATH'] = ':'.join(filter(None, [env.get('LD_LIBRARY_PATH'), libraries]))
    env['PATH'] = ':'.join([env.get('PATH') or os.defpath, os.path.join(folder, 'bin')])
    command.execute()


def _driver_loads() -> bool:
    """Tries it in a child, so that the worker itself never runs the driver's code."""
    child = os.fork()
    if not child:
        try:
            signal.alarm(LOAD_SECONDS)
            ctypes.CDLL('libcuda.so.1')
            os._exit(0)
        finally:
            os._exit(1)
    return os.waitpid(child, 0)[1] == 0
