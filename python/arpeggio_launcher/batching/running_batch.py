"""Follows a batch's job from the main process, and passes on to each request only what concerns its own call.

A time limit or a death ends a call only if the job was running that call's own code. Every other open call is
undecided, and runs again alone.
"""

from __future__ import annotations

import contextlib
import os
import pickle
import tempfile
import threading
import time
import traceback
import weakref
from typing import Any, Callable

from billiard.einfo import ExceptionInfo
from celery.exceptions import TimeLimitExceeded
from celery.platforms import signals
from celery.worker import state
from celery.worker.request import Request

from ..consuming.batch_load import batch_load
from ..consuming.call_state import state_of
from ..consuming.running_tasks import unsettled_requests
from ..ending import error_in
from ..endings.watched_request import conclude_if_ended
from ..pod_status import log
from ..raised_errors import brief
from ..user_app.time_limits import time_limits_of
from .batch_job import Order, run_batch
from .journal import Journal

# Receives a batch whose job has ended, and its undecided calls, each with whether its `before_start` has run.
OnEnd = Callable[['RunningBatch', 'list[tuple[Request, bool]]'], None]


class RunningBatch:
    def __init__(self, requests: list[Request], on_end: OnEnd, folder: str | None = None) -> None:
        """Raises OSError if no file can be created in the folder."""
        self.requests = requests
        self.began_at = time.monotonic()
        # The shorter time limit, and whether a shared run has reached it.
        self.limit: float | None = None
        self.has_timed_out = False
        self._on_end: OnEnd | None = on_end
        self._open = dict(enumerate(requests))
        # The call to which the job's time limit or death belongs.
        self._blamed: Request | None = None
        self._hard_limit = 0.0
        # Except with prefork, the job may end while Celery's loop still concludes the calls that it has collected.
        self._lock = threading.RLock()
        file, self._path = tempfile.mkstemp(prefix='arpeggio-batch-', dir=folder)
        os.close(file)
        self._journal = Journal(self._path)

    def submit(self, pool: Any, *, enforces_limits: bool, wants_reprs: bool) -> None:
        first, task = self.requests[0], self.requests[0].task
        for index, request in self._open.items():
            state_of(request).start_in_batch(self, index, len(self.requests))
        if not pool.uses_semaphore:  # Only prefork drops the jobs that have not begun when a connection ends.
            unsettled_requests.update(self.requests)
        limits = time_limits_of(task, first.time_limits)
        self._hard_limit = limits.hard or 0
        self.limit = min(filter(None, limits), default=None) if enforces_limits else None
        messages = [(each.request_dict, each._payload[2]) for each in self.requests]
        has_begun, is_fast = state_of(first).has_run_hooks, task.app.use_fast_trace_task
        batch_load.start(self, self.requests)
        job = pool.apply_async(
            run_batch,
            args=(task.name, first.id, Order(messages, has_begun, self._path, self.limit, is_fast, wants_reprs)),
            accept_callback=self._on_accepted,
            timeout_callback=self._on_timeout,
            error_callback=self._on_failure,
            callback=self._on_return,
            soft_timeout=first.time_limits[1] or task.soft_time_limit,
            timeout=first.time_limits[0] or task.time_limit,
        )
        for request in self._open.values():
            request._apply_result = None if job is None else weakref.ref(job)

    def collect(self) -> None:
        """Concludes the calls that have ended, so that a slow neighbour does not keep their messages."""
        before = self._journal.stage_began_at
        self._journal.read()
        if self._journal.is_split and self._journal.stage_began_at != before:
            for each in list(self._open.values()):  # The changed event restarts the operator's clock for a step.
                each.arpeggio_conclusion.attempts.on_split(each)
        while self._journal.ends:
            # Another thread may take the last list, and an app's exception may not be readable here.
            with self._lock, contextlib.suppress(Exception):
                for index, end, kept_log, is_own_run in pickle.loads(self._journal.ends.pop(0)):
                    request = self._release(index, is_own_run)
                    if request:
                        state_of(request).log = kept_log
                        _tell(request.on_success, end)

    def withdraw(self, request: Request, signal: object) -> bool:
        """Handles a terminate. Returns False if the job runs the call's code, and so is to get the signal."""
        index = self.requests.index(request)
        with contextlib.suppress(OSError, ValueError):
            self._journal.add('terminate', index)
        self.collect()
        if index not in self._open:
            return True
        if index in self._journal.stage or index not in self._journal.withdrawn:
            batch_load.leave(self, request)
            return False
        self._release(index)
        request._announce_revoked('terminated', True, signals.signum(signal or 'TERM'), False)
        return True

    def close(self) -> None:
        self._on_end = None
        self._journal.close()
        with contextlib.suppress(FileNotFoundError):  # The job has removed it, if it has begun.
            os.unlink(self._path)
        batch_load.end(self)
        for request in self._open.values():
            state_of(request).batch = None

    def _on_accepted(self, *args: Any, **kwargs: Any) -> None:
        for request in self.requests:
            # With prefork, the end of a short job may arrive before its start.
            if state_of(request).batch is self or state_of(request).has_ended:
                request.on_accepted(*args, **kwargs)

    def _on_return(self, escaped: tuple[int, ExceptionInfo, float] | None) -> None:
        if escaped:  # See `endings/escaped_errors.py`.
            self._on_failure(escaped[1])
        else:
            self._end(blames_after=float('inf'))

    def _on_timeout(self, soft: bool, timeout: float) -> None:
        if soft:
            self._journal.read()
            request = self._open.get(self._journal.stage[0]) if len(self._journal.stage) == 1 else None
        else:
            self._end(blames_after=self._hard_limit)
            request = self._blamed
        if request:
            _tell(request.on_timeout, soft, timeout)

    def _on_failure(self, info: ExceptionInfo) -> None:
        error = error_in(info)
        if self._on_end and len(self.requests) > 1:
            log(f'a batch of {self.requests[0].name} has ended with {brief(error)}; its open calls run again alone')
        self._end(blames_after=self._hard_limit if isinstance(error, TimeLimitExceeded) else 0)
        if self._blamed:
            _tell(self._blamed.on_failure, info)

    def _end(self, blames_after: float) -> None:
        """The latest stage is to blame if it ran one call's code, and has lasted for `blames_after` seconds."""
        on_end, self._on_end, journal = self._on_end, None, self._journal
        if on_end is None:  # Prefork reports a time limit twice.
            return
        with contextlib.suppress(OSError):
            journal.add('stop')
        with self._lock:
            self.collect()
        seconds = time.monotonic() - journal.stage_began_at
        self.has_timed_out = len(journal.stage) > 1 and bool(self.limit and seconds >= self.limit)
        # A cold shutdown, or the cancel of any call, ends the job whichever call it runs.
        is_stopped = state.should_terminate is not None or any(
            state_of(x).stopped_as for x in list(self._open.values())
        )
        blamed = journal.stage[0] if len(journal.stage) == 1 and seconds >= blames_after and not is_stopped else None
        undecided = []
        for index, request in list(self._open.items()):
            if state_of(request).has_ended or state_of(request).stopped_as:
                self._release(index)
                request.arpeggio_conclusion.on_code_stopped(request)
            elif index != blamed:
                self._leave(index, is_split=True)
                state_of(request).batch = None
                if not conclude_if_ended(request):
                    undecided.append((request, index in journal.begun))
        on_end(self, undecided)
        # Prefork kills the process only after its callbacks, so the blamed call comes last, and may have ended by now.
        self.collect()
        self._blamed = None if blamed is None else self._release(blamed)
        self.close()

    def _leave(self, index: int, *, is_split: bool) -> Request | None:
        request = self._open.pop(index, None)
        if request:
            batch_load.leave(self, request)
            if is_split:
                request.arpeggio_conclusion.attempts.on_split(request)
        return request

    def _release(self, index: int, is_own_run: bool = True) -> Request | None:
        """Returns the request, which ends as any other from now on. None if it has left the batch already."""
        request = self._leave(index, is_split=self._journal.is_split)
        if request:
            state_of(request).leave_batch(is_own_run=is_own_run)
            if not request.task.acks_late:
                request.acknowledge()
        return request


def _tell(callback: Callable[..., Any], *args: Any) -> None:
    """An error in the handling of one call's end must not keep the others from ending."""
    try:
        callback(*args)
    except Exception:
        log(f'Celery could not handle the end of a call in a batch: {traceback.format_exc()}')
