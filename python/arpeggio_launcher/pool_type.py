"""Makes `celery.pool` count. Celery lets `worker_pool` of the app win over `--pool prefork`."""

from __future__ import annotations

from celery import concurrency
from celery.worker.worker import WorkController
from kombu.utils.compat import detect_environment

from .pod import Pod

TYPES = ('prefork', 'threads', 'gevent', 'eventlet', 'solo')
OTHER_NAMES = {'processes': 'prefork', 'thread': 'threads'}


def type_of(pool: object) -> str | None:
    """Takes a name, a path or a class. None for a pool that is not Celery's own."""
    module = pool.__module__ if isinstance(pool, type) else str(pool or 'prefork').replace('.TaskPool', ':')
    name = module.partition(':')[0].replace('celery.concurrency.', '')
    name = OTHER_NAMES.get(name, name)
    return name if name in TYPES else None


def keeps_own_pool(pod: Pod, own: object) -> bool:
    """Tasks may need a class of the app, such as one for coroutines. A patched Python needs its greenlets."""
    return pod.pool_type == 'prefork' and type_of(own) in (None, detect_environment())


def use_type_of_pool(pod: Pod, worker: WorkController) -> None:
    if not keeps_own_pool(pod, worker.pool_cls):
        worker.pool_cls = concurrency.get_implementation(pod.pool_type)
