"""Closes the connections to the old Redis master after a Sentinel failover.

Celery would wait forever for a master that hangs, or whose node is gone.
"""

from __future__ import annotations

import contextlib
import os
import socket
from typing import Callable
from weakref import WeakSet

from redis.sentinel import SentinelManagedConnection


class SentinelFailover:
    def __init__(self) -> None:
        self._connections: WeakSet[SentinelManagedConnection] = WeakSet()
        self._main_process = os.getpid()

    def leave_old_master(
        self, connect_to: Callable[..., None], connection: SentinelManagedConnection, address: tuple[str, int]
    ) -> None:
        """When one connection finds another master through the Sentinels, the others are cut off from the old one."""
        connect_to(connection, address)
        if os.getpid() != self._main_process:
            return  # The pool's processes have copies of the connections.
        name = connection.connection_pool.service_name
        for each in list(self._connections):
            if each.connection_pool.service_name == name and (each.host, each.port) != tuple(address) and each._sock:
                with contextlib.suppress(OSError):
                    each._sock.shutdown(socket.SHUT_RDWR)
        self._connections.add(connection)
