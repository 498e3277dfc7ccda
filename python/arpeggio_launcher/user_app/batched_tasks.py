"""Recognizes a `BatchTask`, and the tasks of celery-batches, without importing either library."""

from __future__ import annotations

import sys

from celery import Task

# By the name of a `BatchTask`, the class whose own `__call__` or hooks make its calls run alone. For the lease.
own_call_classes: dict[str, str] = {}


def is_batch_task(task: Task) -> bool:
    return hasattr(task, 'arpeggio_function')


def batch_size_of(task: Task) -> int | None:
    """None for a task that is not one of celery-batches."""
    is_batched = isinstance(task, getattr(sys.modules.get('celery_batches'), 'Batches', ()))
    return int(task.flush_every) if is_batched else None
