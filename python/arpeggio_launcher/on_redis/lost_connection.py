"""Keeps a running task from running twice when the connection to Redis breaks or the worker shuts down.

Celery would requeue its message although the task continues. With these wrappers of kombu, the message stays recorded
as in flight in Redis until the task has ended.
"""

from __future__ import annotations

from typing import Any, Callable

from celery.worker import state
from kombu.transport import virtual
from kombu.transport.redis import Channel, QoS

from ..consuming.in_flight_record import InFlightRecord
from ..consuming.instructions import Instructions
from ..consuming.running_tasks import requests_in_work
from ..shared_with_operator import DEATHS_HEADER, DELIVERIES_HEADER, TAG_START, YIELDED_HEADER
from ..suspects.losses import count_in
from .held_messages import HeldMessages


class LostConnection:
    def __init__(self, in_flight: InFlightRecord, held: HeldMessages, instructions: Instructions) -> None:
        self._in_flight = in_flight
        self._held = held
        self._instructions = instructions
        self._is_restoring = False
        self._requeued_tag: str | None = None
        # Messages that kombu itself has recorded and failed to requeue, such as those of the app's own consumers.
        self._left_behind: set[str] = set()

    def remove_now_or_later(self, ack: Callable[..., None], qos: QoS, tag: str) -> None:
        if not hasattr(qos.channel, 'arpeggio_fetcher'):
            ack(qos, tag)
            return
        self._in_flight.forget(tag)
        virtual.QoS.ack(qos, tag)

    def restore_only_unbegun(self, restore: Callable[..., Any], qos: QoS, *args: Any, **kwargs: Any) -> Any:
        # In this order, one of the two loops finds a task that a thread ends meanwhile.
        if state.should_terminate is None:
            for request in requests_in_work():
                qos._delivered.pop(request.message.delivery_tag, None)
        for tag in list(self._in_flight.to_remove):
            qos._delivered.pop(tag, None)
        tags, self._is_restoring = list(qos._delivered), True
        try:
            return restore(qos, *args, **kwargs)
        except Exception:  # The broker is unreachable.
            self._left_behind.update(tag for tag in tags if not tag.startswith(TAG_START))
            qos._delivered.clear()
            return None
        finally:
            self._is_restoring = False
            self._held.abandon(tags)

    def prepare_requeue(
        self, restore: Callable[..., Any], channel: Channel, payload: dict[str, Any], *args: Any, **kwargs: Any
    ) -> Any:
        """Wraps kombu's requeue of one message, and adds the headers that say why it returns."""
        if hasattr(channel, 'arpeggio_fetcher'):
            # Fails early if the server is full: Dragonfly would remove the message, and then refuse its push.
            self._in_flight.client.set(self._in_flight.prefix + 'arp:probe', '', xx=True)
        headers, (_exchange, queue) = payload.get('headers'), args[:2]
        if isinstance(headers, dict):
            # Says that the task was not interrupted. Celery marks a message as redelivered, whatever happened to it.
            if state.should_terminate is None and count_in(headers, DELIVERIES_HEADER) is None:
                headers[DELIVERIES_HEADER] = [headers.get('retries') or 0, 0]
            # Tells a per-key queue who requeued the message. Without a count of deaths, the queue assumes that the task
            # requeued its own message. With a count, it needs the message's tag to see that.
            if self._instructions.has_key_rules(queue):
                if self._is_restoring:
                    headers.setdefault(DEATHS_HEADER, [headers.get('retries') or 0, 0])
                elif self._requeued_tag:
                    headers[YIELDED_HEADER] = self._requeued_tag
        return restore(channel, payload, *args, **kwargs)

    def return_left_behind(self, channel: Channel) -> None:
        for tag in list(self._left_behind):
            channel.qos.restore_by_tag(tag)
            self._left_behind.discard(tag)

    def return_now_or_later(self, reject: Callable[..., None], qos: QoS, tag: str, requeue: bool = False) -> None:
        if not hasattr(qos.channel, 'arpeggio_fetcher'):
            reject(qos, tag, requeue)
        elif not requeue:
            qos.ack(tag)
        else:
            self._requeued_tag = tag
            try:
                reject(qos, tag, requeue)
                self._in_flight.held.discard(tag)
            except Exception:  # The channel has ended while the task ran.
                virtual.QoS.ack(qos, tag)
                self._held.abandon([tag])
            finally:
                self._requeued_tag = None
