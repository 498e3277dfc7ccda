"""Detects that a prefork child was OOM-killed, and adds that cause to the task's WorkerLostError.

The kernel only counts OOM kills for the whole container. So each kill is attributed to one death, of a task that was
running then. `worker-image/runtime/runners/task-process.ts` does the same.
"""

from __future__ import annotations

import time

from billiard.einfo import ExceptionInfo
from billiard.exceptions import WorkerLostError

from ..cgroup import Cgroup

KILLED = 'signal 9 (SIGKILL)'
# How long the count of kills is cached, so that short tasks share one read.
FRESH_SECONDS = 0.5


class MemoryKills:
    def __init__(self, cgroup: Cgroup | None = None) -> None:
        self._cgroup = cgroup or Cgroup()
        self._explained = 0
        self._count, self._counted_at = 0, float('-inf')

    def so_far(self) -> int:
        if time.monotonic() - self._counted_at > FRESH_SECONDS:
            self._count, self._counted_at = self._cgroup.oom_kills(), time.monotonic()
        return self._count

    def explain(self, info: ExceptionInfo, error: BaseException, before: int) -> None:
        """Puts the cause into the error and its traceback. `before` is the count when the task began."""
        if not isinstance(error, WorkerLostError) or KILLED not in str(error):
            return
        known = max(before, self._explained)
        if self._cgroup.oom_kills() <= known:
            return
        self._explained = known + 1
        cause = f'out of memory ({self._limit_text()}), {KILLED}'
        error.args = (str(error).replace(KILLED, cause),)
        info.traceback = str(info.traceback).replace(KILLED, cause)

    def _limit_text(self) -> str:
        size = self._cgroup.limit_bytes()
        if size is None:
            return 'no limit is set'
        return f'limit {size // 2**30}Gi' if size % 2**30 == 0 else f'limit {round(size / 2**20)}Mi'
