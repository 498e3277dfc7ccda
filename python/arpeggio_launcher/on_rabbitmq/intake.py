"""Controls consumption from RabbitMQ so that a worker holds only as many messages as it has free slots.

The prefetch count cannot do that: it applies to each queue, and ignores tasks that continue after a lost connection. So
a worker that stays full cancels its subscriptions, and requeues its surplus messages. Each message is recorded in Redis
as this worker's (`held_messages.py`) before Celery's pool gets it.
"""

from __future__ import annotations

import contextlib
import time
from typing import Any, Callable, NamedTuple
from weakref import WeakSet

from amqp import Channel
from celery.worker import state
from celery.worker.consumer import Consumer
from celery.worker.consumer.tasks import Tasks
from celery.worker.request import Request
from kombu.message import Message

from ..connections.redis_errors import REDIS_ERRORS
from ..consuming.batch_load import batch_load
from ..consuming.call_state import state_of
from ..consuming.in_flight_record import InFlightRecord
from ..consuming.instructions import Instructions
from ..consuming.intake import Intake, is_shutting_down
from ..consuming.message_origin import origin_of
from ..consuming.record_entries import tag_of
from ..consuming.running_tasks import is_batched, slots_taken_by, snapshot_of
from ..pod import Pod
from ..suspects.isolation import Isolation
from .consumer_timeout import ConsumerTimeout
from .existing_queues import auto_deleted_queues
from .expiring_members import ExpiringMembers
from .held_etas import HeldEtas
from .held_messages import HeldMessages, may_be_repeated_call
from .paced_messages import PacedMessages
from .prefetch_count import PrefetchCount
from .queue_limits import QueueLimits
from .rabbit_record import RELEASED, Batching, RabbitRecord, Reply, Verdict, may_be_copy
from .record_batcher import PERMIT_SECONDS
from .redis_outage import RedisOutage
from .republish import republish
from .silence_watch import SilenceWatch
from .subscriptions import Subscriptions

# RabbitMQ 4 drops a message of a quorum queue after twenty requeues.
MAX_RETURNS = 10
SURPLUS_SECONDS = 1
MAINTENANCE_SECONDS = 0.5
# How many messages that must not run yet a worker holds, in order to reach those behind them.
MAX_PASSED = 500
MAX_PASSED_BYTES = 32 << 20
MAX_PREFETCH_COUNT = 65535


class Waiting(NamedTuple):
    request: Request
    since: float


