"""Prints a JSON description of a Celery app (queues, tasks, locks and settings) for `kubectl arpeggio init`.

It imports the app as a worker does, but starts no worker.
"""

from __future__ import annotations

import inspect
import json
import os
import pwd
import re
import site
import sys
import traceback
from importlib.util import find_spec
from typing import Any, NoReturn

from celery import Celery, Task
from celery.app.utils import find_app
from celery.utils.time import rate
from kombu import Queue
from kombu.transport.base import to_rabbitmq_queue_arguments

from ..connections.servers import Servers
from ..coroutines.detection import may_return_coroutine, returns_coroutine
from ..pod import Pod
from ..pod_status import refuse
from ..settings.address_settings import BROKER_PARTS, RESULTS_PARTS, URL_SETTINGS, own_store_of, scheme_of
from ..settings.app_settings import PREFIX_KEYS, AppSettings
from ..settings.named_settings import notices_of
from ..settings.pool_type import type_of
from ..settings.unsafe_settings import concerns_of_app
from ..settings.wire_format import wire_format_of
from ..shared_with_operator import DESCRIPTION_MARK
from ..user_app.app_import import explain, is_celery_app, require_celery_app
from ..user_app.app_locks import lock_of
from ..user_app.app_routes import AppRoutes
from ..user_app.batched_tasks import batch_size_of, is_batch_task
from ..user_app.broadcast_queues import broadcast_queues_of
from ..user_app.signatures import signature_of

GPU_MODULES = ('torch', 'tensorflow', 'jax', 'cupy')
SAMPLES_BY_TYPE: dict[str, object] = {'str': 'text', 'bool': True, 'list': [], 'tuple': [], 'sequence': [], 'dict': {}}


def print_description(name: str) -> NoReturn:
    # The application may redirect its output.
    out = os.fdopen(os.dup(1), 'w')
    Task.acks_late = True  # as in a pool, so that a task's own value can be told from the app's
    description = {**describe(_load(name)), 'needsHome': _needs_home()}
    sys.stdout.flush()
    print('\n' + DESCRIPTION_MARK + json.dumps(description, default=str), file=out, flush=True)
    os._exit(0)  # Threads of the application would keep the pod alive.


def describe(app: Celery) -> dict[str, Any]:
    """The fields of `AppDescription` in `cli/kubectl/init/app-description.ts`. None of them holds a password."""
    # Routing adds the queues that only routes name.
    consumed = [queue.alias or queue.name for queue in app.amqp.queues.consume_from.values()]
    routes, conf = AppRoutes(app), app.conf
    # `first` bypasses the environment variable with which the connection overrides the app's own URL.
    broker = scheme_of(conf.first('broker_url', 'BROKER_URL'))
    wire_format = wire_format_of(app, 'amqp' in broker)
    found = routes.queue_names() | {routes.default_queue}
    names = routes.in_listed_order(found) if wire_format.get('queueOrder') == 'priority' else sorted(found)
    pool = getattr(conf.worker_pool, '__module__', conf.worker_pool)
    has_django_beat = 'django_celery_beat' in sys.modules
    scheduler = getattr(conf.beat_scheduler, '__module__', conf.beat_scheduler)
    scheduler = None if str(scheduler).startswith('celery.beat') else scheduler
    locks = {name: lock_of(app.tasks[name]) for name in routes.tasks}
    calls = (sample_call_of(app.tasks[name]) for name in routes.tasks if not batch_size_of(app.tasks[name]))
    own = dict(sorted(app.tasks.items()))
    coroutines = [name for name in own if returns_coroutine(own[name])]
    return {
        'defaultQueue': routes.default_queue,
        'queues': [_queue_fields(name, routes.queue_named(name)) for name in names],
        'hasBroadcasts': bool(broadcast_queues_of(app)),
        'broadcastQueues': [queue.alias or queue.name for queue in broadcast_queues_of(app)],
        'consumedQueues': consumed,
        'tasks': routes.tasks,
        'sampleCall': next(filter(None, calls), None),
        'locks': {name: lock for name, lock in locks.items() if lock},
        'broker': broker,
        'resultStore': scheme_of(conf.result_backend),
        'keyPrefix': (conf.broker_transport_options or {}).get('global_keyprefix'),
        'resultKeyPrefix': (conf.result_backend_transport_options or {}).get('global_keyprefix'),
        'wireFormat': wire_format,
        'pool': str(pool).rsplit('.', 1)[-1],
        'concurrency': conf.worker_concurrency,
        'hasSchedule': bool(conf.beat_schedule or has_django_beat or scheduler),
        'beatScheduler': scheduler,
        'hasDjangoBeat': has_django_beat,
        'virtualenvPython': sys.executable if sys.prefix != sys.base_prefix else None,
        'settings': _notices_of(app, 'amqp' in broker),
        'coroutineTasks': coroutines,
        'wrappedCoroutineTasks': [name for name in own if may_return_coroutine(own[name]) and name not in coroutines],
        'batchSizes': {name: batch_size_of(task) for name, task in own.items() if batch_size_of(task)},
        'rateLimits': {name: str(own[name].rate_limit) for name in routes.tasks if _has_rate_limit(own[name])},
        'hasGreenlet': find_spec('greenlet') is not None,
        'hasTorch': 'torch' in sys.modules or find_spec('torch') is not None,
        'gpuModules': [name for name in GPU_MODULES if name in sys.modules],
    }


