"""Runs a batch again in halves when it runs out of GPU memory, as `worker-image/tasks/calls/run-in-halves.ts` does."""

from __future__ import annotations

from typing import Any, Callable

from celery import Task
from celery.app.task import Context
from celery.exceptions import SoftTimeLimitExceeded, TaskPredicate

from ..large_values.binary import is_list, items_of
from ..pod_status import log
from ..replacing import Wrapper
from ..shared_with_operator import MAY_SPLIT_HEADER
from .failed_tasks import free_variables, is_out_of_gpu_memory


class BatchMismatch(Exception):
    __module__ = 'arpeggio'

    def __reduce__(self) -> tuple[Any, ...]:
        return Exception, self.args  # Celery would store another name if it could not be pickled.


def run_in_halves(
    run: Callable[[list[Any]], Any], items: list[Any], splits: Callable[[Exception, int], bool]
) -> list[tuple[int, Any]]:
    """Returns the size and the value of each part, in order. `splits` gets an error and the size of its part."""
    kept = items[:]  # The task may change its list.
    try:
        return [(len(kept), run(items))]
    except Exception as error:
        if len(kept) <= 1 or not splits(error, len(kept)):
            raise
        failure = error
    free_variables(failure)  # Before Python 3.11, the interpreter holds the traceback until the `except` block ends.
    middle = (len(kept) + 1) // 2
    return run_in_halves(run, kept[:middle], splits) + run_in_halves(run, kept[middle:], splits)


def split_if_out_of_memory(call: Wrapper, task: Task, request: Context, args: Any, kwargs: Any) -> Any:
    at = _position_of_batch(request, args) if request.get(MAY_SPLIT_HEADER) == task.name else None
    if at is None:
        return call(task, request, args, kwargs)

    def splits(error: Exception, size: int) -> bool:
        # A retry or a replacement has been sent already, and a time limit holds for all parts together.
        if isinstance(error, (TaskPredicate, SoftTimeLimitExceeded)) or not is_out_of_gpu_memory(error):
            return False
        log(f'{task.name} ran out of GPU memory with {size} items, and runs again with each half of them')
        return True

    parts = run_in_halves(
        lambda items: call(task, request, (*args[:at], items, *args[at + 1 :]), kwargs), args[at], splits
    )
    return parts[0][1] if len(parts) == 1 else _joined(parts)


def _position_of_batch(request: Context, args: tuple[Any, ...]) -> int | None:
    """The batch is the message's first argument, but the app's own `__call__` may add arguments or convert it."""
    sent = request.args or ()
    same = [at for at, each in enumerate(args) if sent and each is sent[0]]
    # A large value is no longer the object of the message.
    positions = same or ([0] if sent and len(args) == len(sent) else [])
    return positions[0] if positions and isinstance(args[positions[0]], list) else None


def _joined(parts: list[tuple[int, Any]]) -> list[Any]:
    """The operator checks only the total, which could be right although results belong to other items."""
    for size, value in parts:
        if not is_list(value) or len(value) != size:
            raise BatchMismatch(f'for {size} items of a split batch, the task did not return a list of {size} results')
    return [item for _, value in parts for item in items_of(value)]
