"""Determines which Celery pool really runs, since the app's `worker_pool` overrides `--pool prefork`.

The launcher accepts the app's choice: an app may have chosen threads because it cannot be forked.
"""

from __future__ import annotations

from typing import Any, Mapping

from ..pod import Pod
from ..startup.image_check import ASYNCIO_POOL_MODULE

TYPES = ('prefork', 'threads', 'gevent', 'eventlet', 'solo', 'asyncio')
OTHER_NAMES = {'processes': 'prefork', 'thread': 'threads', ASYNCIO_POOL_MODULE: 'asyncio'}


def type_of(pool: object) -> str | None:
    """Takes a name, a path or a class. None for a pool that is neither Celery's nor ours."""
    module = pool.__module__ if isinstance(pool, type) else str(pool or 'prefork').replace('.TaskPool', ':')
    name = module.partition(':')[0].replace('celery.concurrency.', '')
    name = OTHER_NAMES.get(name, name)
    return name if name in TYPES else None


def follow_real_type(pod: Pod, options: Mapping[str, Any], **_: object) -> None:
    """Receives `celeryd_init`. A pool class of the app counts as the type in the spec."""
    pod.pool_type = type_of(options.get('pool') or pod.pool_type) or pod.pool_type
