"""Wraps the application's beat scheduler so that each due run is sent once, across restarts and several pods.

The scheduler ticks only while this pod holds the lease. Before it builds its heap, each entry gets its `last_run_at`
from its cursor in Redis. The scheduler advances an entry in memory before sending it, so that change is undone if the
cursor does not move, and the scheduler saves nothing in between.
"""

from __future__ import annotations

import functools
import math
import time
from typing import Any, Callable

from celery.beat import ScheduleEntry, Scheduler

from arpeggio_celery.destination import queue_of

from ..connections.redis_errors import REDIS_ERRORS
from .capture import Capture
from .cursor import after_deadline, after_run, after_sighting, as_failed, put_into
from .due_times import micros_of, now
from .rows import SavedOneOffs, is_one_off, is_switched_off
from .sender import Sender
from .state_store import Superseded

# How often the lease is renewed or requested. It also limits the delay of a shutdown.
MAX_TICK_SECONDS = 0.5
WRAPPED = ('tick', 'populate_heap', 'is_due', 'reserve', 'apply_entry', 'apply_async', 'sync')


class GuardedScheduler:
    """Each public method wraps the scheduler's method of the same name, and gets that as its first argument."""

    def __init__(
        self, scheduler: Scheduler, sender: Sender, capture: Capture, check_for_exit: Callable[[], None]
    ) -> None:
        self._scheduler = scheduler
        self._sender = sender
        self._capture = capture
        self._check_for_exit = check_for_exit
        self._tick_at = 0.0
        self._entries: dict[str, ScheduleEntry] = {}
        # The entry as it will be after the run that is being sent.
        self._reserved: ScheduleEntry | None = None
        self._failure: BaseException | None = None
        self._has_unsaved_runs = False
        self._one_offs = SavedOneOffs()
        for name in WRAPPED:
            setattr(scheduler, name, functools.partial(getattr(self, name), getattr(scheduler, name)))

    def tick(self, tick: Callable[[], float]) -> float:
        self._check_for_exit()
        try:
            if self._sender.hold():
                self._one_offs.take()  # Another pod may have sent them since.
                self._scheduler._heap = None  # The scheduler builds it again, from the reloaded cursors.
                self._tick_at = 0
            if time.monotonic() >= self._tick_at:
                self._tick(tick)
                self._record_saved_one_offs()
            self._sender.empty_outbox()
        except (Superseded, *REDIS_ERRORS) as error:
            if not isinstance(error, Superseded):
                self._sender.on_redis_error(error)
            self._sender.forget()
            return MAX_TICK_SECONDS
        return max(0, min(self._tick_at - time.monotonic(), MAX_TICK_SECONDS))

    def populate_heap(self, populate: Callable[..., None], *args: Any, **kwargs: Any) -> None:
        self._entries = {entry.name: entry for entry in self._scheduler.schedule.values()}
        for entry in self._entries.values():
            saved_runs = entry.total_run_count
            self._adopt(entry)
            if saved_runs < entry.total_run_count:
                self._save_soon(entry)
        # Delete the cursors of absent entries, so that an entry that is enabled again counts from then.
        for name in self._sender.cursors.keys() - self._entries.keys():
            self._sender.move(name, None)
        populate(*args, **kwargs)

    def is_due(self, is_due: Callable[[ScheduleEntry], Any], entry: ScheduleEntry) -> Any:
        self._adopt(entry)  # A scheduler may load its entries again at any time.
        return is_due(entry)

    def reserve(self, reserve: Callable[[ScheduleEntry], ScheduleEntry], entry: ScheduleEntry) -> ScheduleEntry:
        self._reserved = reserve(entry)
        return self._reserved

    def apply_entry(self, apply: Callable[..., None], entry: ScheduleEntry, *args: Any, **kwargs: Any) -> None:
        reserved = self._reserved or self._scheduler.reserve(entry)
        before = (micros_of(entry.last_run_at), entry.total_run_count)
        try:
            self._send(entry, reserved, functools.partial(apply, entry, *args, **kwargs))
        except BaseException:
            put_into(reserved, *before)
            raise
        finally:
            self._reserved = None

    def apply_async(self, apply: Callable[..., Any], *args: Any, **kwargs: Any) -> Any:
        """Remembers the error, which the scheduler would only log."""
        try:
            return apply(*args, **kwargs)
        except Exception as error:
            self._failure = error.__context__ or error
            raise

    def sync(self, sync: Callable[[], None]) -> None:
        if self._reserved is None:
            sync()

    def _tick(self, tick: Callable[[], float]) -> None:
        try:
            seconds = tick() or 0
        finally:
            self._reserved = None
        self._tick_at = time.monotonic() + seconds
        if seconds <= 0:
            return
        self._record_passed_deadlines()
        if self._has_unsaved_runs:  # Django's admin shows them, and they are the fallback if Redis loses the cursors.
            self._has_unsaved_runs = False
            self._scheduler.sync()

    def _record_saved_one_offs(self) -> None:
        """Once saved, the row is authoritative: the app may reset or enable it before the scheduler reloads it."""
        for name, saved_at in self._one_offs.take().items():
            cursor = self._sender.cursors.get(name)
            self._sender.move(name, cursor._replace(saved_at=saved_at) if cursor and saved_at else None)

    def _adopt(self, entry: ScheduleEntry) -> None:
        self._record_saved_one_offs()
        if is_switched_off(entry):
            return
        cursor = after_sighting(self._sender.cursors.get(entry.name), entry, now())
        expires = self._expiry_of(entry)
        if expires != cursor.expires:
            cursor = cursor._replace(expires=expires, queue=cursor.queue or self._queue_of(entry))
        self._sender.move(entry.name, cursor)
        if micros_of(entry.last_run_at) != cursor.at:
            put_into(entry, cursor.at, max(cursor.runs, entry.total_run_count))

    def _expiry_of(self, entry: ScheduleEntry) -> float | None:
        of_task = getattr(self._scheduler.app.tasks.get(entry.task), 'expires', None)
        seconds = (entry.options or {}).get('expires', of_task)
        return seconds if isinstance(seconds, (int, float)) and math.isfinite(seconds) else None

    def _queue_of(self, entry: ScheduleEntry) -> str | None:
        app = self._scheduler.app
        task = app.tasks.get(entry.task)
        try:
            options = {**(task._get_exec_options() if task else {}), **(entry.options or {})}
            route = app.amqp.router.route(options, entry.task, entry.args, entry.kwargs, task)
            return queue_of(route, app.amqp.queues, app.conf.task_default_queue)
        except Exception:  # The app's router may raise anything. The first run then shows the queue, or the error.
            return None

    def _save_soon(self, entry: ScheduleEntry) -> None:
        """A killed beat has not saved its last run. Until the row counts it, an edit looks like an outdated row."""
        unsaved, model = getattr(self._scheduler, '_dirty', None), getattr(entry, 'model', None)
        if isinstance(unsaved, set) and model and not is_one_off(entry):
            model.no_changes = self._has_unsaved_runs = True
            unsaved.add(entry.name)

    def _send(self, entry: ScheduleEntry, reserved: ScheduleEntry, apply: Callable[[], None]) -> None:
        cursor = self._sender.cursors.get(entry.name) or after_sighting(None, entry, now())
        self._failure = None
        with self._capture.messages() as messages:
            apply()
        cursor = after_run(cursor, entry, reserved)
        if self._failure is None or messages:
            self._sender.send(entry.name, cursor, messages)
        else:
            self._sender.move(entry.name, as_failed(cursor, f'{type(self._failure).__name__}: {self._failure}'))
        self._has_unsaved_runs = True

    def _record_passed_deadlines(self) -> None:
        if self._scheduler.app.conf.get('beat_cron_starting_deadline') is None:
            return
        moment = now()
        for name, entry in self._entries.items():
            cursor = self._sender.cursors.get(name)
            if cursor and (cursor.next_at or moment) < moment:
                self._adopt(entry)
                if not entry.is_due()[0]:
                    self._sender.move(name, after_deadline(cursor, entry, moment))
