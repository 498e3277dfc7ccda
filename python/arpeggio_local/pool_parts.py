"""Local replacements for the parts of the launcher that use Redis in a pool, for `runner.py`.

They cover attempt events, the in-flight record, requeue counts and large values, and call `arpeggio run` instead.
"""

from __future__ import annotations

import base64
import json
from typing import Any, Container
from urllib.parse import urlsplit

from celery import Task
from celery.worker.request import Request

from arpeggio_launcher.consuming.attempt import Attempt
from arpeggio_launcher.ending import Ending
from arpeggio_launcher.endings.requeues import Requeues
from arpeggio_launcher.large_values.results import LargeResults
from arpeggio_launcher.large_values.store import ValueMissing, ValueStore
from arpeggio_launcher.step_ids import record_id_of

from . import link
from .job_request import job_state_of


class LocalRecord:
    """Reports each attempt event to the engine immediately. A pool's `Record` writes them in batches."""

    def began(self, attempt: Attempt) -> None:
        attempt.reported_at = 0
        _report(attempt)

    def ended(self, attempt: Attempt, state: str, **details: object) -> None:
        attempt.event = {**attempt.event, 'attempt': state, **details}
        _report(attempt)


def _report(attempt: Attempt) -> None:
    step_id = attempt.step_to_report()
    if step_id:
        text = json.dumps(attempt.event, separators=(',', ':'), default=str)
        link.request('note', id=record_id_of(step_id), text=text, order=attempt.order())


class NoInFlightRecord:
    """Replaces the intake and the dead letters. No message is lost here, and none outlives the command."""

    has_stopped = False

    def expect_settlement(self, *_: object, **__: object) -> None:
        pass

    def keep(self, request: Request, ending: Ending) -> None:
        job_state_of(request).traceback = ending.info.traceback if ending.info else None


class LocalRequeues(Requeues):
    """The command counts the runs of a message."""

    def __init__(self, late_tasks: Container[str]) -> None:
        self._late_tasks = late_tasks

    def is_late(self, task: Task) -> bool:
        return task.name in self._late_tasks

    def runs_if_last(self, request: Request, error: BaseException | None) -> int | None:
        limit, runs = self._max_runs(request, error), int(job_state_of(request).job['requeues']) + 1
        return min(runs, limit) if limit is not None and runs >= limit else None

    def forget(self, request: Request) -> None:
        pass


class LocalValues(ValueStore):
    def __init__(self) -> None:
        super().__init__(urlsplit('memory://values'))

    def _read_into(self, name: str, buffer: memoryview) -> None:
        text: str | None = link.request('getValue', name=name)
        if text is None:
            raise ValueMissing()
        buffer[:] = base64.b64decode(text)

    def put(self, name: str, content: bytes) -> None:
        link.request('putValue', name=name, base64=base64.b64encode(content).decode())


def read_results(run: str, fields: list[str]) -> list[str | None]:
    return list(link.request('keptTexts', run=run, fields=fields))


class LocalLargeResults(LargeResults):
    def _count_joined(self, backend: Any, run: str, key: str, member: str, size: int) -> int:
        return int(link.request('countJoined', run=run, key=key, member=member, bytes=size))

    def _register_run(self, backend: Any, run: str) -> None:
        pass
