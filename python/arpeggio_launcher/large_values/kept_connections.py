"""Keeps a process's connections to the object store open between requests, which saves their TCP and TLS handshakes."""

from __future__ import annotations

import contextlib
import os
import ssl
import sys
import time
from collections import deque
from http.client import HTTPConnection, HTTPResponse
from typing import Callable, Iterator

from ..shared_with_operator import BYTE_RANGES_PER_PROCESS

# S3 closes a connection after 20 idle seconds, and a NAT gateway or a firewall may drop an older one silently.
MAX_IDLE_SECONDS = 15
CLOSED_ERRORS = (ConnectionError, ssl.SSLEOFError, ssl.SSLZeroReturnError)


class KeptConnections:
    """Has no lock, which a fork could inherit while it is held: the operations of a deque are atomic."""

    def __init__(self, connect: Callable[[], HTTPConnection]) -> None:
        self._connect = connect
        self._idle: deque[tuple[HTTPConnection, float, object]] = deque()
        os.register_at_fork(after_in_child=self._close_idle)

    @contextlib.contextmanager
    def response_to(self, send: Callable[[HTTPConnection], HTTPResponse]) -> Iterator[HTTPResponse]:
        """The connection is kept only if the caller reads the whole response. `send` must be idempotent."""
        connection, response = self._send(send)
        is_kept = False
        try:
            yield response
            is_kept = bool(response.isclosed() and connection.sock and len(self._idle) < BYTE_RANGES_PER_PROCESS)
        finally:
            response.close()
            if is_kept:
                self._idle.append((connection, time.monotonic(), _owner()))
            else:
                connection.close()

    def _send(self, send: Callable[[HTTPConnection], HTTPResponse]) -> tuple[HTTPConnection, HTTPResponse]:
        """The server may have closed a kept connection meanwhile. Some announce that with the status 408."""
        kept = self._take()
        if kept:
            with contextlib.suppress(*CLOSED_ERRORS), contextlib.ExitStack() as undo:
                undo.callback(kept.close)
                response = send(kept)
                if response.status != 408:
                    undo.pop_all()
                    return kept, response
        connection = self._connect()
        try:
            return connection, send(connection)
        except BaseException:
            connection.close()
            raise

    def _take(self) -> HTTPConnection | None:
        with contextlib.suppress(IndexError):
            while True:
                connection, since, owner = self._idle.pop()
                if time.monotonic() - since < MAX_IDLE_SECONDS and owner == _owner():
                    return connection
                connection.close()
        return None

    def _close_idle(self) -> None:
        while self._idle:
            self._idle.pop()[0].close()


def _owner() -> object:
    """Who may use a socket. One of gevent works only in the native thread that opened it, and others in any thread."""
    monkey = sys.modules.get('gevent.monkey')
    return monkey.get_original('_thread', 'get_ident')() if monkey and monkey.is_module_patched('socket') else None
