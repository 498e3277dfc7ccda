"""The pool's job for a batch: it begins each call, runs the function for parts of the batch, and ends each call.

The job is a series of stages, each with the whole time limit: the hooks of one call, a shared run, or a call's own run
in Celery's tracer. It writes them to the journal. If it is interrupted, `running_batch.py` runs the open calls alone.
"""

from __future__ import annotations

import contextlib
import contextvars
import functools
import os
import pickle
import time
from typing import Any, Callable, Iterator, NamedTuple

from celery import current_app, signals, states, uuid
from celery.app import trace
from celery.exceptions import SoftTimeLimitExceeded

from ..full_redis.time_limits import end_gevent_limit
from ..kept_logs.capture import keeps_success
from ..memory.failed_tasks import free_variables
from ..memory.halves import Halves
from ..memory.task_garbage import TaskScope
from ..pod_status import log
from .call_variables import agreed_by, assign, is_equal
from .calls import Call, has_first_hooks, send_signal
from .journal import Journal
from .shared_runs import NeedsOwnRun, SharedRequest, SharedRuns


class Order(NamedTuple):
    """What the main process gives the job."""

    # The fields and the embedded signatures of each call.
    messages: list[tuple[dict[str, Any], Any]]
    # Whether an earlier job has run `before_start` for these calls.
    has_begun: bool
    journal_path: str
    # The shorter of the time limits that the pool enforces.
    limit: float | None
    is_fast: bool
    wants_reprs: bool


class Interrupted(BaseException):
    pass


def run_batch(name: str, _id: str, order: Order) -> None:
    """Its first two parameters are those of Celery's job, which the pool `asyncio` reads."""
    with contextlib.closing(Journal(order.journal_path)) as journal, TaskScope():
        os.unlink(order.journal_path)
        # The signal of a soft limit or a terminate may also arrive between two stages.
        with contextlib.suppress(Interrupted, SoftTimeLimitExceeded):
            BatchJob(current_app.tasks[name], order, journal).run()
    end_gevent_limit()


