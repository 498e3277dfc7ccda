"""Finds settings of the application with which tasks would be lost, run twice, or have results that nobody sees.

The worker reports them with its lease, each as a reason with the tasks or values in question, and
`core/celery/settings/setting-concerns.ts` has the messages. Only the worker can detect most of them: it knows what the
application set before the pool's overrides, and what it set afterwards.
"""

from __future__ import annotations

from typing import Collection

from celery import Celery, Task
from celery.backends.redis import RedisBackend
from celery.worker.worker import WorkController

from ..pod import Pod
from ..user_app.app_routes import AppRoutes
from ..user_app.batched_tasks import batch_size_of
from .app_settings import AppSettings
from .wire_format import accepted_by

BROKERS_OF_CONNECTIONS = ('redis', 'rediss', 'sentinel', 'amqp', 'amqps', 'pyamqp', 'librabbitmq')
FILTERED_BY_OPERATOR = ('QueueMissing', 'RoutesDiffer')


def concerns_of(worker: WorkController, settings: AppSettings, pod: Pod, routes: AppRoutes) -> dict[str, list[str]]:
    app = worker.app
    conf, backend = app.conf, type(app.backend)
    is_of_app = hasattr(app.backend, 'is_of_app')
    is_readable = is_of_app or issubclass(backend, RedisBackend)
    found: dict[str, Collection[str]] = {
        'ResultsElsewhere': [] if is_readable else [f'{backend.__module__}.{backend.__name__}'],
        'SettingOverruled': settings.overruled_in(conf),
        'ClientsLookElsewhere': [settings.own_store] if settings.own_store and not is_of_app else [],
        'ClientsSendElsewhere': _own_broker(app),
        'OptionRefused': _refused_options(worker, pod),
        'PrefixDiffers': settings.other_prefixes,
        'PrioritiesDiffer': settings.other_priorities,
        'PriorityUncounted': settings.uncounted_steps(conf),
        # The operator leaves out those that have a TaskQueue.
        'QueueMissing': routes.queue_names() - routes.dead_letter_queues(),
        # The operator leaves out those that the TaskQueues route in the same way.
        'RoutesDiffer': routes.routed_away_from(pod.queues),
    }
    return {**concerns_of_app(app, pod), **_first_names(found)}


def concerns_of_app(app: Celery, pod: Pod) -> dict[str, list[str]]:
    """The concerns that can be found without a worker, so that `kubectl arpeggio init` reports them too."""
    conf = app.conf
    tasks = {name: task for name, task in app.tasks.items() if not name.startswith('celery.')}
    accepts = accepted_by(app)
    is_readable = pod.keeps_result_store or conf.result_serializer == 'json'
    found: dict[str, Collection[str]] = {
        'JsonRefused': [] if 'json' in accepts else accepts or ['nothing'],
        'ResultsNotJson': [] if is_readable else [str(conf.result_serializer)],
        'AcknowledgedEarly': [name for name, task in tasks.items() if pod.acks_late and not task.acks_late],
        'OwnStrategy': [name for name, task in tasks.items() if _needs_more_prefetch(task, pod)],
    }
    return _first_names(found)


def _needs_more_prefetch(task: Task, pod: Pod) -> bool:
    size = batch_size_of(task)
    return pod.slots * pod.prefetch < size if size else pod.prefetch == 1 and task.Strategy != Task.Strategy


def _first_names(found: dict[str, Collection[str]]) -> dict[str, list[str]]:
    return {
        reason: sorted(what)[: 200 if reason in FILTERED_BY_OPERATOR else 5] for reason, what in found.items() if what
    }


def _refused_options(worker: WorkController, pod: Pod) -> list[str]:
    """The API server sees neither joined options, as in `-EB`, nor variables such as `CELERY_WORKER_BEAT`."""
    given = {name: worker.options.get(name) for name in ('beat', 'purge')}
    given['autoscale'] = pod.command_options is None and worker.options.get('autoscale')
    given['exclude-queues'] = set(pod.queues) - set(worker.app.amqp.queues.consume_from)
    given['concurrency'] = worker.concurrency != pod.slots
    return [f'--{name}' for name, value in given.items() if value]


def _own_broker(app: Celery) -> list[str]:
    """The kind of broker that the application itself names, if no connection can name it. The URL holds a password."""
    urls = app.conf.first('broker_write_url', 'broker_url', 'BROKER_URL') or ''
    scheme, is_url, _ = str(urls if isinstance(urls, str) else urls[0]).partition('://')
    return [scheme + is_url] if is_url and scheme.lower() not in BROKERS_OF_CONNECTIONS else []
