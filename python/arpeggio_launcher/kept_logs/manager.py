"""Collects the output of task attempts from their shared ring buffers (`slots.py`), and passes it to `sender.py`.

It saves a log when an attempt ends, periodically while it runs, and after a container restart. Everything except `join`
runs in the worker's main process.
"""

from __future__ import annotations

import time
import zlib
from typing import TYPE_CHECKING, Any

from billiard.exceptions import WorkerLostError

from .. import shared_with_operator as shared
from ..cluster_clock import cluster_clock
from ..connections.servers import Servers
from ..consuming.call_state import state_of
from ..consuming.running_tasks import requests_in_work
from ..pod import Pod
from .capture import SLOTS_OF_PROCESS, Capture, keeps_success
from .sender import LogSender
from .slots import Label, Slot, Slots, label_of, make_slots, open_slots, remove_slots

if TYPE_CHECKING:
    from celery.worker.request import Request
    from redis import Redis

    from ..ending import Ending

# The state of a log, by the state of the attempt. Any other state is a success.
STATES = {'Raised': 'Failed', 'Rejected': 'Failed', 'Retrying': 'Retried', 'Requeued': 'Requeued', 'Stopped': 'Revoked'}
AGAIN_SECONDS = 5
# For attempts whose end is on its way to the main process, and for processes that the app adds.
SPARE_SLOTS = 16
# A slot is freed after this many consecutive checks in which the worker did not know its task.
ORPHAN_CHECKS = 10


class LogManager:
    def __init__(self, pod: Pod, servers: Servers, client: Redis) -> None:
        self.capture = Capture(pod)
        self._pod = pod
        # The folder may be a volume that several pods share.
        server = zlib.crc32(servers.results_url.rpartition('@')[2].encode())
        self._path = f'{pod.state_folder}/arpeggio-logs-{pod.uid}-{server:x}'
        self._sender = LogSender(client, servers.results_prefix, pod.namespace)
        self._slots: Slots | None = None
        # By the start of their attempts: the logs that were saved while they ran, each with the bytes written by then.
        self._saved: dict[int, tuple[int, dict[str, Any]]] = {}
        self._orphans: dict[int, int] = {}

    def begin(self) -> None:
        """Call this before the pool starts.

        It first saves the last container's logs, as a task may kill this one too.
        """
        if self._pod.keep_logs == 'None':
            return
        earlier = open_slots(self._path)
        for slot in earlier.held() if earlier else ():
            self._sender.add(self._log_in(slot, 'Lost'))
        self._sender.send()
        each = SLOTS_OF_PROCESS if self._pod.pool_type == 'prefork' else 1
        self._slots = make_slots(self._path, each * self._pod.slots + SPARE_SLOTS)
        self.capture.listen(self._slots)

    def join(self) -> None:
        """Attaches a pool process that was spawned, not forked, to the slots."""
        slots = open_slots(self._path)
        if slots:
            self.capture.listen(slots)

    def on_end(self, request: Request, ending: Ending) -> None:
        if not self._slots or (ending.state in ('Returned', 'Unstored') and not self._may_keep_success(request)):
            return
        start, of_batch = _label_start(request), state_of(request).log
        own = [slot for slot in self._slots.held() if slot.raw_label().startswith(start)]
        state = 'Lost' if isinstance(ending.error, WorkerLostError) else STATES.get(ending.state, 'Succeeded')
        if of_batch:
            (began_ns, text), fields = of_batch, request.request_dict
            label = Label(request.id, fields.get('retries') or 0, request.task.name)
            stored_log = self._log_of(label, began_ns, text, len(text.encode()), state)
        elif own:
            slot = min(own, key=lambda each: each.began_ns)
            began_ns, stored_log = slot.began_ns, self._log_in(slot, state)
            slot.free()
        else:
            return
        if state != 'Succeeded' or keeps_success(self._pod, request.id, request.request_dict, began_ns):
            self._sender.add(stored_log)

    def send_for_ever(self) -> None:
        saved_at = time.monotonic()
        while self._slots:
            time.sleep(shared.SEND_LOGS_MS / 1000 if self._sender.send() else AGAIN_SECONDS)
            if (time.monotonic() - saved_at) * 1000 >= shared.SAVE_RUNNING_LOGS_MS:
                saved_at = time.monotonic()
                self._save_running(time.time_ns() - shared.SAVE_RUNNING_LOGS_MS * 500_000)
                self._free_orphans()

    def close(self) -> None:
        if self._slots:
            self._save_running(time.time_ns())
            self._sender.send()
            remove_slots(self._path)

    def _may_keep_success(self, request: Request) -> bool:
        """Spares short tasks the search of the slots. The main process may learn late that a task has begun."""
        attempt = state_of(request).attempt
        if self._pod.keep_logs or not (attempt and (attempt.step or attempt.replaced_step)):
            return self._pod.keep_logs == 'All'
        return bool(cluster_clock.now_ms() - attempt.event['beganAtMs'] > shared.LONG_STEP_MS / 10)

    def _held(self) -> list[Slot]:
        return list(self._slots.held()) if self._slots else []

    def _save_running(self, began_before_ns: int) -> None:
        """Saves the logs of running attempts, in case the whole pod disappears without warning."""
        before, self._saved = self._saved, {}
        for slot in self._held():
            saved, written = before.pop(slot.began_ns, None), slot.written()
            if slot.began_ns < began_before_ns and (saved is None or saved[0] != written):
                stored_log = self._log_in(slot, 'Unfinished')
                if slot.is_held():  # Otherwise the text may be that of the next attempt.
                    self._sender.add(stored_log)
                    saved = (written, {**stored_log, 'text': ''})
            if saved:
                self._saved[slot.began_ns] = saved
        for _, removal in before.values():
            self._sender.add(removal)

    def _free_orphans(self) -> None:
        """A task may write its first line after the worker has ended it."""
        held = self._held()
        known = tuple(map(_label_start, requests_in_work())) if held else ()
        orphans = [slot for slot in held if not slot.raw_label().startswith(known)]
        self._orphans = {slot.began_ns: self._orphans.get(slot.began_ns, 0) + 1 for slot in orphans}
        for slot in orphans:
            if self._orphans[slot.began_ns] >= ORPHAN_CHECKS:
                self._saved.pop(slot.began_ns, None)  # What was saved of it stays.
                slot.free()

    def _log_in(self, slot: Slot, state: str) -> dict[str, Any]:
        return self._log_of(slot.label(), slot.began_ns, slot.text(), slot.written(), state)

    def _log_of(self, label: Label, began_ns: int, text: str, written: int, state: str) -> dict[str, Any]:
        return {
            **label._asdict(),
            'beganAtMs': began_ns // 1_000_000,
            'savedAtMs': int(time.time() * 1000),
            'pod': self._pod.name,
            'pool': self._pod.worker_pool,
            'state': state,
            'isCut': written > shared.MAX_LOG_BYTES,
            'text': text.encode()[-shared.MAX_LOG_BYTES :].decode(errors='ignore'),
        }


def _label_start(request: Request) -> bytes:
    return label_of(request.id, request.request_dict.get('retries'), '')
