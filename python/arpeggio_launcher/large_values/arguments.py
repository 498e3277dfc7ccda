"""Replaces references in a task's arguments with the large values that they point to.

A retry sends the same references again, because Celery's request keeps the arguments of the message.
"""

from __future__ import annotations

import io
from typing import Any, Callable

from celery import Task
from celery.app.task import Context
from celery.canvas import Signature
from kombu.message import Message

from .. import shared_with_operator as shared
from ..replacing import Wrapper
from .memory_files import INPUT, MAX_BYTES, map_values, new_values, open_file
from .reader import ValueReader, fetch_each
from .results import RESULT_HEADERS, ValueNotStored
from .sources import ReadResults, Sources
from .store import ValueStore, run_of
from .streamed_lists import restore_references, streamed

VALUE_HEADERS = (*RESULT_HEADERS, shared.GIVEN_VALUES_HEADER, shared.STREAM_HEADER, shared.NAME_WORKER_HEADER)
OWN_HEADERS = (
    *VALUE_HEADERS,
    shared.REPLACES_HEADER,
    shared.STEP_ID_HEADER,
    shared.MAY_RETRY_HEADER,
    shared.MAY_SPLIT_HEADER,
    shared.ERRBACK_HEADER,
)


class LargeArguments:
    def __init__(self, store: ValueStore | None, read_results: ReadResults) -> None:
        self._store = store
        self._read_results = read_results

    def resolve(self, request: Context, args: tuple[Any, ...], kwargs: dict[str, Any]) -> tuple[list[Any], Any]:
        """Returns the arguments with values substituted for the references that carry this message's mark."""
        sources = Sources(self._store, self._read_results, run_of(request))
        file = open_file(request, INPUT)
        if file:
            with file:
                sources.fetched = map_values(file)
        reader = ValueReader(request.get(shared.GIVEN_VALUES_HEADER)[0], sources)
        positions = request.get(shared.STREAM_HEADER) or ()
        # By identity, because the app's own `__call__` may have put other arguments in front.
        streamed_ids = {id(each) for at, each in enumerate(request.args or ()) if at in positions}
        values: list[Any] = []
        for each in args:
            values += [streamed(reader, each)] if id(each) in streamed_ids else reader.whole([each])
        named = {
            name: streamed(reader, each) if name in positions else reader.whole(each) for name, each in kwargs.items()
        }
        return values, named

    def fetch_ahead(self, request: Context, file: io.FileIO) -> None:
        """Fetches the values of a task that has not started, straight into its file in memory."""
        sources = Sources(self._store, self._read_results, run_of(request), is_ahead=True)
        given = [] if request.get(shared.STREAM_HEADER) else [*request.args, *request.kwargs.values()]
        reader = ValueReader(request.get(shared.GIVEN_VALUES_HEADER)[0], sources)
        chosen = reader.stored_in(given, MAX_BYTES)
        with new_values(file, {url: each['bytes'] for url, each in chosen.items()}) as buffers:
            list(fetch_each(lambda each: sources.read_into(each, buffers[each[shared.VALUE_URL_KEY]]), chosen.values()))

    def call_with_values(self, call: Wrapper, task: Task, request: Context, args: Any, kwargs: Any) -> Any:
        if self._store is None and request.get(shared.BINARY_HEADER):
            raise ValueNotStored(shared.BINARY_NEEDS_STORE)
        if request.get(shared.GIVEN_VALUES_HEADER):
            args, kwargs = self.resolve(request, args, kwargs)
        if not request.headers:  # Celery 5.2 would not send them with a retry.
            fields = vars(request)
            request.headers = {name: fields[name] for name in fields.keys() & OWN_HEADERS if fields[name]} or None
        return call(task, request, args, kwargs)


def retry_with_values(
    signature_of: Callable[..., Signature], task: Task, request: Context | None = None, *args: Any, **kwargs: Any
) -> Signature:
    """A retry needs these headers also if the app gives its own. A plain Celery worker must refuse it too."""
    sig, request = signature_of(task, request, *args, **kwargs), request or task.request
    given = request.get(shared.GIVEN_VALUES_HEADER) or ()
    if given or request.get(shared.ARRAYS_HEADER):
        own = {name: request.get(name) for name in OWN_HEADERS if request.get(name)}
        renamed = {'task': shared.GIVEN_LISTS_TASK} if len(given) > 2 else {}
        headers = sig.options['headers'] = {**own, **(sig.options.get('headers') or {}), **renamed}
        before = request.get(shared.STREAM_HEADER) or []
        moved = [position for position in restore_references(sig) if position not in before]
        if moved:
            headers[shared.STREAM_HEADER] = [*before, *moved]
    return sig


def restore_task_names(create_handler: Callable[..., Any], *args: Any, **kwargs: Any) -> Callable[[Message], Any]:
    """A message with references names its task in another header, so that other workers cannot run it wrongly."""
    handle = create_handler(*args, **kwargs)

    def handle_named(message: Message) -> Any:
        headers = message.headers
        names = (shared.GIVEN_VALUES_TASK, shared.GIVEN_LISTS_TASK)
        if isinstance(headers, dict) and headers.get('task') in names and headers.get(shared.GIVEN_VALUES_HEADER):
            message.headers = dict(headers, task=headers[shared.GIVEN_VALUES_HEADER][1])
        return handle(message)

    return handle_named
