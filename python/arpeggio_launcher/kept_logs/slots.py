"""Ring buffers in shared memory for task output, with one slot for each attempt that writes.

Task processes write them (`capture.py`), and the main process reads them (`manager.py`). The memory is a mapped file,
so it survives a killed pool process or container. A slot has a header, a label and the ring buffer.
"""

from __future__ import annotations

import contextlib
import itertools
import mmap
import os
import struct
from typing import Iterator, NamedTuple

from ..shared_with_operator import MAX_LOG_BYTES

# The header: when the attempt began, in nanoseconds (0 in a free slot), and how many bytes it has written.
NUMBER = struct.Struct('Q')
HEAD = struct.Struct('QQ')
LABEL = struct.Struct('H1006s')
RING_AT = HEAD.size + LABEL.size
SLOT_BYTES = RING_AT + MAX_LOG_BYTES
MAX_NAME_CHARACTERS = 253


class Label(NamedTuple):
    id: str
    retries: int
    task: str


def label_of(task_id: object, retries: object, task: object) -> bytes:
    """Encodes a label. With an empty task name, the result is a prefix of the full label."""
    text = f'{str(task_id)[:MAX_NAME_CHARACTERS]}\0{retries or 0}\0{str(task)[:MAX_NAME_CHARACTERS]}'
    return text.encode('utf-8', 'replace')[: LABEL.size - 2]


class Slot(NamedTuple):
    """A slot as long as it belongs to one attempt. One process writes it, and the main process reads it."""

    memory: mmap.mmap
    at: int
    began_ns: int

    def append(self, data: bytes) -> None:
        memory, at = self.memory, self.at
        owner, written = HEAD.unpack_from(memory, at)
        if owner != self.began_ns:  # The attempt was ended, and its code goes on.
            return
        written += len(data)
        data = data[-MAX_LOG_BYTES:]
        start = (written - len(data)) % MAX_LOG_BYTES
        ring, over = at + RING_AT, start + len(data) - MAX_LOG_BYTES
        if over > 0:
            memory[ring : ring + over] = data[-over:]
            data = data[:-over]
        memory[ring + start : ring + start + len(data)] = data
        NUMBER.pack_into(memory, at + NUMBER.size, written)

    def written(self) -> int:
        count: int = HEAD.unpack_from(self.memory, self.at)[1]
        return count

    def raw_label(self) -> bytes:
        length, text = LABEL.unpack_from(self.memory, self.at + HEAD.size)
        return bytes(text[:length])

    def label(self) -> Label:
        task_id, retries, task = [*self.raw_label().decode('utf-8', 'ignore').split('\0'), '', ''][:3]
        return Label(task_id, int(retries) if retries.isdecimal() else 0, task)

    def text(self) -> str:
        written, ring = self.written(), self.memory[self.at + RING_AT : self.at + SLOT_BYTES]
        end = written % MAX_LOG_BYTES
        return (ring[:end] if written < MAX_LOG_BYTES else ring[end:] + ring[:end]).decode('utf-8', 'ignore')

    def is_held(self) -> bool:
        return bool(NUMBER.unpack_from(self.memory, self.at)[0] == self.began_ns)

    def free(self) -> None:
        if self.is_held():
            NUMBER.pack_into(self.memory, self.at, 0)


class Slots:
    def __init__(self, memory: mmap.mmap) -> None:
        self._memory = memory
        # Otherwise reading the headers would load the unused ring buffers too.
        with contextlib.suppress(AttributeError, OSError):  # Python 3.7 has no `madvise`.
            memory.madvise(mmap.MADV_RANDOM)
        self.count = len(memory) // SLOT_BYTES
        self._counter = itertools.count()

    def claim(self, numbers: range, label: bytes, began_ns: int) -> Slot | None:
        """Threads need no lock, because each gets a different counter value. Processes have different `numbers`."""
        for _ in numbers:
            at = numbers[next(self._counter) % len(numbers)] * SLOT_BYTES
            if not NUMBER.unpack_from(self._memory, at)[0]:
                LABEL.pack_into(self._memory, at + HEAD.size, len(label), label)
                NUMBER.pack_into(self._memory, at + NUMBER.size, 0)
                NUMBER.pack_into(self._memory, at, began_ns)
                return Slot(self._memory, at, began_ns)
        return None

    def held(self) -> Iterator[Slot]:
        for at in range(0, self.count * SLOT_BYTES, SLOT_BYTES):
            began_ns = NUMBER.unpack_from(self._memory, at)[0]
            if began_ns:
                yield Slot(self._memory, at, began_ns)


def open_slots(path: str) -> Slots | None:
    """None if there is no such file."""
    try:
        with open(path, 'r+b') as file:
            return Slots(mmap.mmap(file.fileno(), 0))
    except (OSError, ValueError):
        return None


def make_slots(path: str, count: int) -> Slots:
    """Creates the slots. If the disk is full, they are anonymous memory that only forked processes share."""
    remove_slots(path)
    try:
        with open(os.open(path, os.O_RDWR | os.O_CREAT | os.O_EXCL, 0o600), 'r+b') as file:
            # A write into a hole of the file would kill the process when the disk is full.
            os.posix_fallocate(file.fileno(), 0, count * SLOT_BYTES)  # type: ignore[attr-defined, unused-ignore]
            return Slots(mmap.mmap(file.fileno(), 0))
    except (OSError, AttributeError):
        remove_slots(path)
        return Slots(mmap.mmap(-1, count * SLOT_BYTES))


def remove_slots(path: str) -> None:
    with contextlib.suppress(OSError):
        os.unlink(path)
