"""Runs the launcher from memory. Its sources come from `load_mounted.py`, or from the first arguments."""

import base64
import itertools
import json
import marshal
import sys
import zlib
from importlib import import_module
from importlib.machinery import ModuleSpec
from types import CodeType, ModuleType
from typing import Any, Dict, Optional, Tuple

PROGRAM = sys._getframe().f_code


class PackedModules:
    """Finds and loads modules by their paths, so that a traceback names file and line."""

    def __init__(self, sources: Dict[str, bytes], compiled: Dict[str, CodeType]) -> None:
        # Each is compressed, since only a traceback needs it after the import.
        self.sources = sources
        # Celery kills a process of its pool that needs more than a few seconds to start.
        self.compiled = compiled

    def __reduce__(self) -> Tuple[Any, ...]:
        """A spawned process gets the modules by unpickling this (`arpeggio_launcher/spawned_processes.py`)."""
        install = (
            'import marshal; program, *modules = marshal.loads(state); del state; '
            'exec(program); sys.meta_path.insert(0, PackedModules(*modules))'
        )
        return exec, (install, {'__name__': 'spawned', 'state': marshal.dumps((PROGRAM, self.sources, self.compiled))})

    def path_of(self, name: str) -> Optional[str]:
        stem = name.replace('.', '/')
        return next((path for path in (stem + '.py', stem + '/__init__.py') if path in self.sources), None)

    def find_spec(self, name: str, _path: object = None, _target: object = None) -> Optional[ModuleSpec]:
        path = self.path_of(name)
        return ModuleSpec(name, self, is_package=path.endswith('/__init__.py')) if path else None  # type: ignore[arg-type]

    def text_of(self, path: str) -> str:
        return zlib.decompress(self.sources[path]).decode()

    def get_source(self, name: str) -> str:
        return self.text_of(self.path_of(name) or '')

    def create_module(self, _spec: ModuleSpec) -> None:
        return None

    def exec_module(self, module: ModuleType) -> None:
        name = module.__name__
        if name not in self.compiled:
            self.compiled[name] = compile(self.get_source(name), self.path_of(name) or '', 'exec')
        exec(self.compiled[name], module.__dict__)


def take_embedded_sources() -> Any:
    parts = list(itertools.takewhile(lambda word: not word.startswith('-'), sys.argv[1:]))
    del sys.argv[1 : 1 + len(parts)]
    return json.loads(zlib.decompress(base64.b64decode(''.join(parts))).decode())


def take_sources() -> Dict[str, bytes]:
    texts = globals().pop('MOUNTED_SOURCES', None) or take_embedded_sources()
    return {path: zlib.compress(text.encode(), 1) for path, text in texts.items()}


if __name__ == '__main__':
    sys.meta_path.insert(0, PackedModules(take_sources(), {}))
    import_module('arpeggio_launcher.__main__').main()
