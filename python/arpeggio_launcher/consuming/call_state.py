"""Defines `CallState`: what the worker's main process knows about a call, beyond Celery's request."""

from __future__ import annotations

from typing import TYPE_CHECKING, Hashable

from celery.worker.request import Request

if TYPE_CHECKING:
    from ..attempts.record import Attempt
    from ..batching.overlap import Overlap
    from ..batching.running_batch import RunningBatch


class CallState:
    # The record of the current attempt, from its start on.
    attempt: Attempt | None = None
    # Whether the task's code may be running.
    runs_code = False
    # For a map's batch: what overlaps its transfers with other calls.
    overlap: Overlap | None = None
    # Whether the message was taken while all slots were busy.
    is_ahead = False
    # Whether celery-batches has stored no result for the call.
    is_unstored = False

    # Whether `batch_key` is set. Calls with equal keys may share a batch, and one with None never waits for a batch.
    has_batch_key = False
    batch_key: Hashable = None
    # By the monotonic clock, since when the call waits for a batch.
    waits_since = 0.0
    # The batch in which the call runs now.
    batch: RunningBatch | None = None
    # How many calls share the slot. The one with the index 0 stands for all where a batch counts once.
    batch_size = 1
    batch_index = 0
    # When the attempt began, in nanoseconds, and what it has printed in its batch.
    log: tuple[int, str] | None = None
    # Whether the call runs alone, because its batch ended without an outcome for it.
    is_undecided = False
    # Whether `task_prerun` and `before_start` have run for it in that batch.
    has_run_hooks = False

    def join_batch(self, index: int, size: int) -> None:
        self.batch_index, self.batch_size = index, size

    def leave_batch(self, *, is_own_run: bool) -> None:
        self.batch, self.runs_code, self.batch_index = None, False, 0 if is_own_run else self.batch_index

    def begin_again_alone(self, *, has_run_hooks: bool) -> None:
        self.attempt = self.batch = self.batch_key = self.log = None
        self.runs_code, self.is_undecided, self.has_run_hooks = False, True, has_run_hooks
        self.join_batch(0, 1)


def state_of(request: Request) -> CallState:
    attributes = vars(request)
    state: CallState = attributes.get('arpeggio_state') or attributes.setdefault('arpeggio_state', CallState())
    return state
