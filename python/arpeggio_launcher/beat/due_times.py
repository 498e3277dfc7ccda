"""Computes the past and next due times of a beat entry from its own Celery schedule, for `cursor.py`.

Times are microseconds since 1970.
"""

from __future__ import annotations

import time
from datetime import datetime, timedelta, timezone

from celery import schedules
from celery.beat import ScheduleEntry

EPOCH = datetime(1970, 1, 1, tzinfo=timezone.utc)
MICROSECOND = timedelta(microseconds=1)
# Counting takes a tenth of a millisecond for each time of a crontab.
MAX_COUNTED = 10_000
KNOWN_MODULES = ('celery.', 'django_celery_beat.')


def now() -> int:
    return time.time_ns() // 1000


def micros_of(moment: datetime) -> int:
    """Celery reads a time without a zone as UTC."""
    aware = moment if moment.tzinfo else moment.replace(tzinfo=timezone.utc)
    return (aware - EPOCH) // MICROSECOND


def moment_of(micros: int) -> datetime:
    return EPOCH + micros * MICROSECOND


def rule_of(entry: ScheduleEntry) -> str:
    """The schedule as text. It is the same in every process, and changes when the schedule is edited."""
    schedule = entry.schedule
    if not _is_known(schedule):
        rule = type(schedule).__name__
    elif isinstance(schedule, schedules.crontab):
        names = ('minute', 'hour', 'day_of_month', 'month_of_year', 'day_of_week')
        rule = ' '.join([*(_field_text(getattr(schedule, f'_orig_{name}')) for name in names), str(schedule.tz)])
    elif isinstance(schedule, schedules.schedule):
        rule = f'every {_span_text(schedule.run_every.total_seconds())}' + ', relative' * schedule.relative
    else:
        rule = ' '.join(repr(schedule).strip('<>').split())
    start = _start_of(entry)
    return rule if start is None else f'{rule}, from {moment_of(start).isoformat()}'


def next_after(entry: ScheduleEntry, last: int) -> int | None:
    """When the entry is due if it last ran at `last`. None if that is unknown, or never."""
    start = _start_of(entry) or 0
    is_crontab = isinstance(entry.schedule, schedules.crontab)
    due = _estimate(entry.schedule, max(last, start) if is_crontab else last)
    return None if due is None else max(due, start)


def due_between(entry: ScheduleEntry, after: int, until: int) -> list[int]:
    """The times after `after` at which the entry was due, up to `until`."""
    times: list[int] = []
    due = next_after(entry, after)
    while due is not None and after < due <= until and len(times) <= MAX_COUNTED:
        times.append(due)
        after, due = due, next_after(entry, due)
    return times


def _estimate(schedule: schedules.BaseSchedule, last: int) -> int | None:
    if not _is_known(schedule):
        return None
    moment = moment_of(last).astimezone(schedule.tz)
    # A copy whose clock is frozen at `last`. `copy.copy` would lose the schedule's app.
    stopped = object.__new__(type(schedule))
    vars(stopped).update(vars(schedule), nowfun=lambda: moment)
    try:
        return int(last + stopped.remaining_estimate(moment) // MICROSECOND)
    except Exception:  # The scheduler meets the same error, and logs it.
        return None


def _is_known(schedule: object) -> bool:
    """Whether due times are predictable. A class that overrides `is_due` may use any rule."""
    return getattr(getattr(type(schedule), 'is_due', None), '__module__', '').startswith(KNOWN_MODULES)


def _start_of(entry: ScheduleEntry) -> int | None:
    start = getattr(getattr(entry, 'model', None), 'start_time', None)
    return None if start is None else micros_of(start)


def _field_text(field: object) -> str:
    return ','.join(map(str, sorted(field))) if isinstance(field, (set, frozenset, list, tuple, range)) else str(field)


def _span_text(seconds: float) -> str:
    units = (('d', 86_400), ('h', 3600), ('m', 60))
    return next((f'{seconds / size:.0f}{unit}' for unit, size in units if seconds % size == 0), f'{seconds:.10g}s')
