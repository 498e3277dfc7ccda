"""A socket to Redis whose waits end when the connection has gone silent, as after a failover or behind a NAT gateway.

A plain socket timeout cannot tell that from a paused server, a blocking command or a large value on a slow link. It
would break the last two, and repeat messages that the paused server still accepts. So a wait that has made no progress
until its deadline ends only if a new connection works. `redis_deadlines.py` gives redis-py these sockets.
"""

from __future__ import annotations

import math
import re
import socket
import struct
import sys
import time
from dataclasses import dataclass
from typing import Any, Callable

DEADLINE_SECONDS = 10
# How long a command waits if new connections are silent too. Celery's result store has the same default.
MAX_SECONDS = 120
CHECK_SECONDS = 1
PROBE_PAUSE_SECONDS = 5
SEND_CHUNK_BYTES = 1 << 18
# A proxy acknowledges data before the server has it, so a large request gets the time that these bytes may still need.
MAX_BUFFERED_BYTES = 2_000_000
MIN_BYTES_PER_SECOND = 100_000
# How much of a request is searched for a command that replies late by design.
HEAD_BYTES = 4096
BLOCKING = re.compile(rb'\*\d+\r\n\$\d+\r\n(B[LRZ][A-Z]+|XREAD(GROUP)?|WAIT(AOF)?|MONITOR)\r\n', re.IGNORECASE)
# `tcpi_bytes_acked` and `tcpi_bytes_received` in Linux's `tcp_info`.
TCP_BYTES = struct.Struct('120xQQ')


@dataclass
class _Wait:
    quiet_since: float
    transferred: object
    probe_at: float = 0
    is_server_up: bool = False


class WatchedSocket:
    """The timeout that is set on it still applies, to the time without progress."""

    def __init__(self, sock: Any, deadline: float, probe: Callable[[], bool], on_silence: Callable[[], None]) -> None:
        """`probe` says whether a new connection works."""
        self._sock = sock
        self._deadline = deadline
        self._probe = probe
        self._on_silence = on_silence
        self.received_at = time.monotonic()
        # When the request was sent to which no reply has begun.
        self.asked_at: float | None = None
        self.is_subscribed = False
        # A caller sets it when it has read all replies, so that redis-py has none in its buffer. A request clears it.
        self.is_drained = False
        self.fileno = sock.fileno
        self._head = b''
        self._request_bytes = 0
        self._wait: _Wait | None = None
        self._checked_at = 0.0
        self.settimeout(sock.gettimeout())

    def __getattr__(self, name: str) -> Any:
        return getattr(self._sock, name)

    def gettimeout(self) -> float | None:
        return self._timeout

    def settimeout(self, seconds: float | None) -> None:
        """The real socket times out about once a second, so that a wait can be checked."""
        self._timeout = seconds
        self._step = CHECK_SECONDS if seconds is None else seconds and seconds / math.ceil(seconds / CHECK_SECONDS)
        self._sock.settimeout(self._step)

    def sendall(self, data: bytes | memoryview) -> None:
        self.is_drained = False
        if self.asked_at is None:
            self.asked_at, self._head, self._request_bytes = time.monotonic(), bytes(data[:HEAD_BYTES]), 0
            self.is_subscribed = self.is_subscribed or b'SUBSCRIBE\r\n' in self._head[:32]
        self._request_bytes += len(data)
        while data:
            try:
                sent = self._sock.send(data[:SEND_CHUNK_BYTES])
            except OSError as error:
                if not _is_timeout(error):
                    raise
                sent = self._keep_waiting(error, self._sock.send, data[:SEND_CHUNK_BYTES])
            data = memoryview(data)[sent:] if sent < len(data) else b''

    def recv(self, *args: Any) -> Any:
        try:
            received = self._sock.recv(*args)
        except OSError as error:
            if not _is_timeout(error):
                raise
            received = self._keep_waiting(error, self._sock.recv, *args)
        self.asked_at, self._wait, self.received_at = None, None, time.monotonic()
        return received

    def recv_into(self, *args: Any) -> Any:
        try:
            received = self._sock.recv_into(*args)
        except OSError as error:
            if not _is_timeout(error):
                raise
            received = self._keep_waiting(error, self._sock.recv_into, *args)
        self.asked_at, self._wait, self.received_at = None, None, time.monotonic()
        return received

    def expect_reply(self) -> None:
        """Gives the next reply of a pipeline a deadline, also that of a command which blocks only briefly."""
        self.asked_at, self._head = time.monotonic(), b''

    def is_reply_lost(self) -> bool:
        """For a loop that polls the socket instead of reading it. It must read what arrives between two calls."""
        asked_at, now = self.asked_at, time.monotonic()
        if asked_at is None or now - max(asked_at, self._checked_at) < CHECK_SECONDS:
            return False
        is_lost = self._is_silent(asked_at, math.inf)
        self._checked_at = time.monotonic()
        return is_lost

    def _keep_waiting(self, error: OSError, call: Callable[..., Any], *args: Any) -> Any:
        """Repeats a call whose first step has timed out."""
        began = time.monotonic() - self._step
        # A subscription is polled with reads that time out, so its wait spans them (`is_reply_lost`).
        if not self.is_subscribed:
            self._wait = None
        while self._step != self._timeout and not self._is_over(began):
            try:
                return call(*args)
            except OSError as again:
                if not _is_timeout(again):
                    raise
        raise error

    def _is_over(self, began: float) -> bool:
        limit = self._timeout or math.inf
        if self.is_subscribed or BLOCKING.search(self._head):
            return time.monotonic() - began >= limit
        return self._is_silent(began, min(limit, max(MAX_SECONDS, self._deadline)))

    def _is_silent(self, began: float, limit: float) -> bool:
        """Never true in the call in which the probe succeeds: a server that has just resumed may be about to reply."""
        now, wait = time.monotonic(), self._wait
        sent, received = bytes_transferred(self._sock)
        transferred = received if self.is_subscribed else (sent, received)
        if wait is None or wait.transferred != transferred:
            self._wait = _Wait(now if wait else began, transferred)
            return False
        quiet = now - wait.quiet_since - min(self._request_bytes, MAX_BUFFERED_BYTES) // MIN_BYTES_PER_SECOND
        if wait.is_server_up or quiet >= (min(limit, self._deadline) if _is_worker_stopping() else limit):
            self._on_silence()
            return True
        if quiet >= self._deadline and now >= wait.probe_at:
            wait.is_server_up = self._probe()
            wait.probe_at = time.monotonic() + PROBE_PAUSE_SECONDS
        return False


def bytes_transferred(sock: Any) -> tuple[int, int]:
    """The bytes that the peer has acknowledged, and those that it has sent. Zeros if the system does not count them."""
    try:
        sent, received = TCP_BYTES.unpack(sock.getsockopt(socket.IPPROTO_TCP, vars(socket)['TCP_INFO'], TCP_BYTES.size))
    except (KeyError, OSError, struct.error):
        return 0, 0
    return sent, received


def _is_timeout(error: OSError) -> bool:
    """With TLS, eventlet before 0.34 raises an `SSLError` with this text."""
    return isinstance(error, socket.timeout) or error.args == ('timed out',)


def _is_worker_stopping() -> bool:
    return getattr(sys.modules.get('celery.worker.state'), 'should_stop', None) is not None
