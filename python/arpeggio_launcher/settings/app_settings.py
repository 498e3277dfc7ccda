"""Overrides the Celery settings that a pool depends on, such as addresses, acknowledgement and transport options.

The worker and beat apply them over the app's own settings, including those from Django.
`core/celery/settings/app-settings.ts` classifies each setting, and a test compares it with `in_pool`.
"""

from __future__ import annotations

import os
from typing import Any
from urllib.parse import unquote

from celery import Celery, Task
from celery.app.utils import Settings
from celery.utils.text import match_case

from arpeggio_celery.redis_deadlines import is_set

from ..connections.servers import Servers, split_urls
from ..pod import Pod
from ..pod_status import log
from . import address_settings
from .named_settings import asks_for_early_acks, replaced_in
from .other_apps import OtherApps, forget_backend

# The visibility timeout. kombu would redeliver the message of a long task; the operator requeues those of dead workers.
TEN_YEARS_SECONDS = 315_360_000
# RabbitMQ redelivers the messages of a silent connection after two to three intervals.
HEARTBEAT_SECONDS = 20
PREFIX_KEYS = {'broker_transport_options': 'keyPrefix', 'result_backend_transport_options': 'resultKeyPrefix'}
PRIORITY_KEYS = {'sep': 'prioritySeparator', 'priority_steps': 'prioritySteps'}


