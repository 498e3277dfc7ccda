"""Starts the launcher again in the same process, with the arguments and variables that its container gave it.

They are saved first, because `show_celery_command` overwrites the arguments.
"""

from __future__ import annotations

import contextlib
import ctypes
import os
import signal
import sys
from typing import Iterator, NoReturn, Sequence

# The children that the image's entrypoint has left to the first launcher. A restart kills all others.
HELPERS_VARIABLE = 'ARPEGGIO_HELPER_PIDS'


class Command:
    """Create it before the process's arguments are overwritten, and before the launcher starts other processes."""

    def __init__(self) -> None:
        self._arguments = _words_of('cmdline')[1:]
        self._folder = os.getcwd()
        # Not `os.environ`, because wrappers such as OpenTelemetry's remove their variables once Python has started.
        self.env = dict(each.split('=', 1) for each in _words_of('environ') if '=' in each[1:])
        children = {str(each) for each in children_of(os.getpid()) if not os.waitpid(each, os.WNOHANG)[0]}
        helpers = self.env.setdefault(HELPERS_VARIABLE, ','.join(children)).split(',')
        # Not before the restart, where a task that waits for its child would go on.
        for child in children.difference(helpers):
            os.kill(int(child), signal.SIGKILL)

    def execute(self) -> NoReturn:
        """Any thread may call it. It closes all files, so that the driver frees the GPU."""
        for descriptor in map(int, os.listdir('/proc/self/fd')):
            with contextlib.suppress(OSError):
                os.set_inheritable(descriptor, descriptor <= 2)
        os.chdir(self._folder)
        os.execve(sys.executable, [sys.executable, *self._arguments], self.env)


def show_celery_command(args: Sequence[str]) -> None:
    """Makes `ps` show the Celery command instead of the packed source of the launcher."""
    with contextlib.suppress(Exception):
        start, end = map(int, _stat_of('self')[45:47])  # arg_start and arg_end in proc(5)
        title = b'\0'.join(os.fsencode(arg) for arg in [sys.executable, '-m', 'celery', *args]) + b'\0'
        if len(title) <= end - start:
            ctypes.memmove(start, title.ljust(end - start, b'\0'), end - start)


def children_of(parent: int) -> Iterator[int]:
    for name in filter(str.isdigit, os.listdir('/proc')):
        with contextlib.suppress(OSError):  # The process has ended.
            if int(_stat_of(name)[1]) == parent:
                yield int(name)


def _stat_of(process: str) -> list[bytes]:
    """The fields after the process's name, which may contain spaces."""
    with open(f'/proc/{process}/stat', 'rb') as file:
        return file.read().rsplit(b') ', 1)[1].split()


def _words_of(name: str) -> list[str]:
    with open(f'/proc/self/{name}', 'rb') as file:
        return [os.fsdecode(word) for word in file.read().split(b'\0')[:-1]]
