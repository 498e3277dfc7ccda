"""Polls Redis once a second for each deduplicated (`unique`) call that this worker runs.

With `unique`, one of several equal calls runs, and the others wait for its outcome. A thread of the main process polls,
and does three things. It copies the progress of the running call to the waiting ones. If the call has used
`self.replace`, it renews the lease that shows that the replacement is alive. If the call was revoked for all callers,
it terminates the call's tasks. A task that ends within a second is never polled.
"""

from __future__ import annotations

import json
import os
import threading
import time
from dataclasses import dataclass, field
from datetime import datetime, timezone
from typing import Any, Callable

from celery import Task, states
from celery.backends.base import DisabledBackend
from celery.worker.request import Request
from kombu.pidbox import Node
from kombu.utils.functional import maybe_list

from .. import shared_with_operator as shared
from ..consuming.attempt import CONTINUING_STATES
from ..consuming.call_state import state_of
from ..consuming.in_flight_record import InFlightRecord
from ..ending import Ending
from ..pod import Pod
from ..pod_status import log
from .awaiting_calls import LAST, AwaitingCall, awaiting_calls_of, is_awaited
from .outcome import NotShared, Outcome
from .state_copies import copy_state, store_revoked

POLL_SECONDS = shared.PRIMARY_POLL_MS / 1000
# The thread pauses after each batch of polls, so that it takes a fifth of the process's time at most.
PAUSE_SECONDS, BATCH_SECONDS = 0.2, 0.05

ReportEnd = Callable[[Task, AwaitingCall, 'Outcome | NotShared'], None]


@dataclass
class Watch:
    call: AwaitingCall
    task: Task
    due_at: float
    running: set[Request] = field(default_factory=set)
    # Whether a task of the call has ended here since the last poll.
    was_active: bool = False


class Watcher:
    def __init__(self, in_flight: InFlightRecord, report_end: ReportEnd) -> None:
        self._prefix = in_flight.prefix
        self._poll = in_flight.client.register_script(shared.POLL_PRIMARY_LUA)
        self._revoke = in_flight.client.register_script(shared.REVOKE_UNIQUE_LUA)
        self._report_end = report_end
        # By header and id, in the order in which they are due.
        self._watches: dict[tuple[str, str], Watch] = {}
        self._lock = threading.Lock()
        self._thread: threading.Thread | None = None
        self._last_error = ''

    def on_start(self, request: Request) -> None:
        if is_awaited(request.request_dict):
            with self._lock:
                for call in awaiting_calls_of(request.request_dict):
                    self._watch(call, request.task).running.add(request)

    def on_end(self, request: Request, ending: Ending) -> None:
        """A call stays watched while it waits for its retry or its replacement, when no other worker may know of it."""
        with self._lock:
            for call in awaiting_calls_of(request.request_dict):
                watch = self._watch(call, request.task)
                watch.running.discard(request)
                watch.was_active = True
                if call.role == LAST and ending.state not in CONTINUING_STATES and not watch.running:
                    del self._watches[call[:2]]

    def handle_command(
        self, handle: Callable[..., Any], node: Node, method: str, arguments: dict[str, Any] | None = None
    ) -> Any:
        """Turns `revoke_unique` into Celery's `revoke` of the primary call."""
        if method != shared.REVOKE_UNIQUE_COMMAND:
            return handle(node, method, arguments)
        given = maybe_list((arguments or {}).get('task_id'))
        if not given or not all(isinstance(each, str) for each in given):
            raise ValueError(f"{method} has the arguments {arguments!r}; give {{'task_id': <the id of a call>}}")
        ids = [found.decode() for each in given for found in self._revoke(args=[self._prefix, each])]
        return node.handle('revoke', {'terminate': True, **(arguments or {}), 'task_id': ids})

    def _watch(self, call: AwaitingCall, task: Task) -> Watch:
        if not self._thread:
            self._thread = threading.Thread(target=self._poll_for_ever, daemon=True)
            self._thread.start()
        if call[:2] not in self._watches:
            if len(self._watches) >= shared.MAX_WATCHED_CALLS:
                idle = next((key for key, watch in self._watches.items() if not watch.running), call[:2])
                self._watches.pop(idle, None)
            self._watches[call[:2]] = Watch(call, task, time.monotonic() + POLL_SECONDS)
        return self._watches[call[:2]]

    def _poll_for_ever(self) -> None:
        while True:
            time.sleep(PAUSE_SECONDS)
            deadline = time.monotonic() + BATCH_SECONDS
            while time.monotonic() < deadline and self._poll_next():
                pass

    def _poll_next(self) -> bool:
        """Returns whether a call was due."""
        with self._lock:
            watch = next(iter(self._watches.values()), None)
            if not watch or watch.due_at > time.monotonic():
                return False
            key, running = watch.call[:2], list(watch.running)
            is_active, watch.was_active = watch.was_active or bool(running), False
            watch.due_at = time.monotonic() + POLL_SECONDS
            self._watches[key] = self._watches.pop(key)
        try:
            poll = json.loads(self._poll(args=[self._prefix, *key, 'Active' if is_active else 'Idle']))
            with self._lock:
                # A primary call that runs on another worker is watched there.
                if poll['status'] in ('Ended', 'Running') and not is_active and not watch.running:
                    self._watches.pop(key, None)
            self._act(watch, poll, running)
        except Exception as error:  # The next poll tries again.
            if repr(error) != self._last_error:
                self._last_error = repr(error)
                log(f'the state of the unique task {watch.call.id} could not be shared with its callers: {error!r}')
        return True

    def _act(self, watch: Watch, poll: dict[str, Any], running: list[Request]) -> None:
        task, call = watch.task, watch.call
        if poll.get('merged'):
            copy_state(task.backend, call.id, poll['merged'])
        if poll['status'] == 'Revoked':
            if 'replacedAt' in poll:
                store_revoked(task.backend, call.id)
            self._terminate(task, running)
        elif 'replacedAt' in poll and not running:
            outcome = _stored_outcome(task, call.id, poll['replacedAt'])
            if outcome:
                self._report_end(task, call, outcome)

    def _terminate(self, task: Task, running: list[Request]) -> None:
        """Terminates by remote control: only Celery's loop can be sure that a process has not started another task."""
        for request in running:
            if not state_of(request).is_terminate_sent:
                task.app.control.revoke(request.id, terminate=True, destination=[Pod(os.environ).node_name])
                state_of(request).is_terminate_sent = True


def _stored_outcome(task: Task, primary_id: str, replaced_at_ms: int) -> Outcome | NotShared | None:
    """The result of a replacement whose last task ran on a worker that reports no end, such as one outside any pool."""
    if isinstance(task.backend, DisabledBackend):
        return None
    meta = task.backend.get_task_meta(primary_id, cache=False)
    done = meta.get('date_done')
    if meta['status'] not in (states.SUCCESS, states.FAILURE) or not done:
        return None
    done = datetime.fromisoformat(done) if isinstance(done, str) else done
    # An id may be reused, and still have the result of its former task.
    if (done if done.tzinfo else done.replace(tzinfo=timezone.utc)).timestamp() * 1000 < replaced_at_ms:
        return None
    if meta.get('arpeggio_value'):
        return NotShared('it is in the store for large values')
    return Outcome(primary_id, meta['status'], meta['result'], meta.get('traceback'))