class AppSettings:
    def __init__(self, pod: Pod, servers: Servers, record_name: str) -> None:
        self._pod = pod
        self._servers = servers
        self.replaced = {**_for_delivery(pod), **_for_broker(servers)}
        # Dictionary settings. The application keeps its other entries in them.
        self.merged: dict[str, dict[str, Any]] = {
            'broker_transport_options': _broker_options(pod, servers, record_name)
        }
        results_options = dict(servers.results_sentinels, global_keyprefix=servers.results_prefix)
        # The settings with which Celery connects to the connection's result store.
        self.of_results = {**_for_results(servers), 'result_backend_transport_options': results_options}
        if not pod.keeps_result_store:
            self.replaced.update(_for_results(servers))
            self.merged['result_backend_transport_options'] = results_options
        for key, value in pod.options.get('merge', {}).items():
            self.merged[key] = {**value, **self.merged.get(key, {})}
        # Key prefixes that the application sets and that differ from the connection's.
        self.other_prefixes: set[str] = set()
        # The same for the options that name priority lists.
        self.other_priorities: set[str] = set()
        # The effective value of each overridden setting, including those set by an option or an environment variable.
        self.in_pool: dict[str, Any] = {
            **_by_other_means(pod, servers),
            **self.replaced,
            **address_settings.of_broker(servers),
            **({} if pod.keeps_result_store else address_settings.of_results(servers)),
            **{f'{key}.{name}': value for key, entries in self.merged.items() for name, value in entries.items()},
        }
        # The names of the overridden settings for which the application has another value.
        self.differing: set[str] = set()
        # The application's own `task_acks_late`. A worker calls `put` once.
        self.own_acks_late = False
        self.other_apps = OtherApps()
        # The kind of result store that the application names, if the pool keeps it without being told to.
        self.own_store: str | None = None

    def put_into_app(self, sender: Celery, **_: object) -> None:
        """Runs before the task modules are imported. One of them may still set the app's own `task_acks_late`."""
        if any(self.other_apps.own_url(sender.conf, name) for name in address_settings.URL_SETTINGS):
            return
        self._follow_own_store(sender.conf)
        self._put(sender.conf, {key: value for key, value in self.replaced.items() if key != 'task_acks_late'})

    def put(self, conf: Settings, **_: object) -> None:
        self.follow_own_acks(conf)
        self._follow_own_store(conf)
        # No heartbeat is sent while solo runs a task, or a task holds the GIL. An app may have a value for that reason.
        is_kept = not self._servers.is_rabbitmq or self._pod.pool_type == 'solo' or is_set(conf, 'broker_heartbeat')
        self._put(conf, self.replaced if is_kept else {**self.replaced, 'broker_heartbeat': HEARTBEAT_SECONDS})

    def follow_own_acks(self, conf: Settings) -> None:
        """Late acknowledgement is the default only if neither the pool nor the application has chosen."""
        self.own_acks_late = bool(conf.task_acks_late)
        if 'acks' not in self._pod.options and asks_for_early_acks(conf):
            Task.acks_late = self._pod.acks_late = False
            self.replaced['task_acks_late'] = self.in_pool['task_acks_late'] = False

    def _follow_own_store(self, conf: Settings) -> None:
        """Takes back the overrides for results if the application has a store of its own, where its clients look."""
        pod = self._pod
        if not pod.follows_app_store or self.own_store:
            return
        self.own_store = address_settings.own_store_of(
            pod.results_url_of_app or conf.first('result_backend', 'CELERY_RESULT_BACKEND')
        )
        if not self.own_store:
            return
        pod.keeps_result_store = True
        os.environ['CELERY_RESULT_BACKEND'] = pod.results_url_of_app  # Celery ignores it if it is empty.
        names = {*self.of_results, *address_settings.of_results(self._servers)}
        for overrides in (self.replaced, self.merged, self.in_pool):
            for name in [name for name in overrides if name.partition('.')[0] in names]:
                del overrides[name]
        if self.other_apps.pool_app:
            forget_backend(self.other_apps.pool_app)

    def _put(self, conf: Settings, replaced: dict[str, Any]) -> None:
        os.environ.update(self._servers.variables())  # dotenv may have replaced them.
        self._record_other_prefixes(conf)
        self._record_other_priorities(conf)
        self.record_own_values(conf)
        namespace = getattr(conf, 'prefix', None)  # In Django: 'CELERY_'
        merged = {key: {**(conf.get(key) or {}), **value} for key, value in self.merged.items()}
        transport = {'broker_transport': None} if 'broker_transport' in self.differing else {}
        for key, value in {**merged, **replaced, **transport}.items():
            conf[key] = value
            if namespace:
                conf[match_case(namespace + key, namespace)] = value  # Celery up to 5.6 needs both.

    def record_own_values(self, conf: Settings) -> None:
        self.differing |= replaced_in(conf, self.in_pool)
        if 'acks' not in self._pod.options:
            self.differing.discard('task_acks_late')
        if conf.broker_transport and not address_settings.fits_broker(conf.broker_transport, self._servers):
            self.differing.add('broker_transport')

    def overruled_in(self, conf: Settings) -> list[str]:
        """The settings that the application has changed again."""
        replaced = [key for key, value in self.replaced.items() if key not in self.merged and conf.get(key) != value]
        return replaced + [
            key
            for key, entries in self.merged.items()
            if any((conf.get(key) or {}).get(name) != value for name, value in entries.items())
        ]

    def uncounted_steps(self, conf: Settings) -> list[str]:
        """kombu gives a priority below the first step the last one. The operator counts only the lists up to 9."""
        steps = list((conf.broker_transport_options or {}).get('priority_steps') or [0])
        return [str(steps[-1])] if steps[0] > 0 and steps[-1] > 9 and not self._servers.is_rabbitmq else []

    def _record_other_priorities(self, conf: Settings) -> None:
        theirs, ours = conf.get('broker_transport_options') or {}, self.merged['broker_transport_options']
        for name, secret_key in PRIORITY_KEYS.items():
            if name in theirs and name in ours and _in_effect(theirs[name]) != ours[name]:
                self.other_priorities.add(f'{name} {theirs[name]!r} ({secret_key})')

    def _record_other_prefixes(self, conf: Settings) -> None:
        """Warns of a different key prefix: clients that use the app's own would wait forever."""
        for key, secret_key in PREFIX_KEYS.items():
            theirs = (conf.get(key) or {}).get('global_keyprefix') or ''
            ours = self.merged.get(key, {}).get('global_keyprefix')
            if ours is not None and theirs not in ('', ours):
                log(
                    f"{key} sets global_keyprefix to {theirs!r}, but the worker uses the connection's prefix {ours!r}: "
                    f"if clients use the app's prefix, set it as {secret_key} in the connection Secret"
                )
                self.other_prefixes.add(f'{theirs} ({secret_key})')


