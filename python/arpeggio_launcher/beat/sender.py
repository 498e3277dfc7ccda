"""Sends the due runs of beat: holds the lease, advances each entry's cursor, and retries while a server is unreachable.

`guarded_scheduler.py` calls it. It knows nothing about the scheduler.
"""

from __future__ import annotations

import contextlib
import time
from dataclasses import dataclass
from typing import Callable, Sequence

from ..connections.redis_errors import REDIS_ERRORS
from ..pod_status import log, mark_online
from .capture import Captured
from .cursor import Cursor, as_failed, as_sent, cursor_in
from .publisher import Publisher, messages_in
from .state_store import EMPTY_BATCH, MessageBatch, StateStore, Superseded

PAUSE_SECONDS = 1
STILL_WAITING = 'RabbitMQ has not yet accepted the previous run'


@dataclass
class _Unconfirmed:
    """The run of an entry in the outbox."""

    text: str
    messages: list[Captured]
    may_be_copy: bool


class Sender:
    """Methods raise `Superseded` and `REDIS_ERRORS`. After either, call `forget`."""

    def __init__(self, state_store: StateStore, publisher: Publisher, check_for_exit: Callable[[], None]) -> None:
        """`check_for_exit` is called before each wait, and raises `SystemExit` if the process has to end."""
        self.cursors: dict[str, Cursor] = {}
        self._state_store = state_store
        self._publisher = publisher
        self._check_for_exit = check_for_exit
        self._texts: dict[str, str] = {}
        self._outbox: dict[str, _Unconfirmed] = {}
        self._is_loaded = False
        self._problem = ''

    def hold(self) -> bool:
        """Renews the lease. Returns True if the cursors were reloaded."""
        try:
            was_free = self._state_store.hold(self._problem)
        except Superseded:
            mark_online()
            raise
        mark_online()
        if self._is_loaded and not was_free:
            return False
        self._texts = self._state_store.read('cursors')
        cursors = {name: cursor_in(text) for name, text in self._texts.items()}
        self.cursors = {name: cursor for name, cursor in cursors.items() if cursor}
        stored = self._state_store.read('outbox').items()
        self._outbox = {name: _Unconfirmed(text, messages_in(text), may_be_copy=True) for name, text in stored}
        self._is_loaded = True
        return True

    def forget(self) -> None:
        self._is_loaded = False

    def release(self) -> None:
        with contextlib.suppress(Superseded, *REDIS_ERRORS):
            self._state_store.release()

    def move(self, name: str, cursor: Cursor | None, batch: MessageBatch = EMPTY_BATCH) -> None:
        if cursor == self.cursors.get(name):
            return
        text = cursor.text() if cursor else ''
        self._state_store.move(name, self._texts.get(name, ''), text, batch)
        if cursor:
            self._texts[name], self.cursors[name] = text, cursor
        else:
            del self._texts[name], self.cursors[name]

    def send(self, name: str, cursor: Cursor, messages: Sequence[Captured]) -> None:
        """Moves the cursor and stores the messages of its run. Waits as long as a server is unreachable."""
        if name in self._outbox:
            return self.move(name, as_failed(cursor, STILL_WAITING))
        task_id = next((each.properties.get('correlation_id') for each in messages), None)
        queue = next((each.queue_name() for each in messages), None)
        while True:
            try:
                batch = self._publisher.pack(messages)
                self.move(name, as_sent(cursor, task_id, queue), batch)
                break
            except Superseded:
                raise
            except Exception as error:
                if not self._publisher.recover_from(error):
                    return self._record_missed(name, cursor, error)
                self._wait_after(error)
        if batch.outbox:
            self._outbox[name] = _Unconfirmed(batch.outbox, messages_in(batch.outbox), may_be_copy=False)
        self._problem = ''
        return self._publisher.send_afterwards()

    def empty_outbox(self) -> None:
        """One attempt for each entry, so that a full queue does not hold up the others."""
        problem = ''
        for name, run in list(self._outbox.items()):
            try:
                self._send_run(run)
            except Exception as error:
                if self._publisher.recover_from(error):
                    problem = self._log_problem(f'RabbitMQ did not accept the run of {name}: {error!r}')
                    self._keep_lease()
                    continue
                cursor = self.cursors.get(name)
                if cursor:
                    self._record_missed(name, cursor._replace(sent=cursor.sent - 1), error)
            self._state_store.mark_sent(name, run.text)
            self._outbox.pop(name, None)
        self._problem = problem

    def on_redis_error(self, error: Exception) -> None:
        self._state_store.reconnect()
        self._log_problem(f'beat cannot read or write its schedule state in Redis: {error}')

    def _send_run(self, run: _Unconfirmed) -> None:
        may_be_copy, run.may_be_copy = run.may_be_copy, True
        while run.messages:
            self._publisher.send_stored(run.messages[0], may_be_copy)
            del run.messages[0]

    def _record_missed(self, name: str, cursor: Cursor, error: Exception) -> None:
        log(f'the run of {name} was missed, because the broker rejected its message: {error!r}')
        self.move(name, as_failed(cursor, f'the broker rejected its message: {error!r}'))

    def _wait_after(self, error: Exception) -> None:
        """The first retry is immediate, because the connection may only have gone stale."""
        is_repeated = bool(self._problem)
        self._log_problem(f'a due task could not be sent; retrying until the broker accepts it: {error!r}')
        self._state_store.reconnect()
        self._keep_lease()
        if is_repeated:
            time.sleep(PAUSE_SECONDS)

    def _keep_lease(self) -> None:
        """Renews the lease between attempts, each of which may take seconds."""
        self._check_for_exit()
        with contextlib.suppress(*REDIS_ERRORS):
            if self._state_store.hold(self._problem):
                self.forget()

    def _log_problem(self, problem: str) -> str:
        if problem != self._problem:
            log(problem)
        self._problem = problem
        return problem
