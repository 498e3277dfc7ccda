"""Passes large values between a worker's main process and a process of its pool, in anonymous files of Linux.

Such a file needs no writable folder and no `/dev/shm`, and ends with its processes. `batching/overlap.py` creates them.
Their addresses travel in a request's `delivery_info`, which Celery builds itself: a sender could forge a header.
"""

from __future__ import annotations

import contextlib
import ctypes
import fcntl
import io
import json
import mmap
import os
import sys
from typing import Any, Iterator

from celery.app.task import Context

INPUT, OUTPUT = 'arpeggio_input', 'arpeggio_output'
# The most that one file holds. A task fetches and stores larger values itself.
MAX_BYTES = 64 << 20
LENGTH_BYTES = 8
MFD_CLOEXEC = 1
# Otherwise each mapping keeps a descriptor open.
MAP_OPTIONS: dict[str, Any] = {'trackfd': False} if sys.version_info >= (3, 13) else {}


def create_file(delivery_info: dict[str, Any], name: str) -> io.FileIO:
    """Python 3.7 and conda's builds have no `os.memfd_create`."""
    file = io.FileIO(ctypes.CDLL(None).memfd_create(name.encode(), MFD_CLOEXEC), 'r+')
    delivery_info[name] = (f'/proc/{os.getpid()}/fd/{file.fileno()}', os.fstat(file.fileno()).st_ino)
    return file


def open_file(request: Context, name: str) -> io.FileIO | None:
    """Waits for the writer's lock. None without a file, or if the main process has closed it and reused its number."""
    path, inode = (request.delivery_info or {}).pop(name, ('', 0))
    with contextlib.suppress(OSError), contextlib.ExitStack() as undo:
        file = undo.enter_context(io.FileIO(path, 'r+'))
        if os.fstat(file.fileno()).st_ino == inode:
            fcntl.flock(file, fcntl.LOCK_SH)
            undo.pop_all()
            return file
    return None


@contextlib.contextmanager
def new_values(file: io.FileIO, sizes: dict[str, int]) -> Iterator[dict[str, memoryview]]:
    """Yields a buffer to fill for each value. The index is written last, so a reader gets all values or none."""
    index, end = {}, LENGTH_BYTES
    for key, size in sizes.items():
        start = end + -end % mmap.ALLOCATIONGRANULARITY
        index[key], end = (start, size), start + size
    file.truncate(end)
    view = memoryview(mmap.mmap(file.fileno(), end, **MAP_OPTIONS))
    yield {key: view[start : start + size] for key, (start, size) in index.items()}
    file.seek(end)
    text = json.dumps(index).encode()
    if file.write(text) != len(text):
        raise OSError('a file in memory has no space left')
    os.pwrite(file.fileno(), end.to_bytes(LENGTH_BYTES, 'little'), 0)


def map_values(file: io.FileIO) -> dict[str, Any]:
    """Maps the values without copying them. A change to one stays in this process."""
    index_at = int.from_bytes(os.pread(file.fileno(), LENGTH_BYTES, 0), 'little')
    file.seek(index_at)
    return {
        key: mmap.mmap(file.fileno(), size, access=mmap.ACCESS_COPY, offset=start, **MAP_OPTIONS)
        for key, (start, size) in (json.loads(file.readall()) if index_at else {}).items()
    }
