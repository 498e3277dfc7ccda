"""Runs a callback in the event loop of Celery's consumer, after a delay or when any thread asks for it.

`key_queue_fetcher.py` polls with it. Before kombu 5.7, a thread cannot wake that loop, so this uses a socket pair.
Pools with greenlets have no event loop, so a greenlet runs one just for this.
"""

from __future__ import annotations

import contextlib
import math
import socket
import threading
import time
from typing import Callable

from kombu.asynchronous import Hub

from ..pod_status import log


class LoopWaker:
    def __init__(self, hub: Hub | None, call: Callable[[], None]) -> None:
        self.hub = hub or Hub()
        self.is_closed = False
        self._call = call
        self._wakes_at = math.inf
        self._has_own_loop = hub is None
        self._reader, self._writer = socket.socketpair()
        self._writer.setblocking(False)
        self.hub.add_reader(self._reader.fileno(), self._read)
        if self._has_own_loop:
            threading.Thread(target=self._loop, daemon=True).start()

    def wake(self) -> None:
        """The loop serves its other files in between, however often this is called."""
        with contextlib.suppress(OSError):  # A wake-up is already pending, or the socket is closed.
            self._writer.send(b'.')

    def wake_after(self, seconds: float) -> None:
        """Call this only from the loop's own thread. It does nothing if an earlier wake-up is already scheduled."""
        at = time.monotonic() + seconds
        if seconds <= 0:
            self.wake()
        elif at < self._wakes_at:
            self._wakes_at = at
            self.hub.call_later(seconds, self._wake_on_timer, at)

    def close(self) -> None:
        self.is_closed = True
        if self._has_own_loop:
            self.wake()
        else:
            self._close_files()

    def _wake_on_timer(self, at: float) -> None:
        if at == self._wakes_at:
            self._wakes_at = math.inf
            self.wake()

    def _read(self) -> None:
        self._reader.recv(4096)
        if not self.is_closed:
            self._call()

    def _loop(self) -> None:
        passes = self.hub.create_loop()
        while not self.is_closed:
            try:
                next(passes)
            except Exception as error:  # Celery's own loop notices a broken connection by itself.
                log(f'a message could not be fetched from its per-key queue: {error!r}')
                passes = self.hub.create_loop()
                time.sleep(1)
                self.wake()
        self._close_files()
        self.hub.close()

    def _close_files(self) -> None:
        with contextlib.suppress(AttributeError, KeyError, OSError, ValueError):  # Celery may have reset its loop.
            self.hub.remove(self._reader.fileno())
        self._reader.close()
        self._writer.close()
