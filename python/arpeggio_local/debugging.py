"""Makes pdb, and debuggers built on it, work in tasks under `arpeggio run`.

The debugger owns the terminal from its prompt until the task continues.
"""

from __future__ import annotations

import bdb
import functools
import os
import pdb
import sys
import traceback
from typing import Any, Callable

from celery import Celery, Task
from celery.exceptions import TaskPredicate

from arpeggio_launcher.replacing import replace_all, wrap

from . import link
from .output import LineSink, end_lines


def offer_prompts(terminal: int) -> None:
    """`terminal` is a descriptor for the command's stdin. Tasks read nothing from their own, as in a pod."""
    _read_from(None)
    replace_all([wrap('pdb:Pdb.interaction', functools.partial(_with_terminal, terminal))])


def restore_terminal() -> None:
    if LineSink.is_direct:
        LineSink.is_direct = False
        _read_from(None)
        link.request('leaveTerminal')


def stop_at_exceptions(app: Celery) -> None:
    """Opens pdb when a task raises. That is before Celery stores the failure, so the Workflow waits."""
    for task in app.tasks.values():
        task.run = _stopping(task, task.run)


def _with_terminal(terminal: int, interact: Callable[..., Any], debugger: pdb.Pdb, frame: Any, *args: Any) -> Any:
    if not LineSink.is_direct:
        end_lines()
        link.request('takeTerminal')
        LineSink.is_direct = True
        _read_from(terminal)
    try:
        return interact(debugger, frame, *args)
    finally:
        # Between two steps it keeps the terminal. After an exception there is no frame, and no next step.
        if frame is None or debugger.stoplineno == -1 or debugger.quitting:
            restore_terminal()


def _read_from(descriptor: int | None) -> None:
    with open(os.devnull, 'rb') as nothing:
        os.dup2(nothing.fileno() if descriptor is None else descriptor, 0)


def _stopping(task: Task, run: Callable[..., Any]) -> Callable[..., Any]:
    @functools.wraps(run)
    def run_or_stop(*args: Any, **kwargs: Any) -> Any:
        try:
            return run(*args, **kwargs)
        except (TaskPredicate, bdb.BdbQuit):  # Retry, Ignore, Reject
            raise
        except Exception as error:
            # A task that calls another one as a function may catch its exception.
            if not (task.request.called_directly or task.request.is_eager):
                print(''.join(traceback.format_exception_only(type(error), error)), end='', file=sys.stderr)
                pdb.post_mortem(error.__traceback__ and error.__traceback__.tb_next)
            raise

    return run_or_stop
