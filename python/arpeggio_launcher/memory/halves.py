"""Splits a batch that has failed: one of single calls after any error, and a map's if it runs out of GPU memory."""

from __future__ import annotations

import pickle
from typing import Any, Callable, Generic, Iterator, TypeVar

from celery import Task
from celery.app.task import Context
from celery.exceptions import SoftTimeLimitExceeded, TaskPredicate

from ..large_values.arguments import LargeArguments
from ..large_values.binary import is_list, items_of
from ..pod_status import log
from ..replacing import Wrapper
from ..shared_with_operator import GIVEN_VALUES_HEADER, MAY_SPLIT_HEADER
from .failed_tasks import free_variables, is_out_of_gpu_memory

Item = TypeVar('Item')


class BatchMismatch(Exception):
    __module__ = 'arpeggio'

    def __reduce__(self) -> tuple[Any, ...]:
        return Exception, self.args  # Celery would store another name if it could not be pickled.


class Halves(Generic[Item]):
    """Yields the parts to run, in the order of their items. After `split`, the halves of that part come next.

    With `is_bounded`, the items run one by one once there was a split for every fourth. So a batch whose items all fail
    takes 1.25 runs for each. A small batch gets enough splits to find one bad item.
    """

    def __init__(self, items: list[Item], *, is_bounded: bool) -> None:
        self._parts = [items]
        self._splits_left = max(len(items) // 4, len(items).bit_length()) if is_bounded else len(items)

    def __iter__(self) -> Iterator[list[Item]]:
        while self._parts:
            part = self._parts.pop()
            yield from [part] if self._splits_left else ([item] for item in part)

    def split(self, part: list[Item]) -> None:
        middle = (len(part) + 1) // 2
        self._parts += part[middle:], part[:middle]
        self._splits_left -= 1


def split_if_out_of_memory(
    values: LargeArguments, call: Wrapper, task: Task, request: Context, args: Any, kwargs: Any
) -> Any:
    at = _position_of_batch(request, args) if request.get(MAY_SPLIT_HEADER) == task.name else None
    as_sent = None if at is None or len(args[at]) < 2 else _keep_arguments(values, request, at, args, kwargs)
    if at is None or as_sent is None:
        return call(task, request, args, kwargs)
    size, results = len(args[at]), []
    halves = Halves(list(range(size)), is_bounded=False)
    for part in halves:
        if len(part) < size:
            args, kwargs = as_sent()
            args[at] = args[at][part[0] : part[-1] + 1]
        try:
            value = call(task, request, args, kwargs)
        except Exception as error:
            # A retry or a replacement has been sent already, and a time limit holds for all parts together.
            is_final = isinstance(error, (TaskPredicate, SoftTimeLimitExceeded)) or len(part) == 1
            if is_final or not is_out_of_gpu_memory(error):
                raise
            failure = error
        else:
            if len(part) == size:
                return value
            results += _results_of(value, len(part))
            continue
        log(f'{task.name} ran out of GPU memory with {len(part)} items, and runs again with each half of them')
        free_variables(failure)  # Before Python 3.11, the interpreter holds the traceback until the block ends.
        halves.split(part)
    return results


def _position_of_batch(request: Context, args: tuple[Any, ...]) -> int | None:
    """The batch is the message's first argument, but the app's own `__call__` may add arguments or convert it."""
    sent = request.args or ()
    same = [at for at, each in enumerate(args) if sent and each is sent[0]]
    # A large value is no longer the object of the message.
    positions = same or ([0] if sent and len(args) == len(sent) else [])
    return positions[0] if positions and isinstance(args[positions[0]], list) else None


def _keep_arguments(
    values: LargeArguments, request: Context, at: int, args: Any, kwargs: Any
) -> Callable[[], tuple[list[Any], Any]] | None:
    """The function may change what it gets. Large values are read again, so a batch that fits copies none of them.

    What the app's own `__call__` has added, such as a session, is passed as it is. None if no copy can be made.
    """
    end, has_values = at + len(request.args), request.get(GIVEN_VALUES_HEADER)
    named = {name: kwargs[name] for name in request.kwargs if name in kwargs}
    try:
        kept = pickle.dumps((request.args, request.kwargs) if has_values else (args[at:end], named))
    except (pickle.PickleError, TypeError, AttributeError):
        return None
    before, after = args[:at], args[end:]
    added = {name: value for name, value in kwargs.items() if name not in named}
    names = list(named)

    def as_sent() -> tuple[list[Any], Any]:
        sent, keywords = values.resolve(request, *pickle.loads(kept)) if has_values else pickle.loads(kept)
        return [*before, *sent, *after], {**{name: keywords[name] for name in names}, **added}

    return as_sent


def _results_of(value: Any, size: int) -> list[Any]:
    """The operator checks only the total, which could be right although results belong to other items."""
    if value is None:
        return [None] * size
    if not is_list(value) or len(value) != size:
        raise BatchMismatch(f'for {size} items of a split batch, the task did not return a list of {size} results')
    return items_of(value)