class BatchJob:
    def __init__(self, task: Any, order: Order, journal: Journal) -> None:
        self._task = task
        self._order = order
        self._journal = journal
        self._runs: SharedRuns = task.arpeggio_shared_runs
        self._parts = self._runs.parts
        self._calls = [Call(task, index, *message) for index, message in enumerate(order.messages)]

    def run(self) -> None:
        try:
            for calls in self._begin():
                halves = Halves(calls, is_bounded=True)
                for part in halves:
                    wanted = [call for call in part if call.index not in self._journal.withdrawn]
                    if wanted and not self._run_part(wanted):
                        self._journal.add('split')
                        halves.split(wanted)
        finally:
            self._journal.read()
            for call in self._calls:
                is_cut_off = not call.end and call.index in self._journal.withdrawn
                if is_cut_off and (call.has_begun or call.skips_before_start or not has_first_hooks(self._task)):
                    call.postrun = call.postrun or {'retval': None, 'state': None}
                call.close()

    def _begin(self) -> list[list[Call]]:
        """Returns the calls that their hooks accept, in groups that may share a run."""
        if self._order.has_begun or not has_first_hooks(self._task):
            for call in self._calls:
                call.skips_before_start = self._order.has_begun
            return [self._calls]
        groups: list[tuple[object, list[Call]]] = []
        for call in self._calls:
            if not self._enter([call]):
                continue
            with self._logging([call]):
                call.begin()
            if call.refusal is not None:
                self._finish(call)
                call.close()
                continue
            # Otherwise the hook must run again in another job, which has only the message.
            if call.has_sent_arguments and not call.has_variables and trace.task_has_custom(self._task, 'before_start'):
                self._journal.add('begun', call.index)
            effect = self._effect_of_hooks(call)
            group = next((calls for each, calls in groups if is_equal(each, effect)), None)
            if group is None:
                groups.append((effect, [call]))
            else:
                group.append(call)
        for variables in filter(None, (call.variables for call in self._calls)):
            variables.add_untraced()
        if len(groups) > 1:
            self._journal.add('split')
            _explain_groups(self._task.name)
        return [calls for _, calls in groups]

    def _effect_of_hooks(self, call: Call) -> object:
        """Calls share a run only if this is equal, because the function may depend on it."""
        further: object = None if call.has_sent_arguments else call
        if further:
            with contextlib.suppress(Exception):
                further = pickle.dumps(self._task.arpeggio_split(call.args, call.kwargs)[1:])
        return further, call.variables and call.variables.of_before_start

    def _run_part(self, calls: list[Call]) -> bool:
        """Returns False if a shared run has decided nothing."""
        calls = self._enter(calls)
        if len(calls) > 1:
            error = _with_prerun_variables(calls, self._run_shared)
            if error is not None:
                free_variables(error)
                return False
        elif calls:
            with self._signals_of_run(calls) if calls[0].has_begun else contextlib.nullcontext():
                self._finish(calls[0])
        for call in calls:
            if call.postrun and self._enter([call]):
                call.close()
        return True

    def _run_shared(self, calls: list[Call]) -> Exception | None:
        task, parts, began = self._task, self._parts, time.monotonic()
        with self._signals_of_run(calls) as (request, outcome):
            error = None
            with self._logging(calls):
                try:
                    assign(calls[0].variables.of_before_start if calls[0].variables else {})
                    values = self._runs.run(request, calls)
                except Exception as raised:
                    error = raised
                    outcome.update(retval=error, state=states.FAILURE)
            if parts and parts.dead_contexts.check(task, 'a batch', error):
                raise Interrupted
            self._check_time(self._journal.stage_began_at)
            if error is None:
                outcome.update(retval=values, state=states.SUCCESS)
                self._report_success(calls, values, began)
            else:
                refused = self._refusal_of(calls, error, began)
                if refused is None:
                    return error
                values = [refused] * len(calls)
            for call, value in zip(calls, values):
                call.value = value
                call.traceback = value.__traceback__ if isinstance(value, Exception) else None
            calls = self._enter(calls)
            if parts:
                parts.batch_results.store(task, calls, time.monotonic() - began, self._order.wants_reprs)
                self._report([call for call in calls if call.end])
            for call in calls:
                if not call.end and self._enter([call]):
                    self._finish(call)
        return None

    def _report_success(self, calls: list[Call], values: list[Any], began: float) -> None:
        if self._parts:
            self._parts.replacement.has_succeeded = True
            accepted = [call.request for call, value in zip(calls, values) if not isinstance(value, Exception)]
            self._parts.throttle.report_success(self._task, accepted, began)

    def _refusal_of(self, calls: list[Call], error: Exception, began: float) -> Exception | None:
        """A batch that an API has refused returns whole, also if the function has asked for a retry because of that."""
        cause = error.__context__ if isinstance(error, NeedsOwnRun) else error
        requests = [call.request for call in calls]
        return self._parts.throttle.refusal_of(self._task, requests, began, cause) if self._parts else None

    def _finish(self, call: Call) -> None:
        with self._logging([call]):
            call.trace(trace.fast_trace_task if self._order.is_fast else trace.trace_task_ret)
        self._report([call])

    def _report(self, calls: list[Call]) -> None:
        parts, ends = self._parts, []
        for call in calls:
            if parts:
                parts.final_hooks.note_traced(call.fields, call.end)
            is_kept = (
                parts
                and call.log
                and (call.end[0] or keeps_success(parts.pod, call.request.id, call.fields, call.began_ns))
            )
            ends.append((call.index, call.end, (call.began_ns, call.log) if is_kept else None, call.is_own_run()))
        # Without this record, the main process concludes the call from its note in `endings/final_hooks.py`.
        with contextlib.suppress(pickle.PickleError, TypeError, AttributeError):
            self._journal.add('ends', pickle.dumps(ends))

    def _enter(self, calls: list[Call]) -> list[Call]:
        """Starts a stage, and returns those of the calls that are not terminated."""
        journal, before, now = self._journal, self._journal.stage_began_at, time.monotonic()
        self._check_time(before)
        if self._parts and self._parts.intake.has_stopped:  # The process is being replaced.
            raise Interrupted
        if self._order.limit:
            self._runs.restart_limits()
        journal.add('stage', [call.index for call in calls], now)
        # If the last stage is in time even now, the main process sees the restart before it would kill the job.
        self._check_time(before)
        if journal.is_stopped:
            raise Interrupted
        stage = set(journal.stage)
        return [call for call in calls if call.index in stage]

    def _check_time(self, began_at: float) -> None:
        """The function may have caught the signal of its soft limit, or may return just before it is killed."""
        if began_at and self._order.limit and time.monotonic() - began_at >= self._order.limit:
            raise Interrupted

    @contextlib.contextmanager
    def _signals_of_run(self, calls: list[Call]) -> Iterator[tuple[SharedRequest, dict[str, Any]]]:
        """Apps prepare a run in `task_prerun` and clean up in `task_postrun`, which each call gets only once."""
        task, request = self._task, SharedRequest(self._task, calls)
        outcome = {'retval': None, 'state': None}
        if signals.task_prerun.receivers:
            send_signal(trace.send_prerun, task, request)
        try:
            yield request, outcome
        finally:
            if signals.task_postrun.receivers:
                send_signal(trace.send_postrun, task, request, **outcome)
                if len(calls) > 1 and outcome['state'] != states.SUCCESS:
                    # A receiver that skips signals without an id must roll back too, or the next run would commit.
                    request.id = uuid()
                    send_signal(trace.send_prerun, task, request)
                    send_signal(trace.send_postrun, task, request, **outcome)

    @contextlib.contextmanager
    def _logging(self, calls: list[Call]) -> Iterator[None]:
        capture = self._parts and self._parts.capture
        with capture.collect(self._task, calls[0].fields) if capture else contextlib.nullcontext([]) as texts:
            yield
        for call in calls if texts else ():
            call.log += texts[0]


def _with_prerun_variables(calls: list[Call], run: Callable[[list[Call]], Any]) -> Any:
    """The run's own `task_prerun` follows, but a receiver may skip that."""
    shared = agreed_by([call.variables.of_prerun if call.variables else {} for call in calls])
    if not (shared or calls[0].has_variables):
        return run(calls)
    context = contextvars.copy_context()
    context.run(assign, shared)
    return context.run(run, calls)


@functools.lru_cache(maxsize=None)
def _explain_groups(name: str) -> None:
    log(
        f'a batch of {name} is split, because its hooks give its calls different arguments, context variables or '
        'thread-local attributes: keep what belongs to one call in attributes of self.request'
    )
