"""Reads the database row behind a beat entry, for schedulers such as django-celery-beat.

For the entries of other schedulers, these functions return None or False.
"""

from __future__ import annotations

import sys
from typing import Any

from celery.beat import ScheduleEntry

from .due_times import micros_of


def row_of(entry: ScheduleEntry) -> str | None:
    model = getattr(entry, 'model', None)
    key = getattr(model, 'pk', getattr(model, 'id', None))
    return None if key is None else str(key)


def changed_at(entry: ScheduleEntry) -> int | None:
    changed = getattr(getattr(entry, 'model', None), 'date_changed', None)
    return None if changed is None else micros_of(changed)


def is_one_off(entry: ScheduleEntry) -> bool:
    return bool(getattr(getattr(entry, 'model', None), 'one_off', False))


def is_switched_off(entry: ScheduleEntry) -> bool:
    """The scheduler disables a one-off entry that has run, and keeps the entry until it reloads its rows."""
    return not getattr(getattr(entry, 'model', None), 'enabled', True)


class SavedOneOffs:
    """The one-offs whose runs django-celery-beat has stored. The scheduler itself only logs it if that fails."""

    def __init__(self) -> None:
        self._saved: dict[str, int | None] = {}
        if 'django_celery_beat' in sys.modules:
            from django.db.models.signals import post_save

            post_save.connect(self._on_row_saved)

    def take(self) -> dict[str, int | None]:
        """By name, the date of each row that was saved since the last call. None for one that was switched off."""
        saved, self._saved = self._saved, {}
        return saved

    def _on_row_saved(self, instance: Any, **_: object) -> None:
        if not getattr(instance, 'one_off', False) or not hasattr(instance, 'total_run_count'):
            return
        if not instance.enabled:
            self._saved[instance.name] = None
        elif instance.total_run_count > 0:
            self._saved[instance.name] = micros_of(instance.date_changed)
