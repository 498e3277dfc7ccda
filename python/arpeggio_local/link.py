"""The RPC client with which Python calls the `arpeggio` command, which hosts the engine, broker and result store.

Each request and each reply is one line of JSON on a private Unix socket (`cli/local/python/link-server.ts`).
"""

from __future__ import annotations

import json
import os
import socket
from typing import Any, Callable

SOCKET_VARIABLE = 'ARPEGGIO_LOCAL_SOCKET'
POLL_SECONDS = 0.02

# The pid that requests carry. A process that a task forks keeps the pid of that task's process.
speaker = os.getpid()
# Idle connections, by process. Threads and signal handlers never share a connection, so they need no lock.
_idle: dict[tuple[int, str], list[socket.socket]] = {}


class LinkError(Exception):
    """The command replied with an error."""


def request(question: str, while_waiting: Callable[[], None] | None = None, **fields: object) -> Any:
    path = os.environ.get(SOCKET_VARIABLE, _first_path)
    idle = _idle.setdefault((os.getpid(), path), [])
    try:
        connection = idle.pop()
    except IndexError:
        connection = _connect(path)
    try:
        connection.settimeout(None)
        connection.sendall(json.dumps({'ask': question, 'pid': speaker, **fields}).encode() + b'\n')
        reply = json.loads(_read_line(connection, while_waiting))
    except BaseException:  # A time limit may interrupt the call, and the next request would read this reply.
        connection.close()
        raise
    idle.append(connection)
    if 'error' in reply:
        raise LinkError(reply['error'])
    return reply.get('answer')


def close() -> None:
    while _idle:
        for connection in _idle.popitem()[1]:
            connection.close()


def _connect(path: str) -> socket.socket:
    connection = socket.socket(socket.AF_UNIX)
    try:
        connection.settimeout(None)
        connection.connect(path)
    except OSError:
        connection.close()
        raise
    return connection


def _read_line(connection: socket.socket, while_waiting: Callable[[], None] | None) -> bytearray:
    line = bytearray()
    connection.settimeout(POLL_SECONDS if while_waiting else None)
    while not line.endswith(b'\n'):
        try:
            part = connection.recv(1 << 18)
        except socket.timeout:
            if while_waiting is None:
                raise
            while_waiting()
            continue
        if not part:
            raise ConnectionResetError('the arpeggio command has exited')
        line += part
    return line


# For an app that clears its environment.
_first_path = os.environ.get(SOCKET_VARIABLE, '')
