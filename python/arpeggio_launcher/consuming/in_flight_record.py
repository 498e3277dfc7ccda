"""The in-flight record: the Redis keys that list the unacknowledged messages of one start of a worker container.

The record is registered before the worker takes its first message, so the operator can requeue exactly what a dead pod
held (`io/brokers/redis/in-flight/unacked-sets.ts`). With Redis as broker, `on_redis/held_messages.py` writes the
entries, and `settings/app_settings.py` makes them kombu's unacked keys. With RabbitMQ, `on_rabbitmq/rabbit_record.py`
writes them.
"""

from __future__ import annotations

import contextlib
import json
import time
from collections import deque
from typing import Any

import celery
import kombu
from redis import Redis
from redis.client import Pipeline

from .. import shared_with_operator as shared
from ..connections.redis_errors import REDIS_ERRORS, describe_client_limit
from ..connections.servers import Servers
from ..full_redis.refused_calls import write_bounded
from ..pod import Pod
from ..pod_status import log
from ..suspects.causes import record_start
from .early_ack_permits import EarlyAckPermits

MAX_REMEMBERED = 10_000
FORGET = "for _, tag in ipairs(ARGV) do redis.call('HDEL', KEYS[1], tag) redis.call('ZREM', KEYS[2], tag) end"


class InFlightRecord:
    def __init__(self, client: Redis, prefix: str, pod: Pod, start: int, about: str) -> None:
        self.client = client
        self.prefix = prefix
        self.start = start
        self.incarnation = f'{pod.uid}.{start}'
        self.name = ':'.join([pod.cluster, pod.namespace, pod.worker_pool, self.incarnation])
        # A hash of the messages by their tags, and a sorted set of the tags by the time at which each task began.
        self.messages_key = prefix + shared.UNACKED_MESSAGES_KEY + self.name
        self.index_key = prefix + shared.UNACKED_INDEX_KEY + self.name
        self.lease_key = prefix + shared.LEASE_KEY + self.incarnation
        self.cordon_key = prefix + shared.REST_KEY + pod.uid
        self.kill_time_key = prefix + shared.KILL_TIME_KEY + pod.uid
        # Counts connections. After a reconnect, the server may have lost recent writes.
        self.connections = 0
        self._count_connections()
        # With Redis as broker: the tags of the messages that the worker really holds.
        self.held: set[str] = set()
        # The latest tags of tasks that must never run twice, even if Redis loses their acknowledgement.
        self.acknowledged_early: deque[str] = deque(maxlen=MAX_REMEMBERED)
        self.early = EarlyAckPermits(client, prefix + shared.EARLY_TAGS_KEY + self.messages_key)
        # Tags of ended tasks whose entries still exist. The next lease renewal removes them.
        self.to_remove: set[str] = set()
        # Whether the latest claim has chosen this worker to free its slots for a suspect (`suspects.lua`).
        self.is_freeing_slots = False
        # The queues that a claim has reported to have `throttle`.
        self.throttled_queues: set[str] = set()
        # The arguments of the HSETNX that registers this record.
        self.enlisting = (prefix + shared.UNACKED_SETS_KEY, self.name, about)
        self._counter = (prefix + shared.STARTS_KEY + pod.uid, start)
        self._forget = client.register_script(FORGET)

    def remove(self, pipe: Pipeline, tag: str) -> None:
        self.early.enter_if_running(pipe, tag)
        pipe.hdel(self.messages_key, tag).zrem(self.index_key, tag)

    def forget(self, *tags: str) -> None:
        """Removes entries now, or with the next lease renewal if Redis fails."""
        try:
            if not self.early.running.isdisjoint(tags):
                with self.client.pipeline() as pipe:
                    for tag in tags:
                        self.remove(pipe, tag)
                    pipe.execute()
            else:
                self._forget(keys=[self.messages_key, self.index_key], args=tags)
            self.to_remove.difference_update(tags)
        except REDIS_ERRORS:
            self.to_remove.update(tags)
        self.held.difference_update(tags)

    def entry_of(self, tag: str) -> bytes:
        """The JSON `[message, exchange, routing key]`, or no bytes."""
        return bytes(self.client.hget(self.messages_key, tag) or b'')

    def add_headers(self, tag: str, headers: dict[str, Any]) -> None:
        """Changes the message that a requeue from this record sends."""
        entry = self.entry_of(tag)
        if entry:
            message, *origin = json.loads(entry)
            message['headers'] = {**(message.get('headers') or {}), **headers}
            write_bounded(self.client, ('HSET', self.messages_key, tag, json.dumps([message, *origin])))

    def mark_begun(self, tag: str) -> None:
        self.client.zadd(self.index_key, {tag: time.time()}, xx=True)

    def mark_waiting(self, tag: str) -> None:
        """Marks the task as not started, with a time far ahead, so that it is no suspect if the worker dies now."""
        self.client.zadd(self.index_key, {tag: time.time() + 1e9}, xx=True)

    def mark_all_waiting(self, but: set[str]) -> None:
        """Also covers the messages of which Celery has not made requests yet."""
        for tag in {each.decode() for each in self.client.hkeys(self.messages_key)} - but:
            self.mark_waiting(tag)

    def register(self, pipe: Pipeline) -> None:
        """A lease renewal registers the record again, because Redis may have lost its data."""
        pipe.hsetnx(*self.enlisting)
        pipe.setnx(*self._counter)

    def close(self) -> None:
        """Ends the lease. A record that still has messages stays, for the operator to requeue them."""
        with contextlib.suppress(*REDIS_ERRORS), self.client.pipeline() as pipe:
            for tag in list(self.to_remove):
                self.remove(pipe, tag)
            pipe.delete(self.lease_key).hlen(self.messages_key)
            if pipe.execute()[-1] == 0:
                self.client.hdel(self.prefix + shared.UNACKED_SETS_KEY, self.name)
                self.client.delete(self.index_key)

    def _count_connections(self) -> None:
        """Existing connections are dropped, since they would reconnect without being counted."""
        record, pool = self, self.client.connection_pool

        class Counted(pool.connection_class):  # type: ignore[name-defined]
            def _connect(self) -> object:
                opened = super()._connect()
                record.connections += 1
                return opened

        pool.disconnect()
        pool.connection_class = Counted
        pool.reset()


def open_in_flight_record(pod: Pod, servers: Servers) -> InFlightRecord:
    """Numbers this start of the container and registers its record. Waits for Redis indefinitely."""
    client, prefix = servers.connect_to_in_flight_store(), servers.broker_prefix
    about = {
        'node': pod.node_name,
        'pool': pod.pool_type,
        'slots': pod.slots,
        'queues': pod.queues,
        'celery': celery.__version__,
        'kombu': kombu.__version__,
        'broker': 'RabbitMQ' if servers.is_rabbitmq else 'Redis',
    }
    logged = None
    while True:
        try:
            (start,) = write_bounded(client, ('INCR', prefix + shared.STARTS_KEY + pod.uid))
            in_flight = InFlightRecord(client, prefix, pod, start, json.dumps(about))
            write_bounded(client, ('HSET', *in_flight.enlisting))
            record_start(client, prefix, pod.uid, in_flight.start)
            return in_flight
        except REDIS_ERRORS as error:
            if str(error) != logged:
                logged = str(error)
                server = 'results Redis' if servers.is_rabbitmq else 'broker'
                cause = describe_client_limit(error) or logged
                log(f'the {server} is unavailable, so the worker is waiting for it: {cause}')
            time.sleep(1)
