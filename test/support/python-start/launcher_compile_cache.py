"""Compiles each module of the launcher once in a run of the tests, instead of once in every pod."""

import marshal
import os
import sys
from importlib.util import MAGIC_NUMBER, source_hash

FOLDER = os.path.join(os.environ['ARPEGGIO_TEST_BUILDS'], 'launcher-bytecode')


def compile_cached(source, filename, mode, *args, **kwargs):
    """Like `compile`. The cache key includes the source, so another release of the launcher gets its own entries."""
    if args or kwargs or not isinstance(source, str) or not str(filename).startswith('arpeggio_'):
        return compile(source, filename, mode, *args, **kwargs)
    key = source_hash(repr((MAGIC_NUMBER, sys.flags.optimize, filename, mode)).encode() + source.encode())
    path = os.path.join(FOLDER, key.hex())
    try:
        with open(path, 'rb') as file:
            return marshal.loads(file.read())
    except OSError:
        code = compile(source, filename, mode)
    try:
        os.makedirs(FOLDER, exist_ok=True)
        with open(f'{path}.{os.getpid()}', 'wb') as file:
            file.write(marshal.dumps(code))
        os.replace(file.name, path)
    except OSError:
        pass  # A pod that runs as another user may not write there, and compiles for itself.
    return code
