"""Detects that a prefork child was OOM-killed, and adds that cause to the task's WorkerLostError.

The kernel only counts OOM kills for the whole container. So each kill is attributed to one death, of a task that was
running then. `worker-image/runtime/runners/child-death.ts` does the same.
"""

from __future__ import annotations

import re
import time
from pathlib import Path
from typing import Callable

from billiard.einfo import ExceptionInfo
from billiard.exceptions import WorkerLostError

KILLED = 'signal 9 (SIGKILL)'
# How long the count of kills is cached, so that short tasks share one read.
FRESH_SECONDS = 0.5
# For each cgroup version: the pattern of our line in /proc, the root, and the files with the count and the limit.
VERSIONS = (
    (r'^\d+:memory:(.*)$', '/sys/fs/cgroup/memory', 'memory.oom_control', 'memory.limit_in_bytes'),
    (r'^0::(.*)$', '/sys/fs/cgroup', 'memory.events', 'memory.max'),
)


def _text_of(path: str) -> str:
    try:
        return Path(path).read_text()
    except OSError:
        return ''


class MemoryKills:
    def __init__(self, read: Callable[[str], str] = _text_of, now: Callable[[], float] = time.monotonic) -> None:
        self._read = read
        self._now = now
        self._events, self._limit = self._find_files()
        self._explained = 0
        self._count, self._counted_at = 0, float('-inf')

    def so_far(self) -> int:
        if self._now() - self._counted_at > FRESH_SECONDS:
            self._count, self._counted_at = self._count_in(self._events) or 0, self._now()
        return self._count

    def explain(self, info: ExceptionInfo, error: BaseException, before: int) -> None:
        """Puts the cause into the error and its traceback. `before` is the count when the task began."""
        if not isinstance(error, WorkerLostError) or KILLED not in str(error):
            return
        known = max(before, self._explained)
        if (self._count_in(self._events) or 0) <= known:
            return
        self._explained = known + 1
        cause = f'out of memory ({self._limit_text()}), {KILLED}'
        error.args = (str(error).replace(KILLED, cause),)
        info.traceback = str(info.traceback).replace(KILLED, cause)

    def _find_files(self) -> tuple[str, str]:
        """A container sees its own cgroup as the root, although `/proc` may name its whole path."""
        own = self._read('/proc/self/cgroup')
        for line, root, events, limit in VERSIONS:
            found = re.search(line, own, re.MULTILINE)
            for folder in [root + found.group(1), root] if found else []:
                if self._count_in(f'{folder}/{events}') is not None:
                    return f'{folder}/{events}', f'{folder}/{limit}'
        return '', ''

    def _count_in(self, path: str) -> int | None:
        found = re.search(r'^oom_kill (\d+)$', self._read(path), re.MULTILINE) if path else None
        return int(found.group(1)) if found else None

    def _limit_text(self) -> str:
        text = self._read(self._limit).strip()
        size = int(text) if text.isdigit() else 0
        if not 0 < size < 2**60:
            return 'no limit is set'
        return f'limit {size // 2**30}Gi' if size % 2**30 == 0 else f'limit {round(size / 2**20)}Mi'
