"""Decides whether anybody reads the value of a step, and stores ignored results on workers outside pools.

The operator learns that a step has ended from its result, so it needs one even where Celery would store none. Pools use
`arpeggio_launcher/results/ignored_results.py` for that.
"""

from __future__ import annotations

import sys
from typing import Any, Mapping

from celery import Celery, Task, signals, states
from celery.app.task import Context
from kombu.exceptions import EncodeError

from .shared_with_operator import FOLLOWS_HEADER, KEY_HEADER

# Whether the sender ignores a step's result, if its task says otherwise. The operator passes this header on.
IGNORED_HEADER = 'x-arpeggio-ignore-result'


def names_backend(app: Celery) -> bool:
    """Whether the app's own settings name a result backend. A pool gives it one in any case."""
    return (app.backend_cls or app.conf.first('result_backend', 'CELERY_RESULT_BACKEND') or 'disabled') != 'disabled'


def is_ignored(task: Task | None, request: Context) -> bool:
    return bool(request.get(IGNORED_HEADER, task is not None and task.ignore_result))


def is_passed_on(follows: Mapping[str, Any]) -> bool:
    """Whether another step gets the value, by the header of `core/runs/workflow/publish/follows-header.ts`."""
    return bool(follows.get('is_read', follows))


def store_outside_pools(**_: object) -> None:
    """Receives `worker_init`."""
    if 'arpeggio_launcher.run_worker' not in sys.modules:
        signals.task_prerun.connect(_keep_celery_from_storing)
        signals.task_postrun.connect(_store_ignored)


def _is_ignored_step(task: Task) -> bool:
    request = task.request
    is_step = request.get(KEY_HEADER) and not request.is_eager and task.name != 'celery.chord_unlock'
    return bool(is_step and (task.ignore_result or is_ignored(task, request)))


def _keep_celery_from_storing(task: Task, **_: object) -> None:
    """From 5.6.3 on, Celery would store the value, and fail the task if it cannot be encoded."""
    if _is_ignored_step(task):
        task.request.ignore_result = True


def _store_ignored(task: Task, task_id: str, retval: object, state: str, **_: object) -> None:
    if state not in states.READY_STATES or not _is_ignored_step(task):
        return
    if state == states.FAILURE and task.backend.get_state(task_id) == state:
        return  # Celery has stored it, with its traceback.
    try:
        task.backend.store_result(task_id, retval, state, request=task.request)
    except EncodeError as error:
        is_unread = is_ignored(task, task.request) and not is_passed_on(task.request.get(FOLLOWS_HEADER) or {})
        outcome = (None, state) if is_unread and state == states.SUCCESS else (error, states.FAILURE)
        task.backend.store_result(task_id, *outcome, request=task.request)
