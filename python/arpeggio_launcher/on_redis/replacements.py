"""The part of `celery_replacements.py` that only a worker with Redis as its broker needs."""

from __future__ import annotations

from functools import partial
from typing import Callable, Iterator

import kombu

from ..connections.sentinel_broadcasts import publish_events_to_both, subscribe_to_both
from ..connections.servers import Servers
from ..connections.silent_redis import check_broadcasts, check_claim, send_heartbeat_once
from ..consuming.in_flight_record import InFlightRecord
from ..consuming.refused_consumer import skip_if_refused
from ..pod import Pod
from ..replacing import Replacement, wrap
from .closed_sockets import poll_open_sockets, remember_socket
from .free_slots import FreeSlots
from .intake import RedisIntake
from .loop_connection import LoopConnection, ping_on_publishing_connection
from .pod_bindings import bind_under_shared_name, unbind_direct_queue_at_shutdown


def replacements_for_redis(
    pod: Pod,
    servers: Servers,
    in_flight: InFlightRecord,
    intake: RedisIntake,
    loop_connection: LoopConnection,
    reconnect_soon: Callable[..., None],
) -> Iterator[Replacement]:
    """Fetching comes first, then the settling of messages, then the connections."""
    slots, lost = FreeSlots(intake), intake.lost_connection
    # These two claim messages atomically instead of popping them.
    yield wrap('kombu.transport.redis:Channel._brpop_start(self, timeout)', intake.fetch_if_due)
    yield wrap('kombu.transport.redis:Channel._brpop_read(self)', intake.read_reply)
    # Reads the connections that wait for messages.
    yield wrap('kombu.transport.redis:MultiChannelPoller.handle_event(self, fileno, event)', intake.read_watcher)
    # These two claim promptly when a slot becomes free.
    yield wrap('kombu.transport.redis:MultiChannelPoller.on_readable(self, fileno)', slots.read_and_set_timer)
    yield wrap('kombu.transport.redis:Transport.drain_events(self, connection, timeout)', slots.drain_briefly)
    # Skips messages that the claim script has recorded.
    yield wrap('kombu.transport.redis:QoS.append(self, message, delivery_tag)', intake.count_as_delivered)

    # Fills the free slot, and updates the in-flight record.
    yield wrap('kombu.transport.redis:QoS.ack(self, delivery_tag)', intake.fetch_after_ack, lost.remove_now_or_later)
    # Requeues later if the connection is broken.
    yield wrap('kombu.transport.redis:QoS.reject(self, delivery_tag, requeue)', lost.return_now_or_later)
    # Does not requeue tasks that still run.
    yield wrap('kombu.transport.redis:QoS.restore_unacked(self, client)', lost.restore_only_unbegun)
    # Ignores that Redis refuses its lock.
    yield wrap('kombu.transport.redis:QoS.restore_visible(self, start, num, interval)', skip_if_refused)
    # Marks a requeued message, and keeps its position.
    yield wrap(
        'kombu.transport.redis:Channel._do_restore_message(self, payload, exchange, routing_key, pipe, leftmost)',
        lost.prepare_requeue,
    )

    # Opens no connection for consuming until the channel consumes.
    yield wrap('kombu.transport.redis:Channel.__init__(self)', ping_on_publishing_connection)
    # Gives the channels one connection for what the main loop sends.
    yield wrap('kombu.transport.redis:Channel._create_client(self, asynchronous)', loop_connection.create_client)
    # Leaves no binding behind for each pod.
    yield wrap(
        'kombu.transport.redis:Channel._queue_bind(self, exchange, routing_key, pattern, queue)',
        bind_under_shared_name,
        partial(unbind_direct_queue_at_shutdown, pod, in_flight),
    )
    # These two notice that the reply to a claim is lost, or that the subscription for remote control is silent.
    yield wrap('kombu.transport.redis:MultiChannelPoller._register_BRPOP(self, channel)', check_claim)
    yield wrap(
        'kombu.transport.redis:MultiChannelPoller._register_LISTEN(self, channel)',
        partial(check_broadcasts, reconnect_soon),
    )
    # Keeps a heartbeat from blocking the main loop while Redis is unreachable.
    yield wrap('celery.worker.heartbeat:Heart._send(self, event, retry)', send_heartbeat_once)
    # These two leave out closed sockets, for which eventlet would end the worker.
    yield wrap('kombu.utils.eventio:_select.register(self, fd, events)', remember_socket)
    yield wrap('kombu.utils.eventio:_select.poll(self, timeout)', poll_open_sockets)
    if servers.broker_sentinels and tuple(kombu.VERSION[:2]) < (5, 4):
        # These two exchange broadcasts with clients and monitors of the same kombu.
        yield wrap('kombu.transport.redis:SentinelChannel._subscribe(self)', subscribe_to_both)
        yield wrap(
            'kombu.transport.redis:SentinelChannel._put_fanout(self, exchange, message, routing_key)',
            publish_events_to_both,
        )
