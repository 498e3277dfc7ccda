"""Copies what a task writes to stdout and stderr into its log slot, a shared ring buffer (`slots.py`).

It runs in the task's own process. It hooks the streams and not the loggers, so it captures `print` and every logging
library, and only what the app's own levels, filters and formats let into the pod's log.
"""

from __future__ import annotations

import contextlib
import functools
import sys
from time import time_ns  # Bound here, because tasks may freeze the clock.
from typing import Any, Callable, Iterator

from billiard.process import current_process
from celery import Task
from celery.utils.threads import get_ident

from ..coroutines.owner import current_tracer, has_outlived_task
from ..pod import Pod
from ..replacing import Wrapper
from ..shared_with_operator import LONG_STEP_MS, REPLACES_HEADER
from ..step_ids import is_step_id, step_id_of
from .slots import Slot, Slots, label_of

# A prefork child needs several slots: it starts new tasks before the main process has read the previous logs.
SLOTS_OF_PROCESS = 4


def keeps_success(pod: Pod, task_id: str, fields: Any, began_ns: int) -> bool:
    """Whether the log of an attempt that has succeeded is stored."""
    if pod.keep_logs or time_ns() - began_ns <= LONG_STEP_MS * 1_000_000:
        return pod.keep_logs == 'All'
    return bool(step_id_of(task_id, fields)) or is_step_id(fields and fields.get(REPLACES_HEADER))


class _Attempt:
    __slots__ = ('about', 'began_ns', 'slot')

    def __init__(self, about: tuple[object, object, object]) -> None:
        self.about = about
        self.began_ns = time_ns()
        self.slot: Slot | None = None


class Capture:
    def __init__(self, pod: Pod) -> None:
        self._pod = pod
        self._slots: Slots | None = None
        # By thread or greenlet. Where a process runs one task at a time, all its threads write for that task.
        self._attempts: dict[object, _Attempt] = {}
        self._context_id: Callable[[], object] = get_ident
        self._numbers = range(0)

    def listen(self, slots: Slots) -> None:
        self._slots = slots
        for stream in {sys.__stdout__, sys.__stderr__}:
            with contextlib.suppress(AttributeError):
                stream.write = functools.partial(self._write, stream.write)  # type: ignore[union-attr, method-assign]

    def keep_log(self, call: Wrapper, task: Task, task_id: str, args: Any, kwargs: Any, fields: Any) -> Any:
        context_id = self._context_of_task()
        if context_id in self._attempts:
            return call(task, task_id, args, kwargs, fields)
        attempt = self._attempts[context_id] = _Attempt((task_id, fields and fields.get('retries'), task.name))
        try:
            outcome = call(task, task_id, args, kwargs, fields)
        finally:
            del self._attempts[context_id]
        # Any other slot is freed by the main process, when it has read it.
        if attempt.slot and outcome[1] is None and not keeps_success(self._pod, task_id, fields, attempt.began_ns):
            attempt.slot.free()
        return outcome

    @contextlib.contextmanager
    def collect(self, task: Task, fields: Any) -> Iterator[list[str]]:
        """For a part of a batch, whose output may belong to several calls. The list gets it at the end.

        If the process dies meanwhile, the output stays in a slot of the call with these fields.
        """
        context_id = self._context_of_task()
        texts: list[str] = []
        attempt = self._attempts[context_id] = _Attempt((fields['id'], fields.get('retries'), task.name))
        try:
            yield texts
        finally:
            del self._attempts[context_id]
        if attempt.slot:
            texts.append(attempt.slot.text())
            attempt.slot.free()

    def _context_of_task(self) -> object:
        if self._slots and not self._numbers:  # The first task of this process.
            index = getattr(current_process(), 'index', None)
            is_child = self._pod.pool_type == 'prefork' and index is not None
            self._context_id = int if is_child or self._pod.pool_type == 'solo' else get_ident
            if self._pod.pool_type == 'asyncio':
                self._context_id = current_tracer
            numbers = range(self._slots.count)
            self._numbers = numbers[SLOTS_OF_PROCESS * (index or 0) :][:SLOTS_OF_PROCESS] if is_child else numbers
        return self._context_id()

    def _write(self, write: Callable[[str], int], text: str) -> int:
        attempt = self._attempts.get(self._context_id())
        if attempt and self._slots and isinstance(text, str) and not has_outlived_task():
            if not attempt.slot:
                attempt.slot = self._slots.claim(self._numbers, label_of(*attempt.about), attempt.began_ns)
            if attempt.slot:
                attempt.slot.append(text.encode('utf-8', 'replace'))
        return write(text)
