"""Starts the launcher again in the same process, with the arguments and variables that its container gave it."""

from __future__ import annotations

import contextlib
import os
import signal
import sys
from typing import Iterator, NoReturn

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


def children_of(parent: int) -> Iterator[int]:
    for name in filter(str.isdigit, os.listdir('/proc')):
        try:
            with open(f'/proc/{name}/stat', 'rb') as file:
                if int(file.read().rsplit(b') ', 1)[1].split()[1]) == parent:
                    yield int(name)
        except OSError:
            pass  # The process has ended.


def _words_of(name: str) -> list[str]:
    with open(f'/proc/self/{name}', 'rb') as file:
        return [os.fsdecode(word) for word in file.read().split(b'\0')[:-1]]
