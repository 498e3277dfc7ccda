"""Detects whether prefork children are still running `worker_process_init` receivers, which may load a model.

`lease.py` reports this, so that the operator can measure how long a pod takes to start.
"""

from __future__ import annotations

from typing import Any

from celery.worker.worker import WorkController


class LoadingProcesses:
    """Celery calls a worker ready as soon as it has forked. Processes that replace others later do not count."""

    def __init__(self) -> None:
        self._worker: WorkController | None = None

    def watch(self, sender: WorkController, **_: object) -> None:
        self._worker = sender

    def are_there(self) -> bool:
        """Call it once the worker has started its pool."""
        pool: Any = getattr(getattr(self._worker, 'pool', None), '_pool', None)
        # Only prefork has this table. A process is listed once it has asked for work.
        loaded = getattr(pool, '_fileno_to_inq', None)
        if loaded is None or len(loaded) >= len(pool._pool):
            self._worker = None
        return self._worker is not None
