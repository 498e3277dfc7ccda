"""Keeps a prefork slot busy with the batches of a map: the main process fetches and stores while the next call runs.

When a short batch starts, the worker takes one more message, if one waits in the queue. An idle worker would have
taken it already. A thread fetches its large values, and another uploads the large result of the batch before. That
batch ends, and is acknowledged, only when its result is stored.
"""

from __future__ import annotations

import contextlib
import fcntl
import io
import os
import threading
from collections import deque
from typing import Any, Callable

from billiard.einfo import ExceptionInfo
from celery import signals, states
from celery.app.trace import task_has_custom
from celery.worker import state
from celery.worker.request import Request
from celery.worker.worker import WorkController

from ..connections.redis_errors import REDIS_ERRORS
from ..consuming.call_state import state_of
from ..consuming.in_flight_record import InFlightRecord
from ..consuming.intake import Intake, is_shutting_down
from ..consuming.running_tasks import snapshot_of
from ..large_values.arguments import LargeArguments
from ..large_values.memory_files import INPUT, OUTPUT, create_file, map_values
from ..large_values.results import LargeResults
from ..pod import Pod
from ..shared_with_operator import BATCH_HEADER, GIVEN_VALUES_HEADER, ON_LOST_HEADER

# A batch is short if the one before took less. A message that has waited this long returns to its queue.
HOLD_SECONDS = 1
# The end of an upload does not wake Celery's loop, which concludes the batch.
WAKE_SECONDS = 0.005


