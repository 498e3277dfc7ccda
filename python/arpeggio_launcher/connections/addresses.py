"""Tells the broker of the pool from other brokers that the app uses."""

from __future__ import annotations

from kombu import Connection


def addresses_of(broker_url: str) -> set[tuple[object, ...]]:
    """A URL may name several Sentinels."""
    return {address_of(Connection(url)) for url in broker_url.split(';')}


def address_of(connection: Connection) -> tuple[object, ...]:
    """Normalizes the address, because kombu fills in the default port and resolves localhost when it connects."""
    port = None if connection.port in (5671, 5672) else connection.port
    return plain_host(connection.hostname), port, connection.virtual_host or '/'


def plain_host(name: str | None) -> str:
    return '127.0.0.1' if name == 'localhost' else (name or '').lower()
