"""Recognizes a Redis at its `maxclients`. It writes one error to a new connection, or none with TLS, and closes it."""

from __future__ import annotations

import ssl

from redis import ConnectionPool


def describe_client_limit(error: Exception) -> str | None:
    """Returns None for an error with another cause."""
    text, advice = str(error), 'raise maxclients, or run fewer worker pods'
    if 'max number of clients' in text:
        return f'Redis refuses new clients because it has reached maxclients: {advice}'
    is_closed = isinstance(error.__context__, (ssl.SSLEOFError, ssl.SSLZeroReturnError, ConnectionResetError))
    if is_closed and 'connecting to' in text:
        return f'Redis closes new connections ({text}); if it has reached maxclients, {advice}'
    return None


def prefer_open_connections(pool: ConnectionPool) -> None:
    """A pool hands out the connection that it got back last, so a refused one would hide the open ones forever."""
    with pool._lock:
        pool._available_connections.sort(key=lambda each: getattr(each, '_sock', None) is not None)