class Overlap:
    def __init__(
        self,
        pod: Pod,
        intake: Intake,
        in_flight: InFlightRecord,
        arguments: LargeArguments,
        large_results: LargeResults | None,
    ) -> None:
        self._pod, self._intake, self._in_flight = pod, intake, in_flight
        self._arguments, self._large_results = arguments, large_results
        # The tasks whose latest batch was short.
        self._short: set[str] = set()
        # Whether the next request that waits for a slot is the one that was taken ahead.
        self._expects_next = False
        self._files: dict[Request, dict[str, io.FileIO]] = {}
        self._threads: dict[threading.Thread, Request] = {}
        self._uploads: set[Request] = set()
        # The ends that wait for Celery's loop, which alone may call a request's callbacks.
        self._uploaded: deque[tuple[Request, Callable[[Any], Any], Any]] = deque()
        self._worker: WorkController = None
        self._timer: Any = None
        os.register_at_fork(after_in_child=lambda: self._close(list(self._files)))

    def watch_batch(self, process_task: Callable[..., Any], worker: WorkController, request: Request) -> Any:
        """Wraps the call that gives a request its slot."""
        fields = getattr(request, 'request_dict', {})
        if BATCH_HEADER in fields and fields[BATCH_HEADER] == request.task.name and worker.semaphore:
            self._watch(worker, request)
        return process_task(worker, request)

    def notice_next(self, acquire_slot: Callable[..., Any], worker: WorkController, request: Request) -> Any:
        """Wraps the call that makes a request wait for a slot."""
        acquired = acquire_slot(worker, request)
        if self._expects_next:
            self._prepare_next(worker)
        return acquired

    def finish_uploads(self, stop: Callable[..., Any], pool: Any) -> None:
        """Wraps the warm shutdown of the pool."""
        stop(pool)
        for thread, request in list(self._threads.items()):
            if request in self._uploads:
                thread.join()
        self._conclude_uploaded()

    def _watch(self, worker: WorkController, request: Request) -> None:
        call = state_of(request)
        if call.overlap:  # It has waited for a suspect or its rate limit.
            return
        self._worker, call.overlap = worker, self
        is_short = request.task.name in self._short
        if is_short and len(self._uploads) < self._pod.slots and self._may_store_later(request):
            self._create(worker, request, OUTPUT)

    def on_start(self, request: Request) -> None:
        if request in self._uploads:  # The end of a short call may arrive before its start.
            request.worker_pid = None
        elif request.task.name in self._short:
            self._worker.consumer.timer.call_after(0, self._take_next, (self._worker, request))

    def defers_end(self, request: Request, outcome: tuple[Any, Any, Any]) -> bool:
        """Whether a thread stores the result first. The request's `on_success` is then called again."""
        is_short = not outcome[0] and outcome[2] < HOLD_SECONDS
        (self._short.add if is_short else self._short.discard)(request.task.name)
        output = self._files.get(request, {}).get(OUTPUT)
        results = map_values(output) if output and not outcome[0] and not state_of(request).has_ended else {}
        if results:
            # A terminate must not reach the next call of that process.
            request.worker_pid, state_of(request).runs_code = None, False
            self._uploads.add(request)
            self._start(request, self._store, request.task.backend, results, outcome)
        self._clean_up_soon(self._worker)
        return bool(results)

    def _may_store_later(self, request: Request) -> bool:
        """Hooks and the app's own result backend must not learn of a success before its result is stored."""
        has_hook = any(task_has_custom(request.task, name) for name in ('on_success', 'on_failure', 'after_return'))
        is_awaited = has_hook or signals.task_success.receivers or self._pod.keeps_result_store
        # The next call could kill the pod during the upload.
        may_run_again = request.task.acks_late and ON_LOST_HEADER not in request.request_dict
        return bool(self._large_results and may_run_again and not is_awaited)

    def _take_next(self, worker: WorkController, running: Request) -> None:
        intake = self._intake
        if running not in state.active_requests or worker.semaphore.value or not intake.may_take_ahead():
            return
        self._expects_next = True
        if worker.semaphore._waiting:
            self._prepare_next(worker)
        elif not intake.prefetches():
            intake.take_ahead(running)

    def _prepare_next(self, worker: WorkController) -> None:
        self._expects_next, waiting = False, worker.semaphore._waiting
        request = waiting[0][1][0] if waiting else None
        if not isinstance(request, Request) or state_of(request).is_ahead:
            return
        state_of(request).take_ahead()
        with contextlib.suppress(*REDIS_ERRORS):
            self._in_flight.mark_waiting(self._intake.tag_of(request))
        if not self._intake.prefetches():
            worker.consumer.timer.call_after(HOLD_SECONDS, self._give_back, (worker, waiting[0]))
        has_values = self._large_results and GIVEN_VALUES_HEADER in request.request_dict
        file = self._create(worker, request, INPUT) if has_values else None
        if file:
            fcntl.flock(file, fcntl.LOCK_EX)
            self._start(request, self._fetch, file)

    def _give_back(self, worker: WorkController, entry: tuple[Any, ...]) -> None:
        """The running call takes longer than expected, and another worker may be idle by now."""
        waiting, request = worker.semaphore._waiting, entry[1][0]
        if entry in waiting and not is_shutting_down() and not self._intake.give_back([request]):
            waiting.remove(entry)
            state.task_ready(request)

    def _fetch(self, request: Request, file: io.FileIO) -> None:
        with contextlib.suppress(Exception):  # The task then fetches its values itself, and reports the error.
            self._arguments.fetch_ahead(request._context, file)
        fcntl.flock(file, fcntl.LOCK_UN)

    def _store(self, request: Request, backend: Any, results: dict[str, Any], outcome: Any) -> None:
        try:
            assert self._large_results
            reference = self._large_results.upload_handed_over(backend, results)
            if not state_of(request).has_ended:  # It may have been cancelled meanwhile.
                backend.store_result(request.id, reference, states.SUCCESS, request=request._context)
            self._uploaded.append((request, request.on_success, outcome))
        except Exception:
            self._uploaded.append((request, request.on_failure, ExceptionInfo()))

    def _conclude_uploaded(self) -> None:
        while self._uploaded:
            request, conclude, outcome = self._uploaded.popleft()
            state_of(request).overlap = None
            self._uploads.discard(request)
            if not state_of(request).has_ended:
                conclude(outcome)

    def _create(self, worker: WorkController, request: Request, name: str) -> io.FileIO | None:
        with contextlib.suppress(AttributeError, ValueError):  # The system has no such files, or refuses one.
            file = create_file(request.delivery_info, name)
            self._files.setdefault(request, {})[name] = file
            self._clean_up_soon(worker)
            return file
        return None

    def _start(self, request: Request, target: Callable[..., None], *args: object) -> None:
        thread = threading.Thread(target=target, args=(request, *args), name='arpeggio-overlap', daemon=True)
        self._threads[thread] = request
        thread.start()

    def _clean_up_soon(self, worker: WorkController, seconds: float = WAKE_SECONDS) -> None:
        """Freeing a large file takes milliseconds, so it waits until the next call is on its way."""
        if self._timer:
            self._timer.cancel()
        self._timer = worker.consumer.timer.call_after(seconds, self._clean_up, (worker,))

    def _clean_up(self, worker: WorkController) -> None:
        self._threads = {thread: request for thread, request in self._threads.items() if thread.is_alive()}
        self._conclude_uploaded()
        in_use = {*self._threads.values(), *snapshot_of(state.reserved_requests)}
        self._close([each for each in self._files if each not in in_use])
        if any(each in self._uploads or each not in state.reserved_requests for each in self._threads.values()):
            self._clean_up_soon(worker)
        elif self._files:  # Their requests may end without a return, or be given back.
            self._clean_up_soon(worker, HOLD_SECONDS)

    def _close(self, requests: list[Request]) -> None:
        for request in requests:
            for file in self._files.pop(request).values():
                file.close()
