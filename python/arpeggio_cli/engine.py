"""Starts and stops the Node process that runs the workflow engine for the pytest fixture (`cli/pytest/main.ts`).

All tests of a session share one process, and talk to it over a Unix socket.
"""

from __future__ import annotations

import contextlib
import os
import shutil
import subprocess
import sys
import tempfile
from importlib import import_module
from typing import Any, Iterator

from .program import FOLDER, ProgramUnusable, command_for

# The path of a socket has at most 103 bytes on macOS.
MAX_PARENT_PATH_BYTES = 80


class Engine:
    def __init__(self) -> None:
        command = command_for('pytest.mjs')
        _import_bundled('arpeggio_local.runner')
        fits = len(os.fsencode(tempfile.gettempdir())) <= MAX_PARENT_PATH_BYTES
        self._folder = tempfile.mkdtemp(prefix='arpeggio-', dir=None if fits else '/tmp')
        self._socket = os.path.join(self._folder, 'link')
        # In a session of its own, so that Ctrl-C at a debugger's prompt does not end it.
        self._process: Any = subprocess.Popen(
            [*command, self._socket], stdin=subprocess.PIPE, stdout=subprocess.PIPE, start_new_session=True
        )
        if not (self._process.stdout and self._process.stdout.readline()):
            self.stop()
            raise ProgramUnusable(
                f'{command[0]} exited at startup with code {self._process.returncode}; see its stderr'
            )

    @contextlib.contextmanager
    def linked(self) -> Iterator[None]:
        """Within this context, `arpeggio_local` sends its requests to this engine."""
        from arpeggio_local.link import SOCKET_VARIABLE

        before = os.environ.get(SOCKET_VARIABLE)
        os.environ[SOCKET_VARIABLE] = self._socket
        try:
            yield
        finally:
            os.environ.pop(SOCKET_VARIABLE, None)
            os.environ.update({} if before is None else {SOCKET_VARIABLE: before})

    def request(self, question: str, **fields: Any) -> Any:
        from arpeggio_local import link

        with self.linked():
            return link.request(question, **fields)

    def stop(self) -> None:
        from arpeggio_local import link

        link.close()
        self._process.stdin.close()
        self._process.stdout.close()
        try:
            self._process.wait(5)
        except subprocess.TimeoutExpired:  # A process that a test has forked holds the pipe too.
            self._process.kill()
            self._process.wait()
        shutil.rmtree(self._folder, ignore_errors=True)


def _import_bundled(module: str) -> None:
    """The folder is on the path only for this moment, so that the tests find no package that they did not install."""
    folder = os.path.join(FOLDER, 'python')
    sys.path.append(folder)
    try:
        import_module(module)
    except ModuleNotFoundError as error:
        raise ProgramUnusable(f'the fixture arpeggio needs Celery 5.2 or later in {sys.executable}: {error}') from None
    finally:
        sys.path.remove(folder)
