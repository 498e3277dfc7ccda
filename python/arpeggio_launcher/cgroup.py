"""Reads the memory controller of the container's cgroup. `worker-image/runtime/cgroup.ts` does the same."""

from __future__ import annotations

import re
from typing import Callable

# For each cgroup version: the pattern of our line in /proc, the root, the files with the count of kills and the limit,
# and the lines of `memory.stat` that count as used. The file cache does not, because the kernel reclaims it.
VERSIONS = (
    (
        r'^\d+:memory:(.*)$',
        '/sys/fs/cgroup/memory',
        'memory.oom_control',
        'memory.limit_in_bytes',
        'total_(?:rss|shmem)',
    ),
    (r'^0::(.*)$', '/sys/fs/cgroup', 'memory.events', 'memory.max', '(?:anon|shmem)'),
)


def text_of(path: str) -> str:
    try:
        with open(path, 'rb') as file:
            return file.read().decode('latin-1')
    except OSError:
        return ''


class Cgroup:
    def __init__(self, read: Callable[[str], str] = text_of) -> None:
        self._read = read
        self._events, self._limit, self._stat, self._used = self._find_files()

    def oom_kills(self) -> int:
        return self._kills_in(self._events) or 0

    def limit_bytes(self) -> int | None:
        text = self._read(self._limit).strip() if self._limit else ''
        return int(text) if text.isdigit() and 0 < int(text) < 2**60 else None

    def memory(self) -> dict[str, int] | None:
        """The field `memory` of an event batch. None if the container has no memory limit."""
        limit = self.limit_bytes()
        if limit is None:
            return None
        used = sum(map(int, re.findall(rf'^{self._used} (\d+)$', self._read(self._stat), re.MULTILINE)))
        return {'usedBytes': used, 'limitBytes': limit} if used else None

    def _find_files(self) -> tuple[str, str, str, str]:
        """A container sees its own cgroup as the root, although `/proc` may name its whole path."""
        own = self._read('/proc/self/cgroup')
        for line, root, events, limit, used in VERSIONS:
            found = re.search(line, own, re.MULTILINE)
            for folder in [root + found.group(1), root] if found else []:
                if self._kills_in(f'{folder}/{events}') is not None:
                    return f'{folder}/{events}', f'{folder}/{limit}', f'{folder}/memory.stat', used
        return '', '', '', ''

    def _kills_in(self, path: str) -> int | None:
        found = re.search(r'^oom_kill (\d+)$', self._read(path), re.MULTILINE) if path else None
        return int(found.group(1)) if found else None
