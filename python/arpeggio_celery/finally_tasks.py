"""Reads the run setting `finally`: tasks that run after a canvas has ended, whatever its outcome.

The operator sends them. Celery has no equivalent, so a canvas with such tasks never falls back to it silently.
"""

from __future__ import annotations

from typing import Any, Callable, Mapping

from celery import Celery, canvas

from .steps import FINALLY, HANDLERS, OWN_OPTION

SUCCEEDED = {'state': 'Succeeded', 'reason': 'Succeeded'}
FAILED = {'state': 'Failed', 'reason': 'Failed'}


def finally_in(app: Celery, options: Mapping[str, Any]) -> list[canvas.Signature]:
    """Returns the signatures in the options of a call. Raises TypeError for one that is not a plain single task."""
    settings = options.get(OWN_OPTION)
    given = settings.get(FINALLY) if isinstance(settings, Mapping) else None
    if given is None:
        return []
    listed = given if isinstance(given, (list, tuple)) else [given]
    return [_single_task(app, each, f'{FINALLY}[{at}]') for at, each in enumerate(listed)]


def _single_task(app: Celery, found: Any, path: str) -> canvas.Signature:
    if not isinstance(found, dict) or 'task' not in found:
        raise TypeError(f'{path} is {found!r}; give a signature, such as clean_up.s()')
    sig = canvas.maybe_signature(found, app=app)
    if sig.subtask_type or any(sig.options.get(name) for name in HANDLERS):
        raise TypeError(f'{path} must be a single task without callbacks')
    if sig.options.get('task_id'):
        raise TypeError(f'{path} has a task id, but is called again each time the run is retried; remove the id')
    return sig


def run_with_finally(run: Callable[[], Any], last: list[canvas.Signature]) -> Any:
    """Calls the tasks after a canvas that has ended when `run` returns: an eager one, or one without tasks."""
    outcome = FAILED
    try:
        result = run()
        outcome = FAILED if result is not None and result.failed() else SUCCEEDED
        return result
    finally:
        # Eager tasks store no results, so `failed` has no ids to look up.
        for sig in last:
            sig.apply_async(({**outcome, 'failed': []},))
