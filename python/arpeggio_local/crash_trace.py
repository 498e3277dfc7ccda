"""Records the stack of a task process that dies under `arpeggio run`, so that the failure shows where the task was.

The dying process writes the stack to a file, and its parent reads it.
"""

from __future__ import annotations

import faulthandler
import os
import re
import traceback
from typing import Any, Callable

from arpeggio_launcher.replacing import replace_all, wrap

from .link import SOCKET_VARIABLE

FOLDER = os.path.dirname(os.environ[SOCKET_VARIABLE])
FRAME = re.compile(r'^  File "(.*)", line (\d+) in (.*)$', re.MULTILINE)


class CrashTrace:
    """Covers crashes in libraries, `os._exit`, and signals. Only SIGKILL from outside leaves no trace."""

    def __init__(self) -> None:
        self._pid = os.getpid()
        self._file = open(_path_of(self._pid), 'a')  # noqa: SIM115
        faulthandler.enable(self._file, all_threads=False)
        replace_all([wrap('os:_exit', self._exit), wrap('os:kill', self._kill)])

    def write(self) -> None:
        if os.getpid() == self._pid:
            self._file.truncate(0)
            faulthandler.dump_traceback(self._file, all_threads=False)

    def _exit(self, leave: Callable[..., Any], *args: Any, **kwargs: Any) -> None:
        self.write()
        leave(*args, **kwargs)

    def _kill(self, kill: Callable[..., None], pid: int, number: int) -> None:
        if pid == self._pid and number:
            self.write()
        kill(pid, number)


def traceback_of(pid: int) -> str:
    """Formats the stack as a traceback without an exception. Empty if the process wrote none."""
    try:
        with open(_path_of(pid), errors='replace') as file:
            frames = [(path, int(line), name, None) for path, line, name in FRAME.findall(file.read())]
        os.remove(_path_of(pid))
    except OSError:
        return ''
    return ''.join(['Traceback (most recent call last):\n', *traceback.format_list(frames[::-1])]) if frames else ''


def _path_of(pid: int) -> str:
    return os.path.join(FOLDER, f'last-words-{pid}')
