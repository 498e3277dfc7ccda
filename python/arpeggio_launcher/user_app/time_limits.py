"""Finds the time limits that apply to a call, in Celery's order: its message, its task, the worker, the settings.

Celery copies neither the limits of the worker's command line to a task, nor, up to 5.6, those of the settings.
"""

from __future__ import annotations

from typing import NamedTuple, Sequence

from celery import Task
from celery.worker.worker import WorkController


class TimeLimits(NamedTuple):
    hard: float | None
    soft: float | None


# Forked processes inherit it. A spawned process knows only the settings.
_of_worker = TimeLimits(None, None)


def record_worker_limits(sender: WorkController, **_: object) -> None:
    global _of_worker
    _of_worker = TimeLimits(sender.time_limit, sender.soft_time_limit)


def time_limits_of(task: Task, of_message: Sequence[float | None] | None) -> TimeLimits:
    (hard, soft), conf = of_message or (None, None), task.app.conf
    return TimeLimits(
        hard or task.time_limit or _of_worker.hard or conf.task_time_limit or None,
        soft or task.soft_time_limit or _of_worker.soft or conf.task_soft_time_limit or None,
    )
