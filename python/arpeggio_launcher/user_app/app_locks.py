"""Support for tasks that take a lock with celery-once or celery-singleton.

`lock_of` describes such a lock for `kubectl arpeggio init`. `release_singleton_lock` releases the lock of a call that
`unique` merged into another, and that therefore never runs.
"""

from __future__ import annotations

from typing import Any

from celery import Task
from celery.app.task import Context

from .signatures import signature_of

# By package and base class: the method that makes the key of a lock.
KEY_METHODS = {('celery_once', 'QueueOnce'): 'get_key', ('celery_singleton', 'Singleton'): 'generate_lock'}


def lock_of(task: Task) -> dict[str, Any] | None:
    """The fields of `TaskLock` in `core/runs/from-celery/app/lock-to-unique.ts`."""
    for base in type(task).__mro__:
        package = str(base.__module__).split('.')[0]
        method = KEY_METHODS.get((package, base.__name__))
        if method is None:
            continue
        keys, ends_before_run = _once_options(task) if package == 'celery_once' else _singleton_options(task)
        return {
            'library': package.replace('_', '-'),
            'keys': None if keys is None else [str(key) for key in _listed(keys)],
            'hasOwnKey': getattr(type(task), method, None) is not getattr(base, method, None),
            'endsBeforeRun': ends_before_run,
            **({'isBlocking': True} if package == 'celery_once' and _is_blocking(task) else {}),
            'isReadable': task.serializer == 'json'
            and not (getattr(task, 'compression', None) or task.app.conf.task_compression),
            'parameters': [
                {'name': each.name, 'kind': each.kind.name, 'hasDefault': each.default is not each.empty}
                for each in signature_of(task.run).parameters.values()
            ],
        }
    return None


def release_singleton_lock(task: Task, request: Context) -> None:
    """celery-singleton releases its lock in hooks, which a merged call skips. By default the lock never expires."""
    if not any(base.__module__.startswith('celery_singleton.') for base in type(task).__mro__):
        return
    lock = task.generate_lock(task.name, request.args, request.kwargs)
    if task.get_existing_task_id(lock) == request.id:
        task.unlock(lock)


def _is_blocking(task: Task) -> bool:
    config = getattr(task, 'once_config', None)
    return isinstance(config, dict) and bool((config.get('settings') or {}).get('blocking'))


def _once_options(task: Task) -> tuple[object, bool]:
    once = task.once if isinstance(task.once, dict) else {}
    return once.get('keys'), bool(once.get('unlock_before_run'))


def _singleton_options(task: Task) -> tuple[object, bool]:
    # An empty list means all arguments here, and none in celery-once.
    return getattr(task, 'unique_on', None) or None, False


def _listed(keys: object) -> list[object]:
    return list(keys) if isinstance(keys, (list, tuple, set, frozenset)) else [keys]
