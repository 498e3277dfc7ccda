"""Finds the app's Celery settings that a pool overrides, does not know, or would activate by acknowledging late.

The pool and `kubectl arpeggio init` report them, based on the table in `core/celery/settings/`. Only names leave this
module, since a value may hold a password.
"""

from __future__ import annotations

import re
from typing import Any, Iterator, Mapping

import celery
from celery import Celery, Task
from celery.app.defaults import _TO_NEW_KEY, _TO_OLD_KEY, DEFAULTS
from celery.app.utils import Settings

from ..coroutines.detection import may_return_coroutine
from ..pod import Pod
from ..pod_status import log
from ..shared_with_operator import KNOWN_SETTINGS, NEWEST_CELERY, REPLACED_SETTINGS
from .address_settings import URL_SETTINGS, is_same_address
from .pool_type import type_of

DICTIONARIES = ('broker_transport_options', 'result_backend_transport_options')
# Other keys belong to the app or to an extension, such as `redbeat_redis_url`.
CELERY_SETTING_PREFIX = re.compile('(task|worker|broker|result|beat)_')
OLD_PREFIXES = {'CELERY_': '', 'CELERYD_': 'worker_', 'CELERYBEAT_': 'beat_', 'BROKER_': 'broker_'}
# Attributes of a task, and the value with which each rejects a message if the task is acknowledged late.
REJECTING = {
    'acks_on_failure_or_timeout': False,
    'acks_on_failure': False,
    'acks_on_timeout': False,
    'reject_on_worker_lost': True,
}
MAX_NAMES = 30
MAX_CHARACTERS = 100


def replaced_in(conf: Settings, in_pool: Mapping[str, Any]) -> set[str]:
    """The settings of which the app has a value of its own, and the pool another."""
    return {name for name, ours in in_pool.items() if _is_own(conf, name) and _differs(conf, name, ours)}


def asks_for_early_acks(conf: Settings) -> bool:
    # Without a namespace Celery does not read this spelling, but its default does what the app asked for.
    is_spelt_for_django = any(each.get('CELERY_TASK_ACKS_LATE') is False for each in conf.maps[:-1])
    return (is_spelt_for_django or _is_own(conf, 'task_acks_late')) and not conf.task_acks_late


def notices_of(app: Celery, pod: Pod, replaced: set[str], app_acks_late: bool) -> dict[str, list[str]]:
    """Returns the names to report, keyed by the reasons of `core/celery/settings/setting-notices.ts`."""
    unknown, is_other_pool = set(_unknown_in(app.conf)), pod.pool_type != pod.pool_in_spec
    if pod.pool_in_spec == 'prefork' and type_of(app.conf.worker_pool) is None:
        unknown.add('worker_pool')
    if is_other_pool or 'worker_pool' in unknown:
        replaced = replaced - {'worker_pool'}
    is_newer = tuple(celery.VERSION[:2]) > tuple(map(int, NEWEST_CELERY.split('.')))
    found = {
        'SettingsDormant': set(_dormant_in(app, app_acks_late)) if pod.acks_late else set(),
        'PoolTypeDiffers': {pod.pool_type} if is_other_pool else set(),
        'TimeLimitsIgnored': set(_limited_in_threads(app)) if pod.pool_type == 'asyncio' else set(),
        'SilentAtZero': set(_hiding_commands(app, pod)),
        'CeleryUntested': {celery.__version__} if is_newer else set(),
        'SettingsUnknown': unknown,
        'SettingsReplaced': replaced,
    }
    return {
        reason: [name[:MAX_CHARACTERS] for name in sorted(names)[:MAX_NAMES]]
        for reason, names in found.items()
        if names
    }


def log_notices(notices: Mapping[str, list[str]]) -> None:
    for name in notices.get('SettingsReplaced', []):
        log(f"the pool overrides the app's {name} with {REPLACED_SETTINGS[name]}")
    for name in notices.get('SettingsUnknown', []):
        log(f"Arpeggio does not recognize the app's setting {name}, and leaves it unchanged")
    for name in notices.get('SettingsDormant', []):
        log(f'{name} reruns tasks only if the app itself sets task_acks_late, although the pool acknowledges late')
    for name in notices.get('PoolTypeDiffers', []):
        log(f"the app's worker_pool overrides spec.celery.pool, as in Celery: the worker runs {name}")
    for name in notices.get('TimeLimitsIgnored', []):
        log(f'the time limits of {name} have no effect: it is not async def, so the pool asyncio runs it in a thread')
    for name in notices.get('OptionRefused', []):
        log(f'the worker has the option {name}, which conflicts with its WorkerPool; remove the option')
    for release in notices.get('CeleryUntested', []):
        log(f'Celery {release} is newer than {NEWEST_CELERY}, the last release with which pools are tested')


