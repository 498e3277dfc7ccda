"""Python loads this first in every program that the integration tests start: hundreds of Celery's workers and clients.

To look for garbage among the modules, while they are imported and again at the end, is a third of a short program's time.
To compile the launcher, which has no files and so no `__pycache__`, is half of the time in which a pod starts.
"""
import atexit
import gc
import os
import sys

gc.set_threshold(100_000)
atexit.register(gc.freeze)

if 'ARPEGGIO_TEST_BUILDS' in os.environ:
    from launcher_compile_cache import compile_cached

    # The launcher's bootstrap is the main module. Every other module keeps the built-in function.
    sys.modules['__main__'].compile = compile_cached
