"""The iterator that a task with `stream` gets instead of a large list, and how the task can pass it on.

Wherever it is passed, the iterator represents its whole list, as the list itself would without `stream`. A retry or a
replacement gets the same references again, and streams them. Anything else gets the items in JSON.
"""

from __future__ import annotations

from typing import Any, Callable, Iterator

from celery import Task
from celery.app.task import Context
from celery.canvas import Signature

from .. import shared_with_operator as shared
from .reader import ValueReader


class StreamedList(Iterator[Any]):
    def __init__(self, items: Iterator[Any], given: object, reader: ValueReader) -> None:
        """`given` is the argument as the message has it, with references."""
        self._items = items
        self._reader = reader
        self.given = given

    def __next__(self) -> Any:
        return next(self._items)

    def __json__(self) -> list[Any]:
        """kombu's encoder calls this for a result or an argument."""
        return list(self._reader.streamed(self.given))

    def close(self) -> None:
        self._items = iter(())


def streamed(reader: ValueReader, given: object) -> Any:
    """A list becomes an iterator. Any other value is loaded completely."""
    value = reader.streamed(given)
    return StreamedList(value, given, reader) if isinstance(value, Iterator) else value


def restore_references(sig: Signature, leading_args: int = 0) -> list[int | str]:
    """Replaces the iterators among the arguments of one task by what the message had, and returns their positions.

    `leading_args`: how many arguments Celery will put in front, as it does with the result of the previous task.
    """
    positions: list[int | str] = [leading_args + at for at, each in enumerate(sig.args) if _is_streamed(each)]
    positions += [name for name, each in sig.kwargs.items() if _is_streamed(each)]
    if positions:
        sig.args = tuple(each.given if _is_streamed(each) else each for each in sig.args)
        sig.kwargs = {name: each.given if _is_streamed(each) else each for name, each in sig.kwargs.items()}
    return positions


def replace_with_streams(replace: Callable[..., Any], task: Task, sig: Signature) -> Any:
    """Runs after `replace_and_mark`, which has copied the application's signatures."""
    request = task.request
    if request.get(shared.STREAM_HEADER):
        _pass_streams(sig, request, has_input=False)
    return replace(task, sig)


def _pass_streams(sig: Signature, request: Context, *, has_input: bool) -> None:
    has_input = has_input and not sig.immutable
    if sig.subtask_type not in ('chain', 'group', 'chord'):
        positions = restore_references(sig, int(has_input))
        if positions:
            sig.options['headers'] = {**(sig.options.get('headers') or {}), **_headers_for(sig, request, positions)}
        return
    members = [sig.tasks] if isinstance(sig.tasks, Signature) else sig.tasks
    for at, member in enumerate(members):
        follows_another = sig.subtask_type == 'chain' and at > 0
        _pass_streams(member, request, has_input=has_input or follows_another or bool(sig.args))
    if sig.subtask_type == 'chord' and sig.body:
        _pass_streams(sig.body, request, has_input=True)


def _headers_for(sig: Signature, request: Context, positions: list[int | str]) -> dict[str, Any]:
    """The headers that `core/celery/values/large-value.ts` writes too. The key names the run of the values."""
    mark, _, *version = request.get(shared.GIVEN_VALUES_HEADER)
    return {
        'task': shared.GIVEN_LISTS_TASK,
        shared.GIVEN_VALUES_HEADER: [mark, sig.task, *version],
        shared.STREAM_HEADER: positions,
        shared.KEY_HEADER: request.get(shared.KEY_HEADER),
    }


def _is_streamed(value: object) -> bool:
    return isinstance(value, StreamedList)