def _in_effect(option: Any) -> object:
    """A separator as it is, or the priority steps that kombu can choose."""
    return option if isinstance(option, str) else [step for step in option if step <= 9]


def _broker_options(pod: Pod, servers: Servers, record_name: str) -> dict[str, Any]:
    if servers.is_rabbitmq:
        # Otherwise the next task of a chain is lost with a connection that breaks, without an error.
        return {'confirm_publish': True}
    options: dict[str, Any] = {'visibility_timeout': TEN_YEARS_SECONDS, 'global_keyprefix': servers.broker_prefix}
    options['ack_emulation'] = True  # Otherwise kombu never removes a message from the in-flight record.
    options.update({f'{key}_key': f'{key}:{record_name}' for key in ('unacked', 'unacked_index', 'unacked_mutex')})
    if pod.secret('prioritySeparator'):
        options['sep'] = pod.secret('prioritySeparator')
    if pod.secret('prioritySteps'):
        options['priority_steps'] = [int(step) for step in pod.secret('prioritySteps').strip(' []\n').split(',')]
    if servers.broker_sentinels:
        options.update(servers.broker_sentinels)
        # With Sentinels, Celery up to 5.3 would subscribe to the wrong channel for remote control.
        options['fanout_prefix'] = '/{}.'.format(servers.broker_url.rsplit('/')[-1])
    return options


def _by_other_means(pod: Pod, servers: Servers) -> dict[str, Any]:
    """Settings that stay unchanged in the app, but that the pool overrides in other ways."""
    settings = {
        'worker_pool': pod.pool_type,
        'worker_concurrency': pod.slots,
        'worker_prefetch_multiplier': pod.prefetch,
        'worker_autoscaler': None,
        'worker_soft_shutdown_timeout': None,
        'worker_enable_soft_shutdown_on_idle': None,
        'beat_schedule_filename': None,
    }
    if pod.command_options and pod.command_options.get('autoscale'):
        del settings['worker_autoscaler']
    if servers.is_rabbitmq:
        settings.update(control_queue_exclusive=True, control_queue_durable=False)
    return settings


def _for_delivery(pod: Pod) -> dict[str, Any]:
    return {
        'task_acks_late': pod.acks_late,
        'broker_connection_retry_on_startup': True,
        'broker_connection_max_retries': None,
        # Defaults for a call with its own `retry_policy`. Others wait longer (`sending/retrying_publisher.py`).
        'task_publish_retry_policy': {'max_retries': 30, 'interval_start': 0, 'interval_step': 0.2, 'interval_max': 2},
        **pod.options.get('set', {}),
        # Tasks go on without the connection. Celery would cancel them, and nobody would run them again.
        'worker_cancel_long_running_tasks_on_connection_loss': False,
        # Each of these would lower the prefetch count, which has no reserve, and leave slots empty.
        'worker_enable_prefetch_count_reduction': False,
        'worker_eta_task_limit': None,
    }


def _for_broker(servers: Servers) -> dict[str, Any]:
    settings = address_settings.settings_to_clear(address_settings.of_broker(servers))
    if servers.rabbitmq_trust:
        settings['broker_use_ssl'] = servers.rabbitmq_trust
    if servers.broker_sentinels and servers.sentinel_tls:
        settings['broker_use_ssl'] = servers.trust
    return settings


def _for_results(servers: Servers) -> dict[str, Any]:
    settings = address_settings.settings_to_clear(address_settings.of_results(servers))
    # A task that ends while Redis restarts keeps its result, and sends the next one of its chain.
    settings['result_backend_always_retry'] = True
    if servers.results_sentinels:
        if servers.sentinel_tls:
            settings['redis_backend_use_ssl'] = servers.trust
        username = split_urls(servers.results_url)[0].username
        if username:
            settings['redis_username'] = unquote(username)  # Celery 5.2 does not take it from the URL.
    return settings
