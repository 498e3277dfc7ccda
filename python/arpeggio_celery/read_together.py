"""Reads the results of all steps of a chain with one Redis MGET, for `waiting.py`.

Celery sends one GET for each step, and repeats that while it waits.
"""

from __future__ import annotations

from typing import Any, Sequence

from celery.result import AsyncResult

from .effects import is_of_celery

# The methods between a result and its stored bytes. If the app overrides one, they must not be bypassed.
OF_RESULT = ('_get_task_meta', 'maybe_throw')
OF_BACKEND = ('get_task_meta', '_get_task_meta_for', 'get', 'mget')


def read_together(results: Sequence[Any]) -> bool:
    """Fills the cache of each result that is ready. Returns False if Celery has to read them itself."""
    backend = results[0].backend
    if type(backend).__module__ != 'celery.backends.redis' or not _is_unchanged(backend, OF_BACKEND):
        return False
    if not all(isinstance(each, AsyncResult) and each.backend is backend for each in results):
        return False
    if not all(_is_unchanged(each, OF_RESULT) for each in results):
        return False
    unknown = [each for each in results if each._cache is None]
    try:
        texts = backend.mget([backend.get_key_for_task(each.id) for each in unknown]) if unknown else []
        metas = [text and backend.decode_result(text) for text in texts]
    except Exception:
        return False  # Celery's own read retries as the app's settings say, and raises what the app expects.
    for each, meta in zip(unknown, metas):
        each._maybe_set_cache(meta)
    return True


def _is_unchanged(owner: object, methods: Sequence[str]) -> bool:
    return all(is_of_celery(getattr(owner, name)) for name in methods)
