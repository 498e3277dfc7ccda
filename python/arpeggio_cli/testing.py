"""The public API of the pytest fixture `arpeggio`, which runs Workflows in the test's process under a virtual clock.

Tests import these names only for type annotations, and to catch `WorkflowError`.
"""

from __future__ import annotations

import os
import re
import uuid
from datetime import date, datetime
from types import ModuleType
from typing import Any, Callable, Mapping, Union

from celery import Celery
from celery.canvas import Signature
from kombu.utils.json import dumps

from .borrowed_app import app_with_tasks
from .calls import Call
from .endless_tasks import DEFAULT_MAX_SENT
from .engine import Engine
from .run import Clock, Duration, Failure, Handler, Run, WorkflowError, duration_for_engine, name_of

__all__ = ['Cache', 'Call', 'Clock', 'Failure', 'Handler', 'Run', 'WorkflowError', 'Workflows']

GivenWorkflow = Union[str, 'os.PathLike[str]', Mapping[str, Any]]


class Cache:
    """A result cache. Runs that are given the same cache share the results of their tasks with `cache`."""

    def __init__(self) -> None:
        self.name = uuid.uuid4().hex


class Workflows:
    def __init__(self, engine: Engine, test_file: str) -> None:
        self._engine = engine
        self._folder = os.path.dirname(test_file)

    def new_cache(self) -> Cache:
        return Cache()

    def run(self, workflow: GivenWorkflow, app: Celery | ModuleType | str | None = None, **options: Any) -> Run:
        """Runs a Workflow to its end, and advances the clock whenever it waits. Accepts the options of `start`."""
        __tracebackhide__ = True
        run = self.start(workflow, app, **options)
        run.finish()
        return run

    def start(
        self,
        workflow: GivenWorkflow,
        app: Celery | ModuleType | str | None = None,
        *,
        tasks: Mapping[Any, Callable[..., Any]] | None = None,
        durations: Mapping[Any, Duration] | None = None,
        parameters: Mapping[str, Any] | None = None,
        signals: Mapping[str, Any] | None = None,
        name: str | None = None,
        at: str | date | None = None,
        start_at: datetime | None = None,
        concurrency: int | None = None,
        cache: Cache | None = None,
        most_sent: int | None = None,
    ) -> Run:
        """Runs the tasks that are due immediately. The clock then stops until the test advances it.

        `workflow` is a path, YAML text, or a dictionary with the object or only its spec. `app` is the Celery app, its
        module as for `celery -A`, or by default the current one. `tasks` has stubs, and `durations` sets how
        long tasks take; the keys of both are tasks or their names. `signals` has values for `wait` steps, which
        are sent whenever the step is due.
        """
        __tracebackhide__ = True
        from arpeggio_local.result_backend import explain_unreadable_results

        loaded = app_with_tasks(app)
        unreadable = explain_unreadable_results(loaded)
        if unreadable:
            raise WorkflowError(unreadable)
        stubs = {name_of(task): stub for task, stub in (tasks or {}).items()}
        _validate_options(stubs, start_at, concurrency=concurrency, most_sent=most_sent)
        options = {
            'name': name,
            'at': at.isoformat() if isinstance(at, date) else at,
            'startAtMs': start_at and round(start_at.timestamp() * 1000),
            'concurrency': concurrency,
        }
        order = {
            'workflow': self._source_of(workflow),
            'tasksOfApp': list(loaded.tasks),
            'standIns': list(stubs),
            'durations': {name_of(task): duration_for_engine(time) for task, time in (durations or {}).items()},
            'parameters': dumps(dict(parameters or {})),
            'signals': {signal: dumps(value) for signal, value in (signals or {}).items()},
            'cache': cache and cache.name,
            **{key: value for key, value in options.items() if value is not None},
        }
        reply = self._engine.request('start', order=order)
        if 'refusal' in reply:
            raise WorkflowError(reply['refusal'])
        return Run(self._engine, reply['run'], loaded, stubs, most_sent or DEFAULT_MAX_SENT)

    def _source_of(self, workflow: GivenWorkflow) -> dict[str, str]:
        __tracebackhide__ = True
        if isinstance(workflow, Signature):
            raise TypeError('workflow is a Celery canvas; convert it to a Workflow with arpeggio from-celery')
        if isinstance(workflow, Mapping):
            return {'json': dumps(dict(workflow))}
        if isinstance(workflow, str) and re.search(r'\n|: |^\s*\{', workflow):
            return {'text': workflow}
        locations = dict.fromkeys(os.path.abspath(os.path.join(each, workflow)) for each in (self._folder, os.getcwd()))
        for path in locations:
            if os.path.isfile(path):
                return {'path': path}
        raise WorkflowError(f'there is no file {" or ".join(locations)}')


def _validate_options(stubs: Mapping[str, object], start_at: object, **counts: object) -> None:
    __tracebackhide__ = True
    for name, stub in stubs.items():
        if not callable(stub):
            raise TypeError(f'the stub for {name} is {stub!r}; give a function, such as lambda *args: 42')
    if start_at is not None and not (isinstance(start_at, datetime) and start_at.tzinfo):
        raise TypeError(f'start_at is {start_at!r}; give a datetime with a time zone')
    for name, count in counts.items():
        if count is not None and not (isinstance(count, int) and count >= 1):
            raise ValueError(f'{name} is {count!r}; give a whole number from 1')
