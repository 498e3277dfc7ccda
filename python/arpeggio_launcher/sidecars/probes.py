"""Connects to a server of the pod, and repeats its probe (`ServerCheck` of `core/pools/server-checks.ts`).

It uses plain sockets, because monitoring agents would record the requests of `http.client`.
"""

from __future__ import annotations

import contextlib
import socket
import ssl
from typing import Any

from ..shared_with_operator import SERVER_HOST, SERVER_TIMES

# The kubelet reads as much of a response.
MAX_RESPONSE_BYTES = 10 << 10
# The types and flags of HTTP/2 frames.
DATA, HEADERS, RST_STREAM, SETTINGS, GOAWAY = 0, 1, 3, 4, 7
END_STREAM, ACK, END_HEADERS = 1, 1, 4
# A gRPC message is a zero, its length in four bytes, and its fields. This one has the status SERVING.
SERVING = b'\0\0\0\0\2\x08\1'
GRPC_HEADERS = {
    ':method': 'POST',
    ':scheme': 'http',
    ':path': '/grpc.health.v1.Health/Check',
    ':authority': SERVER_HOST,
    'content-type': 'application/grpc',
    'te': 'trailers',
}


def refuses_connections(check: dict[str, Any]) -> bool:
    try:
        socket.create_connection((SERVER_HOST, check['port']), SERVER_TIMES['connectMs'] / 1000).close()
    except OSError as error:
        return isinstance(error, ConnectionRefusedError)
    return False


def passes_probe(check: dict[str, Any]) -> bool:
    try:
        with socket.create_connection((SERVER_HOST, check['port']), check['timeoutSeconds']) as connection:
            if 'httpGet' in check:
                return 200 <= _status_of(connection, check['port'], check['httpGet']) < 400
            return 'grpc' not in check or _is_serving(connection, check['grpc']['service'].encode())
    except (OSError, ValueError, IndexError):
        return False


def _status_of(connection: socket.socket, port: int, request: dict[str, Any]) -> int:
    if request['isTls']:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        connection = context.wrap_socket(connection)
    own = {name.title(): value for name, value in request['headers'].items()}
    headers = {'Host': f'{SERVER_HOST}:{port}', **own, 'Connection': 'close'}
    lines = [f'GET {request["path"]} HTTP/1.1', *(f'{name}: {value}' for name, value in headers.items()), '', '']
    with connection, connection.makefile('rb') as response:
        connection.sendall('\r\n'.join(lines).encode())
        status = int(response.readline(MAX_RESPONSE_BYTES).split()[1])
        # The server would log an error if the connection closed in the middle of its response.
        with contextlib.suppress(OSError):
            response.read(MAX_RESPONSE_BYTES)
    return status


def _is_serving(connection: socket.socket, service: bytes) -> bool:
    """Sends one gRPC health check. Only the data of the reply matters, so its headers need no decoding."""
    size = len(service)
    message = b'\x0a' + bytes([size] if size < 128 else [size % 128 + 128, size >> 7]) + service
    headers = ''.join(f'\0{chr(len(name))}{name}{chr(len(value))}{value}' for name, value in GRPC_HEADERS.items())
    connection.sendall(
        b'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n'
        + _frame(SETTINGS, 0, 0, b'')
        + _frame(HEADERS, END_HEADERS, 1, headers.encode())
        + _frame(DATA, END_STREAM, 1, b'\0' + len(message).to_bytes(4, 'big') + message)
    )
    received = b''
    with connection.makefile('rb') as frames:
        while True:
            head = frames.read(9)
            kind, flags, payload = head[3], head[4], frames.read(int.from_bytes(head[:3], 'big'))
            received += payload if kind == DATA else b''
            if kind == SETTINGS and not flags & ACK:
                connection.sendall(_frame(SETTINGS, ACK, 0, b''))
            elif kind in (RST_STREAM, GOAWAY) or (kind in (DATA, HEADERS) and flags & END_STREAM):
                return received == SERVING


def _frame(kind: int, flags: int, stream: int, payload: bytes) -> bytes:
    return len(payload).to_bytes(3, 'big') + bytes([kind, flags]) + stream.to_bytes(4, 'big') + payload
