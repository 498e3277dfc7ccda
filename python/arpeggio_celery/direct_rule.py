"""Reads from Redis the rule that lets a client send a canvas straight to its tasks' queues, bypassing the operator.

The operator publishes the rule (`core/runs/worker-driven/direct-rule.ts`), and `DirectSender` caches it. Without a
rule, every canvas goes to the operator. The same hash says whether the TaskQueue has `spec.leaving`.
"""

from __future__ import annotations

import json
import re
from typing import Any, Mapping, NamedTuple
from urllib.parse import quote

from celery import Celery
from kombu import Connection

from . import shared_with_operator as shared
from .redis_deadlines import add_deadlines, add_deadlines_to_results
from .redis_lists import RedisLists

CANVASES_FIELD = 4


class DirectRule(NamedTuple):
    task_queue: str
    prefix: str
    index_prefix: str
    uid_tag: str
    # The queues whose workers continue canvases, by their names in the broker.
    queues: Mapping[str, Mapping[str, Any]]
    # A client of the Redis where the app reads results. The script rejects a run record meant for another Redis.
    results: Any
    # The broker's lists, if the broker is that same Redis with the same account.
    lists: RedisLists | None
    only_over_quota: bool

    def applies(self) -> bool:
        """Whether `add.lua` would accept a run now. Raises whatever Redis raises."""
        keys = (f'{self.index_prefix}{name}:{self.task_queue}' for name in ('owed', 'over-quota'))
        return not self.only_over_quota or bool(self.results.exists(*keys))


def read_rule(app: Celery, connection: Connection, queue: str) -> DirectRule | None:
    """None if the queue has no rule. Raises whatever Redis raises."""
    kind = connection.transport.driver_type
    results = _results_of(app)
    store, prefix = _store_of_rules(app, connection)
    if store is None:
        return None
    text = store.hget(prefix + shared.DIRECT_RULE_KEY + queue, 'rule')
    # A rule counts only while its queue accepts canvases.
    if not text or not takes_canvases(store.hget(prefix + shared.QUEUE_RULES_KEY, queue)):
        return None
    rule = json.loads(text)
    if rule['version'] != 1:
        return None
    fields = (rule[name] for name in ('taskQueue', 'prefix', 'indexPrefix', 'uidTag', 'queues'))
    is_one_redis = kind == 'redis' and _account_of(results or store) == _account_of(store)
    lists = RedisLists(connection.transport_options) if is_one_redis else None
    return DirectRule._make([*fields, results or store, lists, rule.get('onlyOverQuota', False)])


def is_leaving(app: Celery, connection: Connection, queue: str) -> bool:
    """Whether `kubectl arpeggio leave` has closed the queue. False if that cannot be read."""
    try:
        store, prefix = _store_of_rules(app, connection)
        return store is not None and bool(store.hget(prefix + shared.DIRECT_RULE_KEY + queue, 'leaving'))
    except Exception:
        return False


def has_canvas_rules(app: Celery, connection: Connection, queue: str) -> bool:
    """Whether the rules in Redis say that the queue accepts canvases. False if they cannot be read."""
    try:
        store, prefix = _store_of_rules(app, connection)
        return store is not None and takes_canvases(store.hget(prefix + shared.QUEUE_RULES_KEY, queue))
    except Exception:
        return False


def takes_canvases(queue_rules: bytes | None) -> bool:
    """Reads a value of `QUEUE_RULES_KEY` (`encodeTrafficRules` in `core/queues/traffic/traffic-rules.ts`)."""
    return len((queue_rules or b'').split()) > CANVASES_FIELD


def _store_of_rules(app: Celery, connection: Connection) -> tuple[Any, str]:
    """A client of the Redis that has the rules, or None if the app has none, and the prefix of their keys."""
    kind = connection.transport.driver_type
    if kind == 'redis':
        from redis import Redis

        channel = connection.default_channel
        add_deadlines(channel.pool)
        # kombu's own client would put its prefix in front of the first argument of a script.
        return Redis(connection_pool=channel.pool), getattr(channel, 'global_keyprefix', '')
    if kind != 'amqp' or not has_redis_backend(app):
        return None, ''
    results_prefix = (app.conf.result_backend_transport_options or {}).get('global_keyprefix') or ''
    return _results_of(app), broker_prefix(results_prefix, connection.virtual_host or '/')


def _results_of(app: Celery) -> Any:
    if not has_redis_backend(app):
        return None
    add_deadlines_to_results(app.backend.client.connection_pool, app.conf)
    return app.backend.client


def _account_of(client: Any) -> object:
    pool = client.connection_pool
    options = pool.connection_kwargs
    # Behind Sentinels, two masters of one name cannot be told apart.
    if not options.get('host'):
        return pool
    return options['host'], int(options.get('port') or 6379), int(options.get('db') or 0), options.get('username')


def has_redis_backend(app: Celery) -> bool:
    """Importing the class would need redis-py, which an app on RabbitMQ may lack."""
    return any(each.__module__ == 'celery.backends.redis' for each in type(app.backend).__mro__)


def broker_prefix(results_prefix: str, vhost: str) -> str:
    """The prefix of the Redis keys for a RabbitMQ broker (`inFlightKeyPrefix` in `core/connection/amqp-broker.ts`)."""
    escaped = re.sub(r'[%\s*?\[\]\\^\x00-\x1f\x7f-\x9f]', lambda found: quote(found[0], safe=''), vhost)
    return results_prefix + shared.RABBITMQ_IN_FLIGHT_PREFIX.format(vhost=escaped)
