"""An append-only file in which a batch's job and the main process tell each other how far the batch is.

It outlives a killed process. Both sides replay the same records in the same order, so they agree without a lock on
whether a terminate came before or after the start of a stage.
"""

from __future__ import annotations

import contextlib
import io
import os
import pickle
import threading
from typing import Any


class Journal:
    def __init__(self, path: str) -> None:
        self._file = io.FileIO(path, 'a+')
        self._offset = 0
        self._lock = threading.Lock()
        # The latest stage: the positions of the calls whose code it runs, and its start by the monotonic clock.
        self.stage: list[int] = []
        self.stage_began_at = 0.0
        # Whether the job may begin no further stage.
        self.is_stopped = False
        self.is_split = False
        # The calls whose `before_start` need not run again, and those that were terminated.
        self.begun: set[int] = set()
        self.withdrawn: set[int] = set()
        # Pickled lists of the calls that have ended. Only the main process takes them.
        self.ends: list[bytes] = []

    def add(self, kind: str, *values: object) -> None:
        self._file.write(pickle.dumps((kind, *values)))
        self.read()

    def read(self) -> None:
        with self._lock, contextlib.suppress(EOFError, pickle.UnpicklingError):  # The other side is still writing.
            if not self._file.closed:
                file, start = self._file.fileno(), self._offset
                records = io.BytesIO(os.pread(file, os.fstat(file).st_size - start, start))
                while True:
                    self._apply(*pickle.load(records))
                    self._offset = start + records.tell()

    def close(self) -> None:
        with self._lock:
            self._file.close()

    def _apply(self, kind: str, *values: Any) -> None:
        if kind == 'stage' and not self.is_stopped:
            self.stage, self.stage_began_at = [at for at in values[0] if at not in self.withdrawn], values[1]
        elif kind == 'terminate':
            self.withdrawn.add(values[0])
            self.is_stopped |= values[0] in self.stage
        elif kind == 'stop':
            self.is_stopped = True
        elif kind == 'split':
            self.is_split = True
        elif kind == 'begun':
            self.begun.add(values[0])
        elif kind == 'ends':
            self.ends.append(values[0])