class RabbitIntake(Intake):
    # Celery's consumer, and what it would do with a request. Both are known once the worker has connected.
    _consumer: Consumer = None
    _dispatch: Callable[[Request], None]
    _paced: PacedMessages

    def __init__(
        self,
        pod: Pod,
        in_flight: InFlightRecord,
        instructions: Instructions,
        isolation: Isolation,
        start_of_results: str,
    ) -> None:
        super().__init__(pod, instructions, isolation)
        synchronous = pod.options.get('synchronousQueues') or []
        batched = [queue for queue in pod.queues if queue not in synchronous]
        batching = Batching(batched, pod.options.get('permitSeconds') or PERMIT_SECONDS)
        self._in_flight = RabbitRecord(in_flight, pod.uid, start_of_results, batching)
        self._acknowledged_early = in_flight.acknowledged_early
        self.held = HeldMessages(self._in_flight, pod.options.get('doneSeconds') or 10)
        self._limits = QueueLimits(self._in_flight, instructions)
        self._subscriptions = Subscriptions(None, self._limits)
        # With a higher prefetch tasks may wait here. Nobody else sees them, and after a minute they count as lost.
        self._requeue_seconds = SURPLUS_SECONDS if pod.prefetch == 1 else pod.options.get('hoardSeconds') or 30
        # RabbitMQ closes the channel of a worker that holds a message for long, by default for half an hour.
        self.consumer_timeout = ConsumerTimeout(pod.options.get('holdSeconds') or 600, self._oldest_age_on)
        self.etas = HeldEtas(lambda: self.consumer_timeout.hold_seconds, self._can_begin)
        self._expiring = ExpiringMembers()
        # Requests without a free slot, and those that must not run yet.
        self._surplus: list[Waiting] = []
        self._blocked: list[Waiting] = []
        self._dispatched: WeakSet[Request] = WeakSet()
        self._released: WeakSet[Request] = WeakSet()
        # Requests that Celery would have forgotten although its pool will run them.
        self._remembered: WeakSet[Request] = WeakSet()
        self._outage = RedisOutage(self._in_flight, instructions, self._limits)
        # How many requests wait for Redis to record them. With greenlets, others arrive meanwhile.
        self._entering = 0
        # While this request runs, one more may begin and wait in the pool.
        self._ahead_of: Request | None = None

    def start_listening(self, start: Callable[..., None], step: Tasks, consumer: Consumer) -> None:
        if self._consumer is not consumer:
            self._consumer, self._dispatch = consumer, consumer.on_task_request
            consumer.on_task_request = self._take
        self._surplus, self._blocked = [], []
        self._paced = PacedMessages(consumer.timer, self._take)
        self._subscriptions = Subscriptions(None, self._limits)
        start(step, consumer)
        self._subscriptions.consumer = consumer.task_consumer
        if not self.slots():
            self._subscriptions.stop()
        consumer.qos = PrefetchCount(consumer.qos, self._subscriptions, self._pod.slots * self._pod.prefetch)
        consumer.timer.call_after(MAINTENANCE_SECONDS, self._maintain, (self._subscriptions,))
        consumer.task_consumer.channel.arpeggio_delivers_tasks = True
        SilenceWatch(consumer).check_later()

    def settle_broken_connection(self, on_close: Callable[..., Any], consumer: Consumer) -> Any:
        if not is_shutting_down():
            self.etas.forget()
        self.held.mark_acks_unconfirmed()
        self.held.settle_expected(is_shutting_down())
        in_work = self._in_work()
        closed = on_close(consumer)
        for request in in_work:
            if request in state.reserved_requests:
                continue  # It runs.
            if self._is_discarded(request):
                self.abandon(request)  # Otherwise its redelivered copy would wait for this worker forever.
            else:
                self._remembered.add(request)
                state.task_reserved(request)
        return closed

    def republish_etas(self, stop: Callable[..., None], step: Tasks, consumer: Consumer) -> None:
        """Runs once the worker has unsubscribed, so that it does not get the republished messages itself."""
        stop(step, consumer)
        if is_shutting_down():
            self.etas.republish_all()

    def adjust_capacity(self, consumer: Consumer, change: int) -> None:
        """See `_pass_by_waiting`. A new subscription for each such task would bring a whole prefetch count each."""
        if change > 0 and self._instructions.skipped_task:  # Other tasks may wait behind many skipped calls.
            consumer.timer.call_after(0, self._pass_by_now, (self._subscriptions,))

    def skip_eta_wait(self, consumer: Consumer) -> None:
        consumer.qos.keep_subscriptions()

    def expect_batches(self, request: Request) -> None:
        """One batch may wait while another runs. The count of a queue changes only with a new subscription."""
        subscriptions, queue = self._subscriptions, origin_of(request.message)
        count = min(self._pod.slots * max(2 * request.task.batch_size, self._pod.prefetch), MAX_PREFETCH_COUNT)
        if subscriptions.batch_counts.get(queue, 0) < count and not self._limits.is_keyed_queue(queue):
            subscriptions.batch_counts[queue] = count
            subscriptions.leave(queue)
            self._consumer.timer.call_after(0, self._pass_by_now, (subscriptions,))

    def take_ahead(self, running: Request) -> None:
        """A higher prefetch count would also bring new messages that an idle worker should get, so it asks for one."""
        subscriptions = self._subscriptions
        if not self._is_connected(subscriptions) or self._outage.is_on:
            return
        self._ahead_of, queue = running, subscriptions.queue_of(running.message)
        if self._surplus:
            self._take(*self._surplus.pop(0))
        elif queue:  # Otherwise the subscription has room, and brings the next message.
            subscriptions.get_one(queue)

    def abandon(self, request: Request) -> None:
        self.held.remove(request.message)

    def give_back(self, requests: list[Request]) -> list[Request]:
        kept = [each for each in requests if not _may_requeue(each)]
        for request in requests:
            if request not in kept:
                self._requeue(request)
        return kept

    def requeue_lost(self, request: Request, marks: dict[str, Any]) -> bool:
        self._in_flight.record_loss(request.message, origin_of(request.message), marks)
        request.message.is_unbegun = True  # The delivery limit of a quorum queue must not count it: see `republish.py`.
        return False

    def return_refused(self, request: Request, eta: str | None) -> None:
        message = request.message
        message.is_unbegun = True  # A refusal must not count towards the delivery limit: see `republish.py`.
        if eta:
            message.headers['eta'] = eta
            republish(message)
        request.reject(requeue=True)

    def expect_settlement(self, request: Request, returns: bool) -> None:
        if not returns and not request.task.acks_late:
            self._acknowledged_early.append((self.tag_of(request) or tag_of(request.message)).rstrip(RELEASED))
        self.held.expect(request, returns)

    def refill_after(self, settle: Callable[..., None], message: Message, *args: Any, **kwargs: Any) -> None:
        """Starts a waiting request, or subscribes again, once `ack` or `reject` has freed a slot."""
        settle(message, *args, **kwargs)
        if hasattr(message, 'record_tag'):
            self._refill_soon()

    def may_still_receive(self) -> bool:
        return self._subscriptions.may_still_receive()

    def tag_of(self, request: Request) -> str:
        # An expired or revoked request ends before its message is entered.
        tag: str = getattr(request.message, 'record_tag', '')
        return tag

    def is_dispatched(self, request: Request) -> bool:
        return request in self._dispatched

    def work_waits(self, consumer: Consumer) -> bool:
        """Queries RabbitMQ only after a lost connection, when the subscription is uncertain until the next task."""
        if not consumer.restart_count or self.rate_limits.waiting():
            return False
        try:
            with consumer.app.connection_for_read() as connection:
                rules = self._instructions.queue_rules
                names = [queue.name for queue in consumer.task_consumer.queues if queue.name not in rules]
                declare = connection.default_channel.queue_declare
                return any(declare(queue=name, passive=True).message_count for name in names)
        except Exception:
            return False  # There is no connection now, or no such queue.

    def compare_record(self) -> None:
        self._outage.remember_cordon()
        self._in_flight.compare()
        self._outage.record_success()
        if self._instructions.is_cordoned():
            self._in_flight.end_batching()

    def end(self) -> None:
        self.held.mark_acks_unconfirmed()  # A draining worker does not notice that RabbitMQ has closed its channel.
        with contextlib.suppress(*REDIS_ERRORS):
            self._in_flight.end_batching()

    def _take(self, request: Request, since: float | None = None) -> None:
        """Runs a task, or holds it briefly if no slot is free."""
        if since is None:
            self._expiring.see(request.message)
        if request.message.channel.connection is None:
            state.task_ready(request)  # It will come again.
        elif self._subscriptions.is_broadcast(origin_of(request.message)):
            # Every worker gets this task id, and the in-flight record would take the others' messages for copies.
            request.message.record_tag = ''
            request.acknowledge()
            self._begin(request)
        elif is_shutting_down() and _may_requeue(request):
            self._requeue(request)  # A task may have just given it back, and here it would wait until the worker exits.
        elif self._must_wait(request) and _may_requeue(request) and not self._passes_ahead(request):
            # A message that must not be requeued waits in the pool instead, so the in-flight record has it.
            self._surplus.append(Waiting(request, since or time.monotonic()))
        elif self._enter(request, since or time.monotonic()):
            self._begin(request)
        else:
            self._refill_soon()

    def _passes_ahead(self, request: Request) -> bool:
        running, self._ahead_of = self._ahead_of, None
        passes = running is not None and running in state.active_requests and self.may_take_ahead()
        state_of(request).passes_ahead = passes
        return passes

    def _begin(self, request: Request) -> None:
        self._dispatched.add(request)
        self._dispatch(request)

    def _enter(self, request: Request, since: float) -> bool:
        """Adds the message to the in-flight record if its task may begin. Otherwise holds, drops or requeues it."""
        queue = origin_of(request.message)
        if self._paced.join(request, queue, since):
            return False
        self._entering += 1
        try:
            verdict, again_ms, _ = self._record(request, queue)
        finally:
            self._entering -= 1
        if verdict is Verdict.RUN:
            return True
        if verdict is Verdict.WITHDRAWN:
            state.revoked.add(request.id)  # So Celery does not run it.
        elif verdict is Verdict.HELD:
            self._blocked.append(Waiting(request, time.monotonic()))
            if self._queue_to_pass(request):
                self._consumer.timer.call_after(0, self._pass_by_now, (self._subscriptions,))
        elif verdict is Verdict.PARK:  # The rule is new: see `keyed_intake.py`.
            self._blocked.append(Waiting(request, time.monotonic()))
            with contextlib.suppress(*REDIS_ERRORS):
                self._instructions.take_rules(self._in_flight.read_rules())
        elif verdict is Verdict.SHUT:
            self._wait_for_limit(request, queue, since, again_ms)
        elif verdict in (Verdict.COPY, Verdict.ENDED):
            state.task_ready(request)
            request.acknowledge()
        return verdict.is_entered

    def _record(self, request: Request, queue: str) -> Reply:
        may_batch = self._may_batch(request)
        try:
            if self._outage.may_ask_redis():
                reply = self.held.enter(request.message, queue, may_batch)
                if reply.verdict is not Verdict.HELD:  # That verdict may come without a call to Redis.
                    self._outage.record_success()
                return reply
        except REDIS_ERRORS as error:
            self._outage.record_error(error)
        may_run = may_batch and self._outage.allows(request, queue)
        return self.held.enter_unrecorded(request.message, queue) if may_run else Reply(Verdict.HELD)

    def _may_batch(self, request: Request) -> bool:
        """A task that may have to wait for its rate or for a suspect needs its entry, which then says that it waits."""
        # Only the claim script enforces the cordon.
        if self._instructions.is_ejected or self._instructions.skipped_task or state_of(request).passes_ahead:
            return False
        is_near_suspect = self._isolation.running or self._isolation.waiting
        return not (is_near_suspect or self._consumer.task_buckets.get(request.task.name))

    def _wait_for_limit(self, request: Request, queue: str, since: float, again_ms: int) -> None:
        if self._instructions.has_throttle(queue) and self._paced.hold(request, queue, since, again_ms):
            return
        self._limits.mark_shut(queue, again_ms)
        self._subscriptions.leave(queue)
        # A subscription that stays would get the message again at once.
        if _may_requeue(request) and queue not in auto_deleted_queues:
            self._requeue(request)
        else:
            self._blocked.append(Waiting(request, time.monotonic()))

    def _in_work(self) -> list[Request]:
        dispatched = [each for each in snapshot_of(state.reserved_requests) if each in self._dispatched]
        return [each for each in dispatched if each not in self._remembered or self._holds(each)]

    def _holds(self, request: Request) -> bool:
        return self.held.has(request.message, origin_of(request.message))

    def _must_wait(self, request: Request) -> bool:
        """A batched call needs no free slot. It waits for a loaded process, and for a suspect to run alone."""
        if is_batched(request):
            return bool(self._isolation.waiting) or not self.slots()
        reserved = state.reserved_requests
        # The tasks in work are among the other reserved requests, which are much quicker to count.
        others = len(reserved) - (request in reserved) + self._entering - batch_load.excess()
        return others >= self.slots() and self._is_full()

    def _can_begin(self, request: Request) -> bool:
        is_limited = not self._limits.is_unlimited(origin_of(request.message)) or self._instructions.is_cordoned()
        return not (is_limited or is_shutting_down() or self._must_wait(request))

    def _is_full(self) -> bool:
        slots = self.slots()
        return not slots or (self._pod.acks_late and slots_taken_by(self._in_work()) + self._entering >= slots)

    def _is_discarded(self, request: Request) -> bool:
        """With prefork, Celery takes tasks that no process has begun out of the pool. With other pools it cannot."""
        job = request._apply_result() if request._apply_result else None
        return self._pod.pool_type == 'prefork' and (job is None or job._job not in job._cache)

    def _is_connected(self, subscriptions: Subscriptions) -> bool:
        tasks = subscriptions.consumer
        return tasks is not None and self._consumer.task_consumer is tasks and tasks.channel.connection is not None

    def _refill_soon(self) -> None:
        if self._surplus or self._subscriptions.is_stopped:
            self._consumer.timer.call_after(0, self._refill, (self._subscriptions,))

    def _refill(self, subscriptions: Subscriptions) -> None:
        if is_shutting_down() or not self._is_connected(subscriptions):
            return
        while self._surplus and not self._must_wait(self._surplus[0].request):
            self._take(*self._surplus.pop(0))
        if subscriptions.is_stopped:
            with contextlib.suppress(*REDIS_ERRORS):
                self._listen_if_free(subscriptions)

    def _maintain(self, subscriptions: Subscriptions) -> None:
        """Periodic maintenance. It reschedules itself as long as this connection is open."""
        if not self._is_connected(subscriptions):
            return
        seconds = MAINTENANCE_SECONDS
        if not is_shutting_down():
            self._expiring.rescue_if_due(self._consumer.app)
            with contextlib.suppress(*REDIS_ERRORS):
                self._release_long_tasks()
                self.etas.discard_revoked()
            with contextlib.suppress(*REDIS_ERRORS):
                self._retry_waiting()
                self._pass_by_waiting(subscriptions)
                self._listen_if_free(subscriptions)
                self._requeue_surplus()
                if self._surplus:
                    seconds = min(seconds, max(0.005, (time.monotonic() - self._surplus[0].since) / 10))
        self._consumer.timer.call_after(seconds, self._maintain, (subscriptions,))

    def _release_long_tasks(self) -> None:
        for request in [*self._in_work(), *self.rate_limits.waiting()]:
            message = request.message
            if self._is_held(request) and time.monotonic() - message.entered_at >= self.consumer_timeout.hold_seconds:
                self.held.release(message)
                self._released.add(request)

    def _is_held(self, request: Request) -> bool:
        is_settled = request.acknowledged or request in self._released
        return not is_settled and bool(getattr(request.message, 'record_tag', None))

    def _oldest_age_on(self, channel: Channel) -> float:
        """For how many seconds the oldest unacknowledged message of this channel has been held."""
        messages = [each.message for each in [*self._in_work(), *self.rate_limits.waiting()] if self._is_held(each)]
        return max((time.monotonic() - each.entered_at for each in messages if each.channel is channel), default=0.0)

    def _retry_waiting(self) -> None:
        surplus, blocked, self._surplus, self._blocked = self._surplus, self._blocked, [], []
        for request, since in surplus:
            self._take(request, since)
        for each in blocked:
            if self._outage.is_on and not self._outage.allows(each.request, origin_of(each.request.message)):
                self._blocked.append(each)  # The next lease renewal that succeeds ends the outage.
            else:
                self._take(*each)

    def _pass_by_waiting(self, subscriptions: Subscriptions) -> None:
        """Resubscribes, because waiting messages use up the prefetch count of their subscription, not of the next."""
        if self.rate_limits.has_capacity():
            for queue in filter(None, {subscriptions.queue_of(each.message) for each in self.rate_limits.waiting()}):
                subscriptions.leave(queue)
        blocked = [each.request for each in self._blocked]
        if len(blocked) < MAX_PASSED and sum(len(each.message.body) for each in blocked) < MAX_PASSED_BYTES:
            for queue in filter(None, set(map(self._queue_to_pass, blocked))):
                subscriptions.leave(queue)

    def _pass_by_now(self, subscriptions: Subscriptions) -> None:
        if self._is_connected(subscriptions) and not is_shutting_down():
            with contextlib.suppress(*REDIS_ERRORS):
                self._pass_by_waiting(subscriptions)
                self._listen_if_free(subscriptions)

    def _queue_to_pass(self, request: Request) -> str | None:
        """The queue whose subscription this blocked request uses, if the messages behind it may be able to run."""
        queue = self._subscriptions.queue_of(request.message)
        if queue and self._outage.has_failed:
            return queue if self._outage.allows_queue(queue) else None
        return queue if may_be_copy(request.message) else None

    def _listen_if_free(self, subscriptions: Subscriptions) -> None:
        is_full, is_cordoned = self._is_full(), self._instructions.is_cordoned()
        if subscriptions.is_stopped:
            if not is_cordoned and not is_full:
                subscriptions.listen()
            return
        has_old_surplus = any(time.monotonic() - since >= SURPLUS_SECONDS for _, since in self._surplus)
        if is_cordoned or not self.slots() or (is_full and (has_old_surplus or len(self._released) > 0)):
            subscriptions.stop()
        else:
            subscriptions.listen()

    def _requeue_surplus(self) -> None:
        """Requeues messages that have waited too long for a slot, because another worker may have a free one."""
        if self._outage.is_on:
            return  # As redelivered messages, they would have to wait for Redis.
        for waiting in list(self._surplus):
            if time.monotonic() - waiting.since >= self._requeue_seconds and waiting in self._surplus:
                self._surplus.remove(waiting)
                # The worker is slow for the count of a batch, or the queue has other tasks too.
                if self._subscriptions.batch_counts.pop(origin_of(waiting.request.message), None):
                    self._subscriptions.leave(origin_of(waiting.request.message))
                self._expiring.before_requeue(waiting.request.message)
                self._requeue(waiting.request)

    def _requeue(self, request: Request) -> None:
        message = request.message
        state.task_ready(request)
        message.is_unbegun = True  # See `republish.py`.
        if not may_be_copy(message) and self._outage.may_ask_redis():
            with contextlib.suppress(*REDIS_ERRORS):
                message.is_new_call = self._in_flight.knows_equal_call(message, origin_of(request.message))
        message.reject(requeue=True)


def _may_requeue(request: Request) -> bool:
    """A new call that equals an earlier one would come again as a copy of that, and be dropped."""
    returns: int = request.message.headers.get('x-delivery-count') or 0
    return returns < MAX_RETURNS and not request.acknowledged and not may_be_repeated_call(request.message)
