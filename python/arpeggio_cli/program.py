"""The entry points of the commands `arpeggio` and `kubectl-arpeggio` in the Python wheel.

The wheel bundles Node and the npm package. Each entry point replaces the Python process with that Node.
"""

from __future__ import annotations

import os
import sys

FOLDER = os.path.join(os.path.dirname(os.path.abspath(__file__)), 'bundled')
NODE = os.path.join(FOLDER, 'node')


class ProgramUnusable(Exception):
    """The bundled program cannot run. The message says why, and what to do."""


def command_for(script: str) -> list[str]:
    """Returns the command line that runs a script of the bundled package."""
    if not os.path.exists(NODE):
        raise ProgramUnusable(_without_program())
    if not os.access(NODE, os.X_OK):
        raise ProgramUnusable(f'{NODE} is not executable; run chmod +x on it, and use a disk mounted without noexec')
    return [NODE, os.path.join(FOLDER, 'cli', script)]


def _without_program() -> str:
    supported = 'arpeggio-cli has binaries only for Linux (x64 and arm64, glibc 2.28 or newer) and macOS 14+ (arm64)'
    if sys.platform == 'win32':
        return f'{supported}. On Windows, install it inside WSL 2 (wsl --install), with the Python of your app'
    return f'{supported}, and none is installed here. Install Node and the npm package of the same release instead'


def arpeggio() -> None:
    _become('arpeggio', 'arpeggio.mjs')


def kubectl_arpeggio() -> None:
    _become('kubectl arpeggio', 'kubectl-arpeggio.mjs')


def _become(name: str, script: str) -> None:
    """Execs the bundled program, so that it owns the terminal, gets the signals and sets the exit code."""
    try:
        command = command_for(script)
        # A virtualenv that is not activated is still the one that the user means.
        os.execve(NODE, [*command, *sys.argv[1:]], {**os.environ, 'ARPEGGIO_INSTALLED_PYTHON': sys.executable})
    except ProgramUnusable as error:
        print(f'{name}: {error}', file=sys.stderr)
    except OSError as error:
        print(f'{name}: {NODE} cannot start: {error.strerror}; install the wheel for this system', file=sys.stderr)
    sys.exit(2)
