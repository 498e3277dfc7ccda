"""`Intake`, the base class that controls when a worker takes messages from the broker, and how it releases them.

`on_redis/` and `on_rabbitmq/` implement it. The rest of the launcher uses this interface for either broker.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from typing import Any, Callable, NamedTuple

from celery.worker import state
from celery.worker.consumer import Consumer
from celery.worker.request import Request

from ..pod import Pod
from ..suspects.isolation import Isolation
from .instructions import Instructions
from .message_origin import origin_of
from .rate_limits import RateLimits
from .running_tasks import requests_in_work, slots_taken_by, unreported_requests, unsettled_requests


class HeldEta(NamedTuple):
    consumer: Consumer
    # What Celery's timer would have called.
    begin: Callable[[], None]
    # `Schedule.note_held` for this message.
    note: Callable[[float, bool], None]


class Intake(ABC):
    def __init__(self, pod: Pod, instructions: Instructions, isolation: Isolation) -> None:
        self._pod = pod
        self._instructions = instructions
        self._isolation = isolation
        # The slots whose processes have loaded: see `startup/hooks.py`.
        self.slots: Callable[[], int] = lambda: pod.slots
        # Set for good when the worker is about to restart: see `liveness/process_replacement.py`.
        self.has_stopped = False
        self.rate_limits = RateLimits(pod, instructions, is_shutting_down, self.adjust_capacity, self.give_back)

    def is_closed(self) -> bool:
        """Whether the worker must not fetch messages now. Some pools would fetch while they shut down."""
        slots = self.slots()
        is_full = not slots or (not self.prefetches() and slots_taken_by(state.reserved_requests) >= slots)
        return is_full or self._instructions.is_cordoned() or self._isolation.blocks_intake() or is_shutting_down()

    def prefetches(self) -> bool:
        """Never true with keyed queues: a prefetched message would hold its key's permit, and delay the next key."""
        instructions = self._instructions
        return self._pod.prefetch > 1 and not (
            instructions.queue_rules and any(map(instructions.has_key_rules, self._pod.queues))
        )

    def may_take_ahead(self) -> bool:
        """A message that waits here would use up a limit of its queue, or share the worker with a suspect."""
        instructions, isolation, pod = self._instructions, self._isolation, self._pod
        has_rules = any(queue in instructions.queue_rules for queue in pod.queues)
        is_held_back = instructions.is_cordoned() or isolation.running or isolation.waiting
        return pod.acks_late and self.slots() == pod.slots and not (has_rules or is_held_back or is_shutting_down())

    def is_limited(self, request: Request) -> bool:
        return bool(request.task.rate_limit) or origin_of(request.message) in self._instructions.queue_rules

    @abstractmethod
    def take_ahead(self, running: Request) -> None:
        """Takes one message although no slot is free, if one waits now. `running` has just started."""

    def forget_waiting(self, on_close: Callable[..., Any], consumer: Consumer) -> Any:
        """Drops the tasks that wait for a suspect or a rate limit. They are redelivered on the next connection."""
        requests, self._isolation.waiting = self._isolation.waiting, []
        for request in [*requests, *self.rate_limits.take_all()]:
            state.task_ready(request)
            self.abandon(request)
        return on_close(consumer)

    def adjust_capacity(self, consumer: Consumer, change: int) -> None:
        """Raises or lowers the prefetch count by one, for a task that waits for its rate limit."""
        if change > 0:
            consumer.qos.increment_eventually()
        else:
            consumer.qos.decrement_eventually()

    def keep_slots(self, on_close: Callable[..., Any], consumer: Consumer) -> Any:
        """After a lost connection, keeps the slots of the tasks that still run, and lets all other slots be filled."""
        unsettled_requests.update(unreported_requests())
        closed = on_close(consumer)
        # Celery before 5.7 forgets these tasks. A thread may end one of them between the two steps.
        in_work = requests_in_work()
        state.reserved_requests.update(in_work)
        state.reserved_requests.difference_update(set(in_work).difference(requests_in_work()))
        # Celery 5.3 would ask for fewer messages until as many new tasks have ended, and has no setting against that.
        consumer.initial_prefetch_count = max(consumer.initial_prefetch_count, self._pod.slots * self._pod.prefetch)
        consumer._maximum_prefetch_restored = True
        return closed

    def on_permit_released(self) -> None:  # noqa: B027
        """A task that was acknowledged early has ended, so the next one of its key may begin. Any thread calls it."""

    def hold_until_eta(self, request: Request, held: HeldEta) -> bool:
        """Takes over a message that has to stay in RabbitMQ until its eta. False leaves it to Celery's timer."""
        return False

    def is_filling(self) -> bool:
        """Whether more messages wait, and the worker is about to get them."""
        return False

    def skip_eta_wait(self, consumer: Consumer) -> None:  # noqa: B027
        """Called for a message with an eta that does not wait in this worker: it is due, or is now in Redis."""

    def overdue_fetch(self) -> float | None:
        """If the worker should be asking for messages now: when it last did. None if the broker pushes them."""
        return None

    def end(self) -> None:  # noqa: B027
        """Called when the worker has stopped, before its in-flight record is closed."""

    @abstractmethod
    def expect_batches(self, request: Request) -> None:
        """Called for each call that waits for a batch. The prefetch count must not keep that batch from filling."""

    @abstractmethod
    def abandon(self, request: Request) -> None:
        """Lets any worker run the message of a task that had not begun when the connection ended."""

    @abstractmethod
    def give_back(self, requests: list[Request]) -> list[Request]:
        """Requeues messages whose tasks have not begun, at the front. Returns those that no other worker could run."""

    @abstractmethod
    def requeue_lost(self, request: Request, marks: dict[str, Any]) -> bool:
        """Adds headers to the message of a lost attempt. Returns False if Celery still has to requeue it."""

    @abstractmethod
    def return_refused(self, request: Request, eta: str | None) -> None:
        """Requeues a call that an API has refused, at the front or with this eta. Any thread calls it."""

    @abstractmethod
    def expect_settlement(self, request: Request, returns: bool) -> None:
        """Celery's loop is about to acknowledge or requeue the message. A broken connection may drop that call."""

    @abstractmethod
    def may_still_receive(self) -> bool:
        """Whether a message may be on its way. Until none is, the pod does not report itself as cordoned."""

    @abstractmethod
    def tag_of(self, request: Request) -> str:
        """The tag of the request's message in the in-flight record."""

    @abstractmethod
    def is_dispatched(self, request: Request) -> bool:
        """Whether a reserved request has left the intake for Celery's pool."""

    @abstractmethod
    def work_waits(self, consumer: Consumer) -> bool:
        """Whether messages wait that this worker should have taken."""

    @abstractmethod
    def compare_record(self) -> None:
        """After a reconnect or a lost reply, reconciles the in-flight record with what the worker really holds."""


def is_shutting_down() -> bool:
    return state.should_stop is not None or state.should_terminate is not None
