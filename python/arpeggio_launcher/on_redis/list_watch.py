"""Wakes an idle worker when a Redis list gets a message, without taking that message. The fetchers use it.

Redis can block on several lists only with a command that removes the message. `BLMOVE list list RIGHT RIGHT` leaves the
list unchanged, but needs one connection for each list.
"""

from __future__ import annotations

import contextlib
import time
from dataclasses import dataclass
from typing import Any, Callable

from kombu.asynchronous import Hub
from kombu.transport.redis import MultiChannelPoller
from redis import Redis

from ..connections.redis_errors import REDIS_ERRORS

MAX_CONNECTIONS = 16
BLOCK_SECONDS = 10
# How long no new list is watched after an error: the server may be out of memory, or at its client limit.
PAUSE_SECONDS = 2
# How long an unused connection stays open, so that a worker does not reconnect whenever it leaves standby.
SPARE_SECONDS = 30


@dataclass
class Watcher:
    connection: Any
    fileno: int
    # When the latest command was sent.
    sent_at: float = 0
    is_blocked: bool = False


class ListWatch:
    def __init__(
        self, client: Redis, hub: Hub | None, poller: MultiChannelPoller, wake: Callable[[bool], None]
    ) -> None:
        """`hub` is Celery's event loop. Pools without one wait in kombu's `poller`.

        `wake` is called whenever a command ends: with True if its list had an entry.
        """
        self._pool = client.connection_pool
        self._hub = hub
        self._poller = poller
        self._wake = wake
        self._watchers: dict[str, Watcher] = {}
        self._paused_until = 0.0

    def watch(self, lists: list[str], pops: bool = False) -> bool:
        """Watches the first lists. Returns whether an entry in any of the lists will wake the worker.

        With `pops` the entry is removed, and wakes no other worker. Never use that for a list of messages.
        """
        now, to_watch = time.monotonic(), lists[:MAX_CONNECTIONS]
        missing = [name for name in to_watch if name not in self._watchers]
        for name, watcher in list(self._watchers.items()):
            if watcher.is_blocked and now - watcher.sent_at > 2 * BLOCK_SECONDS:
                self._drop(name)
            elif name in to_watch:
                continue
            elif missing and not watcher.is_blocked:
                self._watchers[missing.pop()] = self._watchers.pop(name)
            elif now - watcher.sent_at > SPARE_SECONDS or len(self._watchers) + len(missing) > MAX_CONNECTIONS:
                self._drop(name)
        return sum(self._watch(name, now, pops) for name in to_watch) == len(lists)

    def read(self, fileno: int) -> bool:
        """Returns whether this file is one of the watchers."""
        name = next((name for name, each in self._watchers.items() if each.fileno == fileno), None)
        if name is None:
            return False
        watcher, has_entry = self._watchers[name], False
        try:
            has_entry = watcher.connection.read_response() is not None
            watcher.is_blocked = False
        except REDIS_ERRORS:
            self._fail(name)
        self._wake(has_entry)
        return True

    def close(self) -> None:
        for name in list(self._watchers):
            self._drop(name)

    def _watch(self, name: str, now: float, pops: bool) -> bool:
        watcher = self._watchers.get(name)
        if watcher is None and now < self._paused_until:
            return False
        try:
            watcher = watcher or self._connect(name)
            if not watcher.is_blocked:
                command = ('BLPOP', name) if pops else ('BLMOVE', name, name, 'RIGHT', 'RIGHT')
                watcher.connection.send_command(*command, BLOCK_SECONDS)
                watcher.sent_at, watcher.is_blocked = now, True
        except REDIS_ERRORS:
            self._fail(name)
            return False
        return True

    def _connect(self, name: str) -> Watcher:
        connection = self._pool.connection_class(**self._pool.connection_kwargs)
        # What TLS sends after its handshake would look like a reply, so consume it first.
        connection.send_command('PING')
        connection.read_response()
        watcher = self._watchers[name] = Watcher(connection, connection._sock.fileno())
        if self._hub:
            self._hub.add_reader(watcher.fileno, self.read, watcher.fileno)
        else:
            self._poller.poller.register(watcher.fileno, self._poller.eventflags)
        return watcher

    def _fail(self, name: str) -> None:
        self._paused_until = time.monotonic() + PAUSE_SECONDS
        if name in self._watchers:
            self._drop(name)

    def _drop(self, name: str) -> None:
        watcher = self._watchers.pop(name)
        # Celery may have reset its loop, and redis-py closes a connection after most errors.
        with contextlib.suppress(AttributeError, KeyError, OSError, ValueError):
            if self._hub:
                self._hub.remove(watcher.fileno)
            else:
                self._poller.poller.unregister(watcher.fileno)
        watcher.connection.disconnect()
