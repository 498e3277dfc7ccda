"""Fails a test whose tasks would never finish: they requeue or send tasks without end, or wait for another task.

The pytest fixture runs all tasks in the test's own thread, so the test would otherwise hang.
"""

from __future__ import annotations

import contextlib
import itertools
from collections import Counter
from typing import Any, Callable, Iterator

import pytest
from celery import signals

# Celery does not limit the requeues of a task with `acks_late`, and no virtual time passes between them.
MAX_REQUEUES = 100
DEFAULT_MAX_SENT = 2_000


class EndlessTasks:
    """Watches one operation on a run, such as `finish` or `clock.advance`."""

    def __init__(self, max_sent: int) -> None:
        self._max_sent = max_sent
        self._sent: Counter[str] = Counter()

    @contextlib.contextmanager
    def watching(self) -> Iterator[None]:
        from arpeggio_launcher.replacing import replace_all, wrap
        from arpeggio_local.replacements import BACKEND

        undo = replace_all([wrap(f'{BACKEND}.{name}', _without_waiting) for name in ('wait_for', 'get_many')])
        # When a weak receiver dies, Celery 5.2 replaces the list of receivers, and an app's sender keeps the empty one.
        signals.after_task_publish.connect(self._count, weak=False)
        try:
            yield
        finally:
            signals.after_task_publish.disconnect(self._count)
            undo()

    def limit_error_for(self, job: dict[str, Any]) -> str | None:
        if job['requeues'] > MAX_REQUEUES:
            return f'a task was requeued {MAX_REQUEUES} times; make it finish, or stub it with the option tasks'
        if sum(self._sent.values()) <= self._max_sent:
            return None
        [(name, _)] = self._sent.most_common(1)
        what = f'tasks have sent or retried more than {self._max_sent} tasks, most often {name}'
        return f'{what}; stop the loop, stub that task with the option tasks, or increase the option most_sent'

    def _count(self, sender: str, **_: object) -> None:
        self._sent[sender] += 1


def _without_waiting(wait: Callable[..., Any], *args: Any, **options: Any) -> Any:
    """Fails the test at the second poll.

    Celery calls `on_interval` between polls, and for a group after the last one too.
    """
    checks, own = itertools.count(), options.get('on_interval')

    def refuse_second() -> None:
        if own:
            own()
        if next(checks):
            why = 'a task is waiting for the result of another task, but the test runs only one task at a time'
            pytest.fail(f'{why}; stub the waiting task with the option tasks, or use arpeggio run')

    return wait(*args, **{**options, 'on_interval': refuse_second})
