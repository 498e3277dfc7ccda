"""Assembles the `.lua` files that the launcher shares with the operator, as `scripts/generated/lua-scripts.ts` does.

`__main__.py` imports it before it checks the version of Python, so it also runs on Python 3.6.
"""

import os
import posixpath
import re
from typing import Any, Dict, Mapping

INCLUDE = re.compile(r'^--include (.+)\n', re.MULTILINE)
CONSTANT = re.compile(r'\b[A-Z_]{4,}\b')


class LuaFiles:
    def __init__(self, constants: Mapping[str, str]) -> None:
        """The names of `constants` are replaced wherever a script has them, also inside strings."""
        self._constants = constants
        self._texts: Dict[str, str] = {}

    def script(self, path: str) -> str:
        """`path` is relative to the root of the repository."""
        return '\n' + self._assemble(path)

    def _assemble(self, path: str) -> str:
        if path not in self._texts:
            self._texts[path] = CONSTANT.sub(lambda name: self._constants.get(name[0], name[0]), _read(path))
        folder = posixpath.dirname(path)
        return INCLUDE.sub(lambda line: self._assemble(posixpath.normpath(f'{folder}/{line[1]}')), self._texts[path])


def _read(path: str) -> str:
    """A packed launcher has the files in its folder `lua` (`core/celery/launcher-lua-files.ts`)."""
    loader: Any = globals()['__loader__']
    if not hasattr(loader, 'get_data'):  # In a pod, `pod_commands/bootstrap.py` has them in memory.
        return str(loader.text_of(f'arpeggio_launcher/lua/{path}'))
    folder = os.path.dirname(__file__)
    root = 'lua' if os.path.isdir(os.path.join(folder, 'lua')) else '../..'
    with open(os.path.join(folder, root, path), encoding='utf-8') as file:
        return file.read()
