"""Patches Celery's Redis result backend to wait while Redis refuses a state or a chord's bookkeeping.

Celery would store a failure instead, or nothing. Apps use the backend for their own keys too, and get those errors.
`celery_replacements.py` applies the patches.
"""

from __future__ import annotations

from typing import Any, Callable, Sequence

from celery import current_task
from celery.backends.redis import RedisBackend
from redis import Redis
from redis.client import Pipeline
from redis.exceptions import ConnectionError as RedisConnectionError
from redis.exceptions import ResponseError

from ..connections.redis_errors import REDIS_ERRORS, is_refusal, is_temporary_refusal, reply_in
from ..connections.refused_writes import refused_writes
from ..context_state import read_state

CHORD_KEY = b'celery-taskset-meta-'
# The first key of a script is its fourth word.
WORDS_WITH_KEY = slice(1, 4)


def repeat_if_refused(call: Callable[..., Any], *args: Any, **kwargs: Any) -> Any:
    """A state is repeated with the read before it, so that it overwrites no success that was stored meanwhile."""
    return refused_writes.repeat(lambda: call(*args, **kwargs))


def repeat_read_of_state(get: Callable[..., Any], backend: RedisBackend, key: object) -> Any:
    """The app's own read gets a lasting refusal, as in Celery. One that follows a task's end belongs to its outcome."""
    if not _is_of_state(backend, key):
        return get(backend, key)
    is_outcome = current_task and read_state(current_task.request).has_returned
    return refused_writes.repeat(lambda: get(backend, key), is_refusal if is_outcome else is_temporary_refusal)


def raise_refusal_as_reply(write: Callable[..., Any], backend: RedisBackend, key: object, *args: Any) -> Any:
    """LOADING and READONLY are connection errors. Celery would retry those itself, while the time limits run."""
    try:
        return write(backend, key, *args)
    except RedisConnectionError as error:
        if is_temporary_refusal(error) and _is_of_state(backend, key):
            raise ResponseError(reply_in(error)) from None
        raise


def repeat_chord_command(execute: Callable[..., Any], client: Redis, *args: Any, **options: Any) -> Any:
    """Once a member is counted, Celery catches every error and fails the chord, even if it has sent the body."""
    try:
        return execute(client, *args, **options)
    except REDIS_ERRORS as error:
        if not _is_refused_for_chord(client, args, error):
            raise
    return refused_writes.repeat(lambda: execute(client, *args, **options))


def repeat_chord_transaction(execute: Callable[..., Any], pipe: Pipeline, *args: Any, **kwargs: Any) -> Any:
    commands = pipe.command_stack  # redis-py forgets them when the call ends.
    try:
        return execute(pipe, *args, **kwargs)
    except REDIS_ERRORS as error:
        if not (commands and _is_refused_for_chord(pipe, commands[0][0], error)):
            raise

    def execute_again() -> Any:
        pipe.command_stack = commands
        return execute(pipe, *args, **kwargs)

    return refused_writes.repeat(execute_again)


def _is_of_state(backend: RedisBackend, key: object) -> bool:
    return isinstance(key, bytes) and key.startswith(backend.task_keyprefix)


def _is_refused_for_chord(client: Redis, words: Sequence[Any], error: BaseException) -> bool:
    is_of_chord = any(isinstance(each, bytes) and CHORD_KEY in each for each in words[WORDS_WITH_KEY])
    return is_of_chord and hasattr(client.connection_pool, 'arpeggio_on_full') and is_refusal(error)
