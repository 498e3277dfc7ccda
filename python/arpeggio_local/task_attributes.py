"""Saves and restores the attributes of a task that `Runner` patches, so that a test leaves the app unchanged."""

from __future__ import annotations

from typing import Callable

from celery import Task

from arpeggio_launcher.batching.shared_runs import METHODS_OF_ONE_CALL
from arpeggio_launcher.coroutines.tasks import HOOKS

from .result_backend import LocalBackend

MARKS = ('arpeggio_is_coroutine', 'arpeggio_has_run_layers', 'arpeggio_has_layers')
OF_BATCH_TASK = (*METHODS_OF_ONE_CALL, 'arpeggio_function', 'arpeggio_outcome_of', 'arpeggio_shared_runs')
OF_TASK = ('acks_late', 'run', '_orig_run', *HOOKS, '__trace__', *MARKS, *OF_BATCH_TASK)
OF_CLASS = ('__call__', 'backend')


def keep_attributes(task: Task) -> Callable[[], None]:
    """Returns a function that restores them. State that the task keeps in `self`, such as a loaded model, stays."""
    kind = task.__class__  # The app may have registered a proxy of the task.
    of_task, of_class = dict(vars(task)), dict(vars(kind))

    def restore() -> None:
        for name in OF_TASK:
            vars(task).pop(name, None)
        vars(task).update({name: of_task[name] for name in OF_TASK if name in of_task})
        for name in OF_CLASS:
            if name in of_class:
                setattr(kind, name, of_class[name])
            elif name in vars(kind):
                delattr(kind, name)

    return restore


def has_own_store(task: Task) -> bool:
    """Whether the task has its own result backend, through the option `backend` or through its class."""
    return not isinstance(task.backend, LocalBackend)


def use_store_of_app(task: Task) -> None:
    task.__class__.backend = property(lambda each: each.app.backend)
