"""Reads the results of a chain with one command. Celery asks for each step, and does so again while it waits."""

from __future__ import annotations

from typing import Any, Sequence

from celery.result import AsyncResult

from .effects import is_of_celery

# The way from a result to the stored bytes. Where the app has its own, only that may be taken.
OF_RESULT = ('_get_task_meta', 'maybe_throw')
OF_BACKEND = ('get_task_meta', '_get_task_meta_for', 'get', 'mget')


def read_together(results: Sequence[Any]) -> bool:
    """Gives those that have ended their result, as a look at each would. False if Celery must look by itself."""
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
        return False  # Celery's own look tries again as the app's settings say, and raises what the app expects.
    for each, meta in zip(unknown, metas):
        each._maybe_set_cache(meta)
    return True


def _is_unchanged(owner: object, methods: Sequence[str]) -> bool:
    return all(is_of_celery(getattr(owner, name)) for name in methods)
