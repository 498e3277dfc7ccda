"""The part of `celery_replacements.py` that only a worker with RabbitMQ as its broker needs."""

from __future__ import annotations

from functools import partial
from typing import Iterator

from celery.worker import control

from ..connections.addresses import addresses_of
from ..connections.changing_servers import ChangingServers
from ..consuming.in_flight_record import InFlightRecord
from ..liveness.lease import Lease
from ..replacing import Replacement, wrap
from . import deadlines
from .control_messages import ControlMessages
from .control_queues import listen_under_any_name, make_exclusive
from .existing_queues import ExistingQueues
from .keyed_intake import KeyedIntake
from .republish import mark_if_republished, requeue_or_republish
from .revokes_in_outage import RevokesInOutage
from .unavailable_queues import declare_available, probe_before_consuming, reconnect_if_unavailable
from .unresponsive_redis import UnresponsiveRedis


class RabbitReplacements:
    def __init__(
        self, broker_url: str, servers: ChangingServers, in_flight: InFlightRecord, intake: KeyedIntake, lease: Lease
    ) -> None:
        self._lease = lease
        self._servers = servers
        self._addresses = addresses_of(broker_url)
        # These also wrap attributes that both brokers need.
        self.intake = intake
        self.revokes = RevokesInOutage(in_flight, intake)
        self.unresponsive_redis = UnresponsiveRedis(in_flight.client)
        self.reconnect_if_unavailable = reconnect_if_unavailable

    def __iter__(self) -> Iterator[Replacement]:
        yield from self._consuming()
        yield from self._connections()
        yield from self._remote_control()

    def _consuming(self) -> Iterator[Replacement]:
        intake = self.intake
        # Accepts an existing queue with other arguments.
        yield wrap(
            'kombu.transport.pyamqp:Channel.queue_declare(self, queue, passive, durable, exclusive, auto_delete)',
            ExistingQueues(self._lease).declare_or_accept,
        )
        # Skips the queues whose node is away.
        yield wrap('kombu:Consumer.declare(self)', declare_available)
        # Finds those queues, and controls consumption.
        yield wrap('celery.worker.consumer.tasks:Tasks.start(self, c)', probe_before_consuming, intake.start_listening)
        # Republishes the messages that wait for their eta.
        yield wrap('celery.worker.consumer.tasks:Tasks.stop(self, c)', intake.republish_etas)
        # Keeps Celery from asking for a global prefetch count (`prefetch_count.py`).
        yield wrap('kombu.transport.pyamqp:Transport.qos_semantics_matches_spec(self, connection)', lambda *_: True)
        # Leaves keyed queues to the per-key intake.
        yield wrap(
            'kombu:Consumer._basic_consume(self, queue, consumer_tag, no_ack, nowait)', intake.consume_unless_keyed
        )
        # Marks a republished message as redelivered.
        yield wrap('kombu.transport.pyamqp:Message.__init__(self, msg, channel)', mark_if_republished)
        # These two fill the free slot, and update the in-flight record. A reject republishes where needed.
        yield wrap('kombu.transport.pyamqp:Message.ack(self, multiple)', intake.refill_after, intake.held.acknowledge)
        yield wrap(
            'kombu.transport.pyamqp:Message.reject(self, requeue)',
            intake.refill_after,
            intake.held.reject,
            requeue_or_republish,
        )
        # These two reconnect after a `consumer_timeout`, and learn it.
        yield wrap(
            'kombu.transport.pyamqp:Channel._on_close(self, reply_code, reply_text, class_id, method_id)',
            intake.consumer_timeout.reconnect,
        )
        yield wrap(
            'kombu.transport.pyamqp:Channel._on_basic_cancel(self, consumer_tag)',
            intake.consumer_timeout.learn_from_cancel,
        )

    def _connections(self) -> Iterator[Replacement]:
        # Sets a deadline, and follows a changed password.
        yield wrap(
            'kombu.transport.pyamqp:Transport.establish_connection(self)',
            partial(deadlines.connect_with_deadline, self._addresses),
            self._servers.connect_to_rabbitmq,
        )
        # These three set a deadline. A read or a write that a signal has interrupted drops the connection.
        yield wrap(
            'kombu.transport.pyamqp:Connection.wait(self, method, callback, timeout, returns_tuple)',
            deadlines.wait_with_deadline,
        )
        yield wrap(
            'kombu.transport.pyamqp:Channel.wait(self, method, callback, timeout, returns_tuple)',
            deadlines.disconnect_if_interrupted,
            deadlines.wait_with_deadline,
        )
        yield wrap(
            'kombu.transport.pyamqp:Channel.basic_publish_confirm(self)',
            deadlines.disconnect_if_interrupted,
            deadlines.allow_for_size,
        )
        # These two suspend deadlines during an alarm.
        yield wrap('kombu.transport.pyamqp:Connection._on_blocked(self)', partial(deadlines.mark_blocked, True))
        yield wrap('kombu.transport.pyamqp:Connection._on_unblocked(self)', partial(deadlines.mark_blocked, False))
        # Asks for publisher confirms on a reopened channel.
        yield wrap('kombu.transport.pyamqp:Channel._do_revive(self)', deadlines.select_confirms_again)

    def _remote_control(self) -> Iterator[Replacement]:
        messages = ControlMessages(self._addresses)
        # These five let a thread publish events, commands and replies, so that an alarm does not block the worker.
        yield wrap('celery.worker.consumer.events:Events.start(self, c)', messages.start_events)
        yield wrap(
            'celery.events.dispatcher:EventDispatcher._publish(self, event, producer, routing_key)',
            messages.publish_event,
        )
        yield wrap('kombu.pidbox:Mailbox._publish(self, type, arguments)', messages.publish_command)
        yield wrap(
            'kombu.pidbox:Mailbox._publish_reply(self, reply, exchange, routing_key, ticket, channel, producer)',
            messages.publish_reply,
        )
        yield wrap('celery.worker.consumer:Consumer.shutdown(self)', messages.close_after)
        # For these two, new RabbitMQ releases refuse a transient shared queue.
        yield wrap('kombu.pidbox:Mailbox.get_queue(self, hostname)', make_exclusive)
        yield wrap('kombu.pidbox:Mailbox.get_reply_queue(self)', make_exclusive)
        # Uses another queue while a dead connection still has that of the worker.
        yield wrap('kombu.pidbox:Node.listen(self, channel, callback)', listen_under_any_name)
        # These two keep a revoke from waiting for Redis.
        yield wrap('celery.worker.request:Request.revoked(self)', self.revokes.discard_later)
        if hasattr(control, '_revoke'):
            yield wrap('celery.backends.base:Backend.get_state(self, task_id)', self.revokes.fail_within_command)
