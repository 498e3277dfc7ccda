"""Python loads this first in every program that the integration tests start: hundreds of Celery's workers and clients.

To look for garbage among the modules, while they are imported and again at the end, is a third of a short program's time.
"""
import atexit
import gc

gc.set_threshold(100_000)
atexit.register(gc.freeze)
