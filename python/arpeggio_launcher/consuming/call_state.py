"""Defines `CallState`: all that the worker's main process knows about a call, beyond Celery's `Request`.

It never leaves that process: Celery sends the pool only the fields of the message. What belongs to a task's
`self.request` is in `context_state.py`. `docs/design/call-state.md` draws the transitions.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Hashable

from celery.worker.request import Request

if TYPE_CHECKING:
    from typing import Protocol

    from ..ending import Ending
    from .attempt import Attempt

    class Batch(Protocol):
        def withdraw(self, request: Request, signal: object) -> bool: ...

    class Overlap(Protocol):
        def on_start(self, request: Request) -> None: ...
        def defers_end(self, request: Request, outcome: tuple[Any, Any, Any]) -> bool: ...


class CallState:
    """The defaults are class attributes, so that a call pays only for the fields that it sets."""

    # Whether the message was taken while all slots were busy, and whether RabbitMQ's intake has let it pass for that.
    is_ahead = passes_ahead = False
    # Whether the in-flight record was told that it waits, and whether its wait for Redis is logged.
    has_waited = has_logged_wait = False
    # Whether it may pass `rate_limits.py` from now on, and whether it was held there.
    has_token = has_waited_for_token = False
    # By the monotonic clock, until when a call that is not run waits for the cause of its last worker's death.
    awaits_cause_until = 0.0
    # For a map's batch: what overlaps its transfers with other calls.
    overlap: Overlap | None = None

    # Whether `batch_key` is set. Calls with equal keys may share a batch, and one with None never waits for a batch.
    has_batch_key = False
    batch_key: Hashable = None
    # By the monotonic clock, since when the call waits for a batch.
    waits_since = 0.0
    # The batch in which the call runs now.
    batch: Batch | None = None
    # How many calls share the slot. The one with the index 0 stands for all where a batch counts once.
    batch_size = 1
    batch_index = 0
    # Whether the call runs alone, because its batch ended without an outcome for it.
    is_undecided = False
    # Whether `before_start` has run for it in that batch.
    has_run_hooks = False

    # The record of the current attempt, from its start on.
    attempt: Attempt | None = None
    # When the attempt began, in nanoseconds, and what it has printed in its batch.
    log: tuple[int, str] | None = None
    # Whether the task's code may be running.
    runs_code = False
    # In the pools solo and threads, the thread that runs it.
    thread = 0
    # How many processes the kernel had killed for memory when the task began.
    kills_before = 0
    # The tag that the message had in the in-flight record, if it was acknowledged before the task ended.
    early_tag = ''

    # Whether the worker has sent itself a terminate for the call, because all its callers have revoked it.
    is_terminate_sent = False
    # The state in which the task ends because the worker is stopping it.
    stopped_as: str | None = None
    has_ended = False
    # The end that Celery is handling now, or that waits for the code to stop.
    ending: Ending | None = None
    # Whether the task was concluded while it ran its last hooks (`endings/final_hooks.py`).
    is_in_hooks = False
    # Whether celery-batches has stored no result for the call.
    is_unstored = False

    def take_ahead(self) -> None:
        """Admission later marks the call as begun."""
        self.is_ahead = self.has_waited = True

    def join_batch(self, index: int, size: int) -> None:
        self.batch_index, self.batch_size = index, size

    def start_in_batch(self, batch: Batch, index: int, size: int) -> None:
        self.batch, self.runs_code = batch, True
        self.join_batch(index, size)

    def leave_batch(self, *, is_own_run: bool) -> None:
        self.batch, self.runs_code, self.batch_index = None, False, 0 if is_own_run else self.batch_index

    def stop_as(self, state: str) -> None:
        """The first reason counts."""
        self.stopped_as = self.stopped_as or state

    def end(self, ending: Ending) -> None:
        self.has_ended, self.ending = True, ending
        ending.state = self.stopped_as or ending.state

    def conclude(self) -> None:
        """From now on, an acknowledgement or a rejection reaches the broker."""
        self.ending = None


def state_of(request: Request) -> CallState:
    attributes = vars(request)
    state: CallState = attributes.get('arpeggio_state') or attributes.setdefault('arpeggio_state', CallState())
    return state


def begin_new_attempt(request: Request, *, has_run_hooks: bool) -> None:
    """The only way in which a request runs again: alone, after its batch. Any other attempt has a new request."""
    request.time_start = request.worker_pid = request._apply_result = None
    call = state_of(request)
    call.attempt = call.batch = call.batch_key = call.log = None
    call.runs_code, call.is_undecided, call.has_run_hooks = False, True, has_run_hooks
    call.join_batch(0, 1)
