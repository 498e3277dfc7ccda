"""Converts the `eta` and `expires` of messages between real time and the clock of the local engine.

The engine's clock pauses at a debugger's prompt and jumps in tests, while tasks always see the real time.
"""

from __future__ import annotations

import math
import time
from datetime import datetime, timezone
from typing import Any, Callable

from celery.utils.time import maybe_iso8601, maybe_make_aware

from . import link

TIME_HEADERS = ('eta', 'expires')


def to_engine_time(headers: dict[str, Any]) -> None:
    """Rounds up to a tenth of a second, so that a countdown keeps its value although a moment has passed."""
    _shift(headers, lambda at, engine_now: engine_now + math.ceil((at - time.time()) * 10) / 10)


def to_real_time(headers: dict[str, Any]) -> None:
    _shift(headers, lambda at, engine_now: time.time() + at - engine_now)


def seconds_of(text: str) -> float:
    return float(maybe_make_aware(maybe_iso8601(text), timezone.utc).timestamp())


def _shift(headers: dict[str, Any], shifted: Callable[[float, float], float]) -> None:
    names = [name for name in TIME_HEADERS if isinstance(headers.get(name), str)]
    now_ms = link.request('ownTime') if names else None
    if now_ms is None:
        return
    for name in names:
        at = shifted(seconds_of(headers[name]), now_ms / 1000)
        headers[name] = datetime.fromtimestamp(at, timezone.utc).isoformat()
