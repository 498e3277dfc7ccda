"""Detects a task whose countdown or eta is too far ahead for a run, whose clock ends after 497 days.

Celery has no such limit, so `Sender` leaves that canvas to Celery.
"""

from __future__ import annotations

from datetime import datetime, timedelta, timezone

from celery.utils.time import maybe_iso8601, maybe_make_aware

from .steps import Call
from .unsupported import UnsupportedCanvas

MAX_DAYS = 490


def require_within_reach(call: Call) -> None:
    if wait_of(call) > timedelta(days=MAX_DAYS):
        raise UnsupportedCanvas(f'the task {call.sig.task} is due in more than {MAX_DAYS} days')


def wait_of(call: Call) -> timedelta:
    countdown, eta = call.options.get('countdown'), call.options.get('eta')
    try:
        if countdown:
            return timedelta(seconds=countdown)
        wait: timedelta = maybe_make_aware(maybe_iso8601(eta)) - datetime.now(timezone.utc) if eta else timedelta()
    except (TypeError, ValueError, OverflowError):
        return timedelta()  # The operator reports the invalid value.
    return wait
