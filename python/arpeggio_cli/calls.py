"""Records each call of an app's tasks during a test, and runs the test's stubs instead of the tasks that they replace.

`Run` (`run.py`) exposes the recorded calls.
"""

from __future__ import annotations

import contextlib
import copy
import functools
import threading
from dataclasses import dataclass
from datetime import datetime, timezone
from typing import Any, Callable, Iterator, Mapping

from celery import Celery, Task
from celery.exceptions import Ignore, Reject, Retry, SoftTimeLimitExceeded

Stubs = Mapping[str, Callable[..., Any]]


@dataclass
class Call:
    """One call of a task's function, with the objects that it got and gave."""

    task: str
    args: tuple[Any, ...]
    kwargs: dict[str, Any]
    #: The path of its step, such as `spec.chain[1]`. Empty for a task that another task has sent.
    path: str
    #: The index of its item, chunk or batch in the innermost map.
    item: int | None
    #: 0 for the first time, and one more for each `retry` of the Workflow. The task's own retries do not count.
    attempt: int
    queue: str
    #: When it began, by the virtual clock.
    at: datetime
    #: `Succeeded`, `Failed`, `Retried`, `Replaced`, `Ignored` or `Requeued`.
    outcome: str = 'Running'
    result: Any = None
    error: BaseException | None = None


class Recorder:
    def __init__(self, app: Celery, stubs: Stubs) -> None:
        self.calls: list[Call] = []
        self._app = app
        self.stubs = stubs
        self._inside = threading.Lock()
        self._is_overdue = False

    @contextlib.contextmanager
    def around_tasks(self) -> Iterator[None]:
        """Wraps the tasks as they are now, so a test may patch them between two advances of the clock."""
        from arpeggio_launcher.coroutines.tasks import enable_coroutines
        from arpeggio_local.task_attributes import keep_attributes

        tasks = self._app.tasks
        with contextlib.ExitStack() as undo:
            for name in [name for name in self.stubs if name not in tasks]:
                self._app.task(name=name, shared=False, lazy=False)(_of_another_app)
                undo.callback(tasks.pop, name)
            own = [task for name, task in tasks.items() if not name.startswith('celery.')]
            for task in own:
                undo.callback(keep_attributes(task))
                # Wrap inside `autoretry_for`, so that it also applies to a stub.
                inner = '_orig_run' if getattr(task.run, '__wrapped__', 0) == vars(task).get('_orig_run') else 'run'
                inner = 'arpeggio_function' if 'arpeggio_function' in vars(task) else inner  # That of a BatchTask.
                setattr(task, inner, self._stubbed(task, getattr(task, inner)))
            enable_coroutines(self._app, 'prefork')  # Inside the recording, which needs the awaited value.
            for task in own:
                task.run = self._recording(task, task.run)
            yield

    def _stubbed(self, task: Task, own: Callable[..., Any]) -> Callable[..., Any]:
        from arpeggio_launcher.coroutines.tasks import awaiting, wait_in

        def stub(*args: Any, **kwargs: Any) -> Any:
            return self.stubs[task.name](*args, **kwargs)

        @functools.wraps(own)
        def stubbed(*args: Any, **kwargs: Any) -> Any:
            is_overdue, self._is_overdue = self._is_overdue, False
            if is_overdue:
                raise SoftTimeLimitExceeded
            call = awaiting(task, stub, wait_in('prefork')) if task.name in self.stubs else own
            return call(*args, **kwargs)

        return stubbed

    def _recording(self, task: Task, run: Callable[..., Any]) -> Callable[..., Any]:
        @functools.wraps(run)
        def recording(*args: Any, **kwargs: Any) -> Any:
            # What a task calls directly is a part of its own call.
            if not self._inside.acquire(blocking=False):
                return run(*args, **kwargs)
            try:
                return self._call(task, run, args, kwargs)
            finally:
                self._inside.release()

        return recording

    def _call(self, task: Task, run: Callable[..., Any], args: tuple[Any, ...], kwargs: dict[str, Any]) -> Any:
        from arpeggio_local import link

        location = link.request('place', id=task.request.id)
        self._is_overdue = location['isOverdue']
        where = (
            location['path'],
            location.get('item'),
            location['attempt'],
            location['queue'],
            time_of(location['atMs']),
        )
        call = Call(task.name, tuple(map(_as_it_is, args)), _as_it_is(kwargs), *where)
        self.calls.append(call)
        try:
            call.result = run(*args, **kwargs)
        except BaseException as error:
            call.outcome, call.error = _ending_of(error)
            raise
        call.outcome = 'Succeeded'
        return call.result


def _of_another_app(*_args: object, **_kwargs: object) -> None:
    """Celery 5.2 makes no task of a lambda."""


def time_of(ms: float) -> datetime:
    return datetime.fromtimestamp(ms / 1000, timezone.utc)


def _as_it_is(value: Any) -> Any:
    """Copies lists and dictionaries, because the task may modify them."""
    try:
        return copy.deepcopy(value) if isinstance(value, (list, dict)) else value
    except Exception:
        return value


def _ending_of(error: BaseException) -> tuple[str, BaseException | None]:
    from arpeggio_launcher.ending import REPLACED_BY

    if isinstance(error, Retry):
        return 'Retried', error.exc
    if isinstance(error, Ignore):
        return 'Replaced' if any(str(each).startswith(REPLACED_BY) for each in error.args) else 'Ignored', None
    return 'Requeued' if isinstance(error, Reject) and error.requeue else 'Failed', error
