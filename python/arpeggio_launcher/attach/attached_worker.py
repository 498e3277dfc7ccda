"""Makes a worker that the app's own program creates the worker of a pool.

`run_worker.py` patches Celery before the app is imported. Here the app comes first, so what it has already cached or
connected is brought into the same state.
"""

from __future__ import annotations

import contextlib
import json
import os
import signal
import sys
from importlib import import_module
from typing import Any, Callable, Iterator

from celery import Celery, signals
from celery.utils.nodenames import default_nodename, worker_direct
from celery.worker.worker import WorkController

from ..coroutines.receivers import SIGNALS, await_receivers
from ..liveness.hang_guard import HangGuard
from ..pod import Pod
from ..pod_status import is_stopping
from ..settings.pool_type import type_of
from ..startup.image_check import import_celery, refuse_release
from .container import Container

NO_BARE_WORKER = 'the container starts its worker with app.WorkController(): use app.Worker(), or set spec.celery.app'


def attach(
    init: Callable[..., None],
    worker: WorkController,
    app: Celery,
    app_name: str,
    options: dict[str, Any],
    container: Container,
) -> None:
    """Calls `init`, Celery's own constructor, with the pool's options. The pool's part ends when `start` returns."""
    program = import_module('celery.apps.worker')
    if not isinstance(worker, program.Worker):
        container.refuse(NO_BARE_WORKER)
    # After SIGHUP, Celery would start itself again without the launcher. Kubernetes restarts the container instead.
    vars(program)['_reload_current_worker'] = lambda: None
    pod = _pod_for(app, options)
    pod.app_name = app_name
    with contextlib.ExitStack() as stack:
        stack.enter_context(_launcher_for(pod, app))
        signals.worker_ready.connect(_stop_if_signal_was_missed)
        ours = {
            'queues': pod.queues,
            'concurrency': pod.slots,
            'autoscale': _autoscale_of(pod, options),
            'prefetch_multiplier': pod.prefetch,
            'without_gossip': True,
        }
        init(**{**options, **dict.fromkeys(('exclude_queues', 'beat', 'purge')), **ours})
        if app.conf.worker_direct:  # Clients know this name from events and replies.
            app.amqp.queues.select_add(worker_direct(pod.node_name))
        worker.start = _closing(stack.pop_all())(worker.start)


@contextlib.contextmanager
def _closing(stack: contextlib.ExitStack) -> Iterator[None]:
    """As a decorator, it closes the stack when the function ends."""
    with stack:
        yield


def _pod_for(app: Celery, options: dict[str, Any]) -> Pod:
    """Writes what the command has chosen into the pod's variables, where spawned processes find it too."""
    in_spec = Pod(os.environ)
    # This also loads lazy settings, such as Django's, while the variables are still the app's own.
    pool_of_app = app.conf.worker_pool
    pool_type = type_of(options.get('pool') or options.get('pool_cls') or pool_of_app) or in_spec.pool_type
    os.environ['ARPEGGIO_CELERY'] = json.dumps({**in_spec.options, 'pool': pool_type})
    os.environ['ARPEGGIO_APP_RESULT_BACKEND'] = os.environ.get('CELERY_RESULT_BACKEND', '')
    os.environ['ARPEGGIO_COMMAND_NAME'] = default_nodename(options.get('hostname'))
    if not in_spec.options.get('devices'):
        slots = 1 if pool_type == 'solo' else _concurrency_of(app, options) or in_spec.slots
        os.environ['ARPEGGIO_CONCURRENCY'] = str(slots)
    pod = Pod(os.environ)
    pod.command_options = options
    return pod


def _concurrency_of(app: Celery, options: dict[str, Any]) -> int:
    """0 where Celery would count the node's CPUs."""
    given = str(_range_of(options)[0] or options.get('concurrency') or app.conf.worker_concurrency)
    return int(given) if given.isdigit() else 0


def _autoscale_of(pod: Pod, options: dict[str, Any]) -> tuple[int, int] | None:
    """One process stays, so that a ready pod has loaded the app. Processes that have their own GPUs all stay."""
    most, least = _range_of(options)
    if not most or pod.pool_type != 'prefork' or pod.options.get('devices'):
        return None
    return pod.slots, min(pod.slots, max(1, least))


def _range_of(options: dict[str, Any]) -> tuple[int, int]:
    """The maximum and the minimum of `--autoscale`, or zeros."""
    given = options.get('autoscale') or (0, 0)
    most, least = given.partition(',')[::2] if isinstance(given, str) else given
    return int(most or 0), int(least or 0)


@contextlib.contextmanager
def _launcher_for(pod: Pod, app: Celery) -> Iterator[None]:
    guard = HangGuard.in_new_interpreter(pod.options.get('hangingSeconds') or 60)
    gpu_monitor = None
    if pod.gpus:
        from ..gpus.monitor import start_monitor

        gpu_monitor = start_monitor(pod.gpus, in_new_interpreter=True)
    import_celery('prefork')  # The program has let gevent or eventlet patch Python by now, if it wants that.
    try:
        from ..run_worker import worker_in_pod
    except ImportError as error:
        refuse_release(f'lacks a module or attribute that Arpeggio needs ({error})')
    of_app = {each: {key for key, _ in each.receivers} for each in SIGNALS}
    with worker_in_pod(pod, guard, gpu_monitor, pod.app_name or _path_of(app)) as parts:
        for each, keys in of_app.items():  # The launcher's receivers run before the app's.
            each.receivers.sort(key=lambda receiver, keys=keys: receiver[0] in keys)
            each.sender_receivers_cache.clear()
        await_receivers(lambda: pod.pool_type)
        parts.settings.other_apps.adopt_used(app)
        yield


def _path_of(app: Celery) -> str:
    """The name under which a spawned process can import the app."""
    modules = [(name, getattr(module, '__dict__', {})) for name, module in list(sys.modules.items())]
    paths = [f'{name}:{key}' for name, values in modules for key, value in list(values.items()) if value is app]
    return next((path for path in reversed(paths) if not path.startswith('celery.')), '')


def _stop_if_signal_was_missed(**_: object) -> None:
    """Until Celery listens for SIGTERM, process 1 ignores it, and so may a handler of the app."""
    if is_stopping():
        os.kill(os.getpid(), signal.SIGTERM)
