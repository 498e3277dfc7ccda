"""Tells running tasks that their pod is stopping, through `self.request.arpeggio_stop_deadline`.

Only the main process gets SIGTERM. It writes the deadline to a file, which forked and spawned processes can read alike.
`worker-image/tasks/stop-notice.ts` does the same.
"""

from __future__ import annotations

import contextlib
import os
import signal
import time
import uuid
from datetime import datetime, timezone
from typing import Any, Callable

from celery.app.task import Context
from celery.exceptions import Reject

from .consuming.in_flight_record import InFlightRecord

FILE_VARIABLE = 'ARPEGGIO_STOP_FILE'


class StopNotice:
    def __init__(self, in_flight: InFlightRecord) -> None:
        self._in_flight = in_flight
        # Spawned processes inherit the variable. The name is random, because /tmp outlives a container.
        self._path = os.environ.setdefault(FILE_VARIABLE, f'/tmp/arpeggio-stop-{uuid.uuid4().hex}')
        self._announced: float | None = None
        self._signals: int | None = None
        Context.arpeggio_stop_deadline = property(lambda _: self.deadline())

    def deadline(self) -> datetime | None:
        try:
            return datetime.fromtimestamp(os.stat(self._path).st_mtime, timezone.utc)
        except OSError:
            return None

    def on_shutdown(self, **_: object) -> None:
        """Runs in Celery's signal handler, so also while a task occupies the main thread."""
        self._announce(time.time() + int(os.environ.get('ARPEGGIO_DRAIN_SECONDS') or 3600))

    def watch_signals(self) -> None:
        """Python runs no signal handler while a task of the pool solo waits in a C call, but it writes to this pipe."""
        self._signals, writing_end = os.pipe()
        for end in (self._signals, writing_end):
            os.set_blocking(end, False)
        signal.set_wakeup_fd(writing_end, warn_on_full_buffer=False)
        os.register_at_fork(after_in_child=lambda: signal.set_wakeup_fd(-1))

    def is_stopping(self) -> bool:
        with contextlib.suppress(BlockingIOError):
            if self._signals is not None and signal.SIGTERM in os.read(self._signals, 1 << 16):
                self.on_shutdown()
        return self._announced is not None

    def read_kill_time(self) -> None:
        """Whoever evicts a pod may give it less than `drainTimeout`. Only the operator sees that."""
        kill_ms = self._announced and self._in_flight.client.get(self._in_flight.kill_time_key)
        if kill_ms:
            self._announce(int(kill_ms) / 1000)

    def _announce(self, deadline: float) -> None:
        """A deadline can only move earlier. It is the time of an empty file, which needs no space on a full disk."""
        if self._announced is not None and self._announced <= deadline:
            return
        self._announced = deadline
        draft = f'{self._path}.{deadline}'
        with contextlib.suppress(OSError), open(draft, 'w'):
            os.utime(draft, (deadline, deadline))
            os.replace(draft, self._path)

    def retry_unless_requeued(self, original: Callable[..., Any], *args: Any, **options: Any) -> Any:
        """With `autoretry_for=(Exception,)`, Celery would count a task's `Reject` as a retry."""
        error = options.get('exc')
        if isinstance(error, Reject) and error.requeue and self.deadline():
            raise error
        return original(*args, **options)

    def close(self) -> None:
        with contextlib.suppress(OSError):
            os.remove(self._path)
