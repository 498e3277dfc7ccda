"""Builds the `AsyncResult` and `GroupResult` objects that Celery would return for a canvas.

As in Celery, the `parent` of each step's result is the result of the previous step.
"""

from __future__ import annotations

from typing import Any

from celery import Celery
from celery.result import AsyncResult, GroupResult

from .steps import Call, Steps
from .waiting import with_safe_waiting

WORKFLOW_ATTRIBUTE = '_arpeggio_workflow'


def workflow_name(result: AsyncResult | GroupResult) -> str | None:
    """The name of the run behind the result that a canvas returned. None if the canvas ran natively."""
    return getattr(result, WORKFLOW_ATTRIBUTE, None)


def results_of(app: Celery, steps: Steps) -> list[Any]:
    """One result for each step."""
    results: list[Any] = []
    for step in steps:
        if isinstance(step, Call):
            result = with_safe_waiting(step.sig.AsyncResult(step.options['task_id']))
        else:
            result = app.GroupResult(step.options['task_id'], [results_of(app, each)[-1] for each in step.members])
        result.parent = results[-1] if results else None
        results.append(result)
    return results
