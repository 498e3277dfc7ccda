"""Collects the reference cycles that a task has created, if possible without visiting older objects.

A full collection takes about 100 ms once PyTorch is imported. A task's objects are all in the two young generations
until a collection of the second one promotes them, and collecting only those takes less than a millisecond.
"""

from __future__ import annotations

import gc
import sys
from contextvars import ContextVar


class TaskScope:
    """Surrounds one task. Tasks in other threads, and those that it calls with `apply`, have their own."""

    has_collected_all = False

    def __enter__(self) -> None:
        self.promotions, self._outer = _count_promotions(), _scope.get()
        _scope.set(self)

    def __exit__(self, *_: object) -> None:
        _scope.set(self._outer)


_scope: ContextVar[TaskScope | None] = ContextVar('arpeggio_task_scope', default=None)


def collect_garbage(*, is_out_of_memory: bool) -> None:
    """The garbage of earlier tasks may be what fills the GPU, so a task's first lack of memory collects everything."""
    scope = _scope.get()
    if scope is None or scope.promotions is None:
        gc.collect()
        return
    needs_all = (
        scope.promotions != _count_promotions()
        or (is_out_of_memory and not scope.has_collected_all)
        # Frequent young collections promote their survivors, and keep Python from starting a full one by itself.
        or gc.get_count()[2] >= gc.get_threshold()[2]
    )
    gc.collect(2 if needs_all else 1)
    scope.promotions = _count_promotions()
    scope.has_collected_all |= needs_all


def _count_promotions() -> int | None:
    if sys.implementation.name != 'cpython':
        return None
    _, second, third = gc.get_stats()
    return int(second['collections'] + third['collections'])
