"""Keeps pods from leaving their names in kombu's sets of bindings, such as `_kombu.binding.celery.pidbox`.

Each worker binds a queue of its own for remote control, and one for each `Broadcast`. kombu never removes the first,
nor the others if the worker is killed. A fanout exchange on Redis is a pub/sub channel, and delivers without these
entries. So all pods share one, from which the operator learns the app's separator (`broadcast.lua`). The queue of
`worker_direct` needs its own entry, which the worker removes when it shuts down.
"""

from __future__ import annotations

import contextlib
from typing import Callable

from celery import signals
from celery.utils.nodenames import gethostname, worker_direct
from kombu.transport.redis import Channel

from ..connections.redis_errors import REDIS_ERRORS
from ..consuming.in_flight_record import InFlightRecord
from ..pod import Pod


def bind_under_shared_name(
    bind: Callable[..., None], channel: Channel, exchange: str, routing_key: str, pattern: str, queue: str
) -> None:
    is_of_one_worker = queue in channel.auto_delete_queues or exchange.endswith('.pidbox')
    if not is_of_one_worker or channel.typeof(exchange).type != 'fanout':
        return bind(channel, exchange, routing_key, pattern, queue)
    shared = f'arpeggio.{exchange}'
    bind(channel, exchange, routing_key, pattern, shared)
    channel._fanout_queues[queue] = channel._fanout_queues[shared]
    # kombu 5.7 would add the entry of a queue that expires again, each time that it renews the expiry.
    getattr(channel, '_expires', {}).pop(queue, None)
    return None


def unbind_direct_queue_at_shutdown(
    pod: Pod, in_flight: InFlightRecord, bind: Callable[..., None], channel: Channel, *binding: str
) -> None:
    bind(channel, *binding)
    exchange, routing_key, pattern, queue = binding
    is_of_this_pod = gethostname().partition('.')[0] in pod.command_name  # Other pods need a shared name's entry.
    names = [pod.node_name, *([pod.command_name] if is_of_this_pod else [])]
    if all(queue != worker_direct(name).name for name in names):
        return
    key = in_flight.prefix + channel.keyprefix_queue % (exchange,)
    entry = channel.sep.join([routing_key, pattern or '', queue])

    def unbind(**_: object) -> None:
        with contextlib.suppress(*REDIS_ERRORS):
            in_flight.client.srem(key, entry)

    signals.worker_shutdown.connect(unbind, weak=False, dispatch_uid=entry)