def _hiding_commands(app: Celery, pod: Pod) -> list[str]:
    """The settings that keep the operator from reading the app's remote control commands."""
    readable = {'control_exchange': 'celery'}
    if pod.options.get('remoteControl') == 'Pool':  # Other pools need only revokes, which hold with any serializer.
        readable['task_serializer'] = 'json'
    return [name for name, value in readable.items() if app.conf[name] != value]


def _value_of(conf: Settings, name: str) -> Any:
    setting, _, key = name.partition('.')
    return (conf.get(setting) or {}).get(key) if key else conf.get(setting)


def _is_own(conf: Settings, name: str) -> bool:
    if name == 'task_acks_late':
        # An app that writes this default means that no task runs twice. The last map has Celery's defaults.
        return any(key in each for each in conf.maps[:-1] for key in (*conf._to_keys(name), _TO_OLD_KEY[name]))
    return bool(_value_of(conf, name) != DEFAULTS.get(name))


def _differs(conf: Settings, name: str, ours: Any) -> bool:
    own = _value_of(conf, name)
    if name in URL_SETTINGS:
        return bool(own) and not is_same_address(own, ours)
    if name == 'worker_pool':
        return bool(type_of(own) != ours)
    # Values from the environment are texts.
    return bool(own or ours) and own != ours and str(own) != str(ours)


def _unknown_in(conf: Settings) -> Iterator[str]:
    """Settings of a newer Celery, and keys that no Celery reads although they look like its own."""
    yield from (name for name in DEFAULTS if name not in KNOWN_SETTINGS and _is_own(conf, name))
    for key in [key for each in conf.maps[:-1] for key in each if isinstance(key, str)]:
        name = _present_name(key, conf.prefix)
        if CELERY_SETTING_PREFIX.match(name) and name not in KNOWN_SETTINGS and name not in DEFAULTS:
            yield key
    for setting in DICTIONARIES:
        yield from (
            name for name in (f'{setting}.{key}' for key in conf.get(setting) or {}) if name not in KNOWN_SETTINGS
        )


def _present_name(key: str, namespace: str | None) -> str:
    """Django's own settings keep their capitals, so none of them looks like Celery's."""
    if key in _TO_NEW_KEY:
        return str(_TO_NEW_KEY[key])
    for old, new in ({namespace: ''} if namespace else OLD_PREFIXES).items():
        if key.startswith(old):
            return new + key[len(old) :].lower()
    return key


def _limited_in_threads(app: Celery) -> Iterator[str]:
    for name, task in app.tasks.items():
        limits = (task.time_limit, task.soft_time_limit, app.conf.task_time_limit, app.conf.task_soft_time_limit)
        if any(limits) and not name.startswith('celery.') and not may_return_coroutine(task):
            yield name


def _dormant_in(app: Celery, app_acks_late: bool) -> Iterator[str]:
    for name, task in app.tasks.items():
        if name.startswith('celery.') or not task.acks_late or is_late_in_app(task, app_acks_late):
            continue
        rejecting = [each for each, value in REJECTING.items() if _rejects(task, each, value)]
        # Celery 5.7 fills the two new attributes from the old one, and then reads only these.
        if 'acks_on_failure_or_timeout' in rejecting and hasattr(Task, 'acks_on_failure'):
            implied = {'acks_on_failure', 'acks_on_timeout'}
            left_out = implied if implied <= set(rejecting) else {'acks_on_failure_or_timeout'}
            rejecting = [each for each in rejecting if each not in left_out]
        for each in rejecting:
            is_of_app = app.conf.get(f'task_{each}') == getattr(task, each)
            yield f'task_{each}' if is_of_app else f'{each} of {name}'


def _rejects(task: Task, attribute: str, value: bool) -> bool:
    own = getattr(task, attribute, None)
    return hasattr(Task, attribute) and own is not None and bool(own) is value


def is_late_in_app(task: Task, app_acks_late: bool) -> bool:
    """Whether the application itself asks for late acknowledgement of this task.

    The pool sets its value on Celery's base class, so Celery has not copied the app's setting into the task classes.
    """
    classes = task.__class__.__mro__
    is_own = any('acks_late' in vars(owner) for owner in (task, *classes[: classes.index(Task)]))
    return bool(task.acks_late if is_own else app_acks_late)
