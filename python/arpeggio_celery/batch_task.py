"""Defines `BatchTask`, the base class of a task whose function maps a list of items to a list of results.

By itself, it gives the function a list of one for each call. The launcher's `batching/` joins the calls that wait.
"""

from __future__ import annotations

import copy
import functools
import inspect
from typing import Any, Callable, Collection

from celery import Celery, Task
from celery.app.task import Context
from celery.exceptions import ImproperlyConfigured

from .shared_with_operator import BATCH_HEADER


class BatchMismatch(Exception):
    __module__ = 'arpeggio'

    def __reduce__(self) -> tuple[Any, ...]:
        return Exception, self.args  # Celery would store another name if it could not be pickled.


class BatchTask(Task):
    # The largest number of items for one run of the function.
    batch_size: int = 0
    # How many seconds a call may wait for its batch to fill.
    batch_wait: float = 0
    # The application's headers that may differ within a batch.
    batch_across: Collection[str] = ()
    # Whether the class's own `__call__` only enters a context, and so may surround a whole batch.
    batch_through_call: bool = False
    # Whether a failed run leaves nothing for the class's own `on_failure` or `after_return` to roll back.
    batch_cleans_up: bool = False

    arpeggio_function: Callable[..., Any]
    arpeggio_item_name: str | None

    def __new__(cls, *_: Any, **__: Any) -> Any:
        """A subclass need not call `__init__`. Celery wraps `run` for `autoretry_for` afterwards, so for each call."""
        task = super().__new__(cls)
        function = task.arpeggio_function = task.run
        code, first = getattr(inspect.unwrap(function), '__code__', None), int(inspect.ismethod(function))
        task.arpeggio_item_name = code.co_varnames[first] if code and code.co_argcount > first else None
        task.run = functools.wraps(function)(lambda *args, **kwargs: _run_call(task, args, kwargs))
        return task

    @classmethod
    def on_bound(cls, app: Celery) -> None:
        size, wait, across = cls.batch_size, cls.batch_wait, cls.batch_across
        for name, is_valid, wanted in (
            ('batch_size', isinstance(size, int) and size > 0, 'the largest batch, a whole number above 0'),
            ('batch_wait', isinstance(wait, (int, float)) and wait >= 0, 'a number of seconds, 0 or more'),
            ('batch_through_call', isinstance(cls.batch_through_call, bool), 'True or False'),
            ('batch_cleans_up', isinstance(cls.batch_cleans_up, bool), 'True or False'),
            ('batch_across', isinstance(across, (list, tuple, set, frozenset)), 'a list of header names'),
        ):
            if not is_valid:
                raise ImproperlyConfigured(
                    f'{name} of the task {cls.name} is {getattr(cls, name)!r}: set it to {wanted}'
                )
        super().on_bound(app)

    @property
    def batch_requests(self) -> list[Context]:
        """The request of each item that the function has got, in order."""
        return list(self.request.get('batch_requests') or [self.request])

    def signature_from_request(self, request: Context | None = None, *args: Any, **options: Any) -> Any:
        """The retry of a map's batch is a batch too. Celery 5.2 would keep no header."""
        sig = super().signature_from_request(request, *args, **options)
        if (request or self.request).get(BATCH_HEADER) == self.name:
            sig.options['headers'] = {**(sig.options.get('headers') or {}), BATCH_HEADER: self.name}
        return sig

    def arpeggio_split(self, args: Any, kwargs: Any) -> tuple[Any, Any, Any]:
        """Returns the item of a call, and its further arguments."""
        if args:
            return args[0], args[1:], kwargs
        name = self.arpeggio_item_name
        if name not in kwargs:
            raise TypeError(f'{self.name} was called without an item: pass one as its first argument')
        return kwargs[name], args, {key: value for key, value in kwargs.items() if key != name}

    def arpeggio_outcome_of(self, args: Any, kwargs: Any) -> Any:
        """The result or the exception of the current call. The launcher replaces this method."""
        item, args, kwargs = self.arpeggio_split(args, kwargs)
        return self.arpeggio_run_items([item], args, kwargs)[0]

    def arpeggio_run_items(self, items: list[Any], args: Any, kwargs: Any) -> list[Any]:
        """Returns for each item its result or its exception."""
        size = len(items)  # The function may change its list.
        return self.arpeggio_entries_of(self.arpeggio_function(items, *args, **kwargs), size)

    def arpeggio_entries_of(self, results: Any, size: int) -> list[Any]:
        if results is None:
            return [None] * size
        # Iterating over a table gives its columns, and the index of a pandas Series need not start at 0.
        is_array = bool(getattr(results, 'shape', ())) and not hasattr(results, 'columns')
        is_list = is_array or isinstance(results, list)  # A tuple may be `labels, scores`.
        if is_list and len(results) == size:
            return list(results)
        found = f'{len(results)} results' if is_list else f'a value of the type {type(results).__name__}'
        error = BatchMismatch(f'{self.name} returned {found} for {size} items: return a list with one for each item')
        if is_list:
            raise error
        return [error] * size  # No item is to blame, so a split would only repeat the function's effects.


def _run_call(task: BatchTask, args: Any, kwargs: Any) -> Any:
    request = task.request
    if request.get(BATCH_HEADER) == task.name and args and hasattr(args[0], '__len__'):
        size = len(args[0])
        request.batch_requests = [copy.copy(request)] * size
        value = task.arpeggio_function(*args, **kwargs)
        # The numbers of an array or a tensor are stored as one value. The operator checks the length.
        is_numeric = type(value).__module__ in ('numpy', 'torch') and str(getattr(value, 'dtype', '')) != 'object'
        if not (is_numeric or isinstance(value, (list, tuple))):
            value = task.arpeggio_entries_of(value, size)
        results = () if is_numeric else value
    elif request.get(BATCH_HEADER) == task.name:  # A stream, which has no length.
        value, results = task.arpeggio_function(*args, **kwargs), ()
    else:
        value = task.arpeggio_outcome_of(args, kwargs)
        results = [value]
    for result in results:
        if isinstance(result, Exception):
            raise result
    return value
