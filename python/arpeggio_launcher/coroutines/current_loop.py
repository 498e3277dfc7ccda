"""Finds the event loop on which the app has opened its clients, for example in a receiver of `worker_process_init`."""

from __future__ import annotations

import asyncio
import contextlib
import os
import sys
from typing import Any, cast
from weakref import WeakSet

_inherited: WeakSet[asyncio.AbstractEventLoop] = WeakSet()
_made_current: WeakSet[asyncio.AbstractEventLoop] = WeakSet()


def adopt_current_loop() -> asyncio.AbstractEventLoop:
    """The thread's current loop if it is usable, or a new one. A thread that has none gets the new one as such."""
    current = _current_loop()
    if current and not (current.is_closed() or current.is_running() or current in _inherited):
        return current
    loop = asyncio.new_event_loop()
    if current is None:
        asyncio.set_event_loop(loop)
        _made_current.add(loop)
    return loop


def _current_loop() -> asyncio.AbstractEventLoop | None:
    with contextlib.suppress(AttributeError, RuntimeError):
        if sys.version_info >= (3, 14):
            return asyncio.get_event_loop()
        # Here `get_event_loop` would create a loop.
        policy: Any = asyncio.get_event_loop_policy()
        return cast('asyncio.AbstractEventLoop | None', policy._local._loop)
    return None


def _leave_loop_of_parent() -> None:
    """Before Python 3.12, the current loop of a parent is also that of its child. Both would use one epoll."""
    current = _current_loop()
    if current is not None and current in _made_current:
        asyncio.set_event_loop(None)
        adopt_current_loop()
    elif current is not None:
        _inherited.add(current)


os.register_at_fork(after_in_child=_leave_loop_of_parent)
