"""Declares the internal names of Celery, kombu, billiard, py-amqp and redis-py that the launcher uses without a patch.

`celery_replacements.py` has the patched ones. A worker checks both at its start, so a renamed attribute stops it with a
message before it can break a task. `tests/test_private_names.py` refuses a private name that is declared in neither.

A key is `module` or `module:Class`. An attribute of instances is declared with the class or the module that sets it.
"""

from __future__ import annotations

import re
import sys
from typing import Dict

from .pod_status import log
from .replacing import value_of

Names = Dict[str, str]

EVERY_PROGRAM: Names = {
    'celery._state': '_get_active_apps _task_stack get_current_task get_current_worker_task',
    'celery.app.amqp:AMQP': '_producer_pool',
    'celery.app.base:Celery': '_fixups _local _pool _preconf',
    'celery.app.defaults': '_TO_NEW_KEY _TO_OLD_KEY',
    'celery.app.task:Task': '_get_exec_options',
    'celery.app.utils:Settings': '_to_keys',
    'celery.backends.redis:ResultConsumer': '_pubsub',
    'kombu:Connection': '_connection',
    'redis.connection:Connection': '_connect _sock',
    'redis.connection:ConnectionPool': '_available_connections _lock',
}
WORKER: Names = {
    'celery.app.autoretry': '_orig_run',
    'celery.app.trace': 'task_has_custom trace_ok_t',
    'celery.backends.redis:RedisBackend': '_chord_zset',
    'celery.canvas': '_basemap _chain _chord',
    'celery.result:AsyncResult': '_cache _get_task_meta _maybe_reraise_parent_error _maybe_set_cache _parents',
    'celery.utils.dispatch:Signal': '_live_receivers',
    'celery.worker.request:Request': '_announce_cancelled _announce_revoked _apply_result _context _payload',
    'celery.worker.state': (
        'active_requests reserved_requests revoked should_stop should_terminate task_ready task_reserved total_count'
    ),
    'kombu:Connection': '_reraise_as_library_errors',
    'kombu:Exchange': '_can_declare',
    'kombu:Message': '_decoded_cache',
}
PREFORK: Names = {
    'billiard.pool:ApplyResult': '_accepted _cache _job _time_accepted _timeout _worker_pid',
    'billiard.process:BaseProcess': '_config _controlled_termination _is_alive',
    'billiard.queues:_SimpleQueue': '_reader',
    'celery.concurrency.asynpool': '_write_to',
    'celery.concurrency.asynpool:AsynPool': (
        '_busy_workers _cache _pool _proc_alive_timeout _processes _tref_for_id _waiting_to_start'
    ),
}
ON_REDIS: Names = {
    'kombu.transport.redis:Channel': (
        '_fanout_queues _fanout_to_queue _get_message_priority _get_publish_topic _in_listen _in_poll _q_for_pri '
        '_queue_cycle'
    ),
    'kombu.transport.redis:MultiChannelPoller': '_channels',
    'kombu.transport.redis:QoS': '_delivered _dirty',
    'kombu.transport.redis:Transport': '_deliver',
    'kombu.transport.virtual:Message': '_raw',
}
ON_RABBITMQ: Names = {
    'amqp.transport:TCPTransport': '_quick_recv',
    'kombu:Consumer': '_active_tags _queues',
    'kombu:Message': '_reraise_error _state',
    'kombu.transport.pyamqp:Channel': '_basic_publish _callbacks _confirm_selected _on_get_ok _remove_tag',
    'kombu.transport.pyamqp:Connection': '_transport',
}
BEAT: Names = {
    'celery.beat:Scheduler': '_heap',
    'celery.beat:Service': '_is_shutdown _is_stopped',
    'celery.schedules:crontab': '_orig_day_of_month _orig_day_of_week _orig_hour _orig_minute _orig_month_of_year',
    'kombu.transport.redis:Channel': '_get_message_priority _put _put_fanout _q_for_pri',
}

# These only make a worker faster. If a name is missing, the worker runs without that speedup, and reports it.
SCRIPT_CALLS: Names = {'redis.connection:ConnectionPool': '_in_use_connections', 'redis.retry:Retry': '_retries'}
ONE_TRIP_RESULTS: Names = {'celery.backends.redis:RedisBackend': '_get_task_meta_for _set_with_state _store_result'}
JOB_WRITES: Names = {
    'celery.concurrency.asynpool:AsynPool': '_all_inqueues',
    'kombu.asynchronous.hub:Hub': 'consolidate_callback',
}
OVERLAPPING_BATCHES: Names = {'kombu.asynchronous.semaphore:LaxBoundedSemaphore': '_waiting'}

# Some supported releases lack these, or the code that uses them allows for that. So they stop no worker, but
# `patched-attributes.test.ts` fails when a tested release or a prerelease loses one.
OPTIONAL: Names = {
    'celery.app.base:Celery': '_backend_cache',
    'celery.apps.worker': '_reload_current_worker',
    'celery.backends.redis:ResultConsumer': '_locked',
    'celery.concurrency.asynpool': '_sentinel_poll',
    'celery.utils.dispatch.signal': '_dispatch_uid',
    'celery.worker.consumer:Consumer': '_maximum_prefetch_restored',
    'celery.worker.request:Request': '_already_cancelled',
    'celery.worker.strategy': '_eta_timer_entry',
    'kombu.transport.redis:Channel': '_async_pool _brpop_sent_at _expires',
    'redis.connection:Connection': '_should_reconnect',
    'redis.connection:ConnectionPool': '_created_connections',
}

# The names for lack of which this process runs without a speedup.
missing_for_speed: list[str] = []


def allows_speedup(names: Names) -> bool:
    missing = missing_names(names)
    if missing:
        missing_for_speed.extend(missing)
        log(f'this image has no {", ".join(missing)}, so the worker runs without one of its speedups; upgrade Arpeggio')
    return not missing


def missing_names(*tables: Names) -> list[str]:
    pairs = [(owner, name) for table in tables for owner, names in table.items() for name in names.split()]
    return [f'{owner.replace(":", ".")}.{name}' for owner, name in pairs if not _exists(owner, name)]


def _exists(owner: str, name: str) -> bool:
    try:
        value = value_of(owner)
    except (ImportError, AttributeError):
        return False
    modules = [owner.partition(':')[0], *(each.__module__ for each in getattr(value, '__mro__', (object,))[:-1])]
    return hasattr(value, name) or any(_may_set(module, name) for module in modules)


def _may_set(module: str, name: str) -> bool:
    """No instance exists at the start, so this reads the source. An image without sources is trusted."""
    path = getattr(sys.modules.get(module), '__file__', None)
    if not path:
        return False
    try:
        with open(path, 'rb') as file:
            return not path.endswith('.py') or re.search(rb'\.%s\b' % name.encode(), file.read()) is not None
    except OSError:
        return True
