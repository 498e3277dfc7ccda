"""Reads the HTTP status and Retry-After from the exceptions of common clients.

OpenAI, Anthropic, httpx and requests keep them in `response`, and urllib and aiohttp in the exception itself.
`worker-image/tasks/errors/http-error.ts` does the same.
"""

from __future__ import annotations

import contextlib
import math
import time
from datetime import timedelta
from email.utils import mktime_tz, parsedate_tz
from typing import Any

MAX_CAUSES = 8
# Redis and JSON need a finite number, and every wait has a lower cap.
MAX_WAIT_MS = 2**40


def status_of(error: BaseException) -> int | None:
    for holder in (error, _attribute(error, 'response')):
        for name in ('status_code', 'status', 'code'):
            status = _attribute(holder, name)
            if isinstance(status, int) and 100 <= status <= 599:
                return int(status)
    return None


def retry_after_ms(error: BaseException | None) -> int | None:
    """The wait that the error asks for, or else the error from which it was raised."""
    for _ in range(MAX_CAUSES):
        if error is None:
            break
        wait = _own_wait_ms(error)
        if wait is not None:
            return math.ceil(min(max(0.0, wait), MAX_WAIT_MS))
        error = error.__cause__
    return None


def _own_wait_ms(error: BaseException) -> float | None:
    header = _header(error, 'Retry-After')
    for value, unit_ms in (
        (_attribute(error, 'retry_after'), 1000),
        (_header(error, 'Retry-After-Ms'), 1),
        (header, 1000),
    ):
        with contextlib.suppress(TypeError, ValueError, OverflowError):
            number = value.total_seconds() if isinstance(value, timedelta) else float(value)
            if not math.isnan(number):
                return number * unit_ms
    with contextlib.suppress(Exception):  # The parser raises various errors for a text that is no date.
        date = parsedate_tz(header)
        if date:
            return (mktime_tz(date) - time.time()) * 1000
    return None


def _header(error: BaseException, name: str) -> Any:
    for holder in (_attribute(error, 'response'), error):
        with contextlib.suppress(Exception):
            headers = _attribute(holder, 'headers')
            value = headers.get(name, headers.get(name.lower()))
            if value is not None:
                return value
    return None


def _attribute(holder: object, name: str) -> Any:
    try:
        return getattr(holder, name, None)
    except Exception:  # An application can put anything into its exceptions.
        return None