def _notices_of(app: Celery, is_rabbitmq: bool) -> dict[str, list[str]]:
    """The warnings that the generated pool will report, except about addresses, which `init` reports itself."""
    conf = app.conf
    has_own_store = bool(own_store_of(conf.result_backend))
    options = {'pool': type_of(conf.worker_pool), 'keepsResultBackend': has_own_store, 'remoteControl': 'Pool'}
    pod = Pod({'ARPEGGIO_CELERY': json.dumps(options), 'ARPEGGIO_CONNECTION_DIR': os.devnull})
    broker = 'amqp://' if is_rabbitmq else 'redis://'
    urls = {'CELERY_BROKER_URL': broker + 'localhost', 'CELERY_RESULT_BACKEND': 'redis://localhost'}
    settings = AppSettings(pod, Servers(pod, urls), '')
    settings.follow_own_acks(conf)
    settings.record_own_values(conf)
    reported = {*URL_SETTINGS, *BROKER_PARTS, *RESULTS_PARTS, *(f'{key}.global_keyprefix' for key in PREFIX_KEYS)}
    notices = notices_of(app, pod, settings.differing - reported - {'worker_concurrency'}, settings.own_acks_late)
    return {**concerns_of_app(app, pod), **notices}


def _load(name: str) -> Celery:
    try:
        app = find_app(name)
        if is_celery_app(app):
            app.loader.import_default_modules()
            app.finalize()
    except (Exception, SystemExit) as error:
        traceback.print_exc()
        refuse('AppNotImportable', explain(name, error, has_pool=False))
    require_celery_app(name, app)
    return app


def _queue_fields(name: str, queue: Queue | None) -> dict[str, Any]:
    if queue is None:
        return {'name': name, 'arguments': {}, 'exchanges': [], 'isTransient': False}
    keys = ('expires', 'message_ttl', 'max_length', 'max_length_bytes', 'max_priority')
    options = {key: getattr(queue, key) for key in keys}
    lasting = {'durable': True, 'auto_delete': False, 'exclusive': False}
    transient = [f'{key}={not value}' for key, value in lasting.items() if bool(getattr(queue, key)) != value]
    return {
        'name': name,
        'arguments': to_rabbitmq_queue_arguments(queue.queue_arguments or {}, **options),
        'exchanges': [each.exchange.name for each in queue.bindings or [queue] if each.exchange is not None],
        'isTransient': bool(transient),
        **({'transientOptions': transient} if transient else {}),
    }


def sample_call_of(task: Task) -> dict[str, Any] | None:
    """A call for `init` to suggest, with a value for each required parameter. None if Python reads no signature."""
    try:
        parameters = signature_of(task.run).parameters.values()
    except (TypeError, ValueError):
        return None
    required = [each for each in parameters if each.default is each.empty]
    positional = [each for each in required if each.kind in (each.POSITIONAL_ONLY, each.POSITIONAL_OR_KEYWORD)]
    named = [each for each in required if each.kind is each.KEYWORD_ONLY]
    return {
        'task': task.name,
        'parameters': [each.name for each in (*positional, *named)],
        'args': [_sample_for(each, at == 0 and is_batch_task(task)) for at, each in enumerate(positional)],
        'kwargs': {each.name: _sample_for(each) for each in named},
    }


def _sample_for(parameter: inspect.Parameter, is_batch: bool = False) -> object:
    annotation = parameter.annotation
    name = annotation.__name__ if isinstance(annotation, type) else str(annotation)
    name = name.partition('[')[2] if is_batch else name  # The caller sends one item of the list.
    return SAMPLES_BY_TYPE.get(re.split(r'[\[\] ]', name)[0].rpartition('.')[2].lower(), 1)


def _has_rate_limit(task: Task) -> bool:
    return not task.app.conf.worker_disable_rate_limits and bool(rate(task.rate_limit))


def _needs_home() -> bool:
    """Whether the user's own home has packages of `pip --user`, which only some task may import."""
    try:
        home = pwd.getpwuid(os.getuid()).pw_dir
    except KeyError:
        return False
    return bool(site.ENABLE_USER_SITE) and os.path.isdir('{}/.local/lib/python{}.{}'.format(home, *sys.version_info))
