"""Finds the pool that really runs: Celery lets `worker_pool` of the app win over `--pool prefork`.

The launcher follows it. An app may have chosen threads because it cannot be forked.
"""

from __future__ import annotations

from typing import Any, Mapping

from .pod import Pod

TYPES = ('prefork', 'threads', 'gevent', 'eventlet', 'solo')
OTHER_NAMES = {'processes': 'prefork', 'thread': 'threads'}


def type_of(pool: object) -> str | None:
    """Takes a name, a path or a class. None for a pool that is not Celery's own."""
    module = pool.__module__ if isinstance(pool, type) else str(pool or 'prefork').replace('.TaskPool', ':')
    name = module.partition(':')[0].replace('celery.concurrency.', '')
    name = OTHER_NAMES.get(name, name)
    return name if name in TYPES else None


def follow_real_type(pod: Pod, options: Mapping[str, Any], **_: object) -> None:
    """Hears `celeryd_init`. A class of the app, such as one for coroutines, counts as the type of the spec."""
    pod.pool_type = type_of(options.get('pool') or pod.pool_type) or pod.pool_type
