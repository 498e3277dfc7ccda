"""Fetches large arguments before the function of a task is called.

A retry sends the same references again, because Celery's request keeps what the message had.
"""

from __future__ import annotations

import functools
import hashlib
import re
from typing import Any, Callable

from celery import Celery, Task
from kombu.message import Message
from kombu.utils.json import loads

from .. import shared_with_operator as shared
from .store import STORE_ERRORS, StoreRefused, ValueStore, is_run, run_of, with_retries

PAUSES_SECONDS = (0.25, 1, 4, 10, 15)
OWN_HEADERS = (
    shared.KEY_HEADER,
    shared.VALUES_ABOVE_HEADER,
    shared.VALUES_IN_HEADER,
    shared.GIVEN_VALUES_HEADER,
    shared.REPLACES_HEADER,
    shared.STEP_ID_HEADER,
    shared.ERRBACK_HEADER,
)


class ValueUnavailable(Exception):
    __module__ = 'arpeggio'

    def __reduce__(self) -> tuple[Any, ...]:
        return Exception, self.args  # Celery would store another name if it could not be pickled.


class LargeArguments:
    def __init__(self, store: ValueStore | None) -> None:
        self._store = store

    def give_to_all_tasks(self, app: Celery) -> None:
        for task in app.tasks.values():
            task.run = self._run_with_values(task)

    def resolve(self, given: object, mark: str, run: str) -> Any:
        """The same arguments, with the values in the places of the references that have this mark."""
        fetched: dict[str, bytes] = {}

        def value_of(item: object) -> Any:
            if isinstance(item, list):
                return [value_of(each) for each in item]
            if not isinstance(item, dict):
                return item
            if item.get(shared.VALUE_MARK_KEY) != mark:
                return {key: value_of(each) for key, each in item.items()}
            url = item[shared.VALUE_URL_KEY]
            fetched[url] = fetched.get(url) or self._fetch(url, item['bytes'], run)
            if sum(map(len, fetched.values())) > shared.MOST_VALUE_BYTES:
                raise ValueUnavailable(
                    f'the large values in its arguments have more than {shared.MOST_VALUE_BYTES} bytes'
                )
            return loads(fetched[url].decode())

        return value_of(given)

    def _run_with_values(self, task: Task) -> Callable[..., Any]:
        run = task.run

        @functools.wraps(run)
        def run_with_values(*args: Any, **kwargs: Any) -> Any:
            request = task.request
            marked = request.get(shared.GIVEN_VALUES_HEADER)
            if marked:
                args, kwargs = self.resolve([list(args), kwargs], marked[0], run_of(request))
            if not request.headers:  # Celery 5.2 would not send them with a retry.
                request.headers = {name: request.get(name) for name in OWN_HEADERS if request.get(name)} or None
            return run(*args, **kwargs)

        return run_with_values

    def _fetch(self, url: str, size: object, run: str) -> bytes:
        store, digest, what = self._store, url[-64:], f'an argument of {size} bytes is in {url}'
        if store is None:
            raise ValueUnavailable(f'{what}, and the connection of this worker has no key values')
        folder = url[:-65].rpartition('/')[2]
        if folder.startswith(shared.CACHE_FOLDER_START):  # Any run may read the values of cached tasks.
            run = folder
        if url != store.url_of(f'{run}/{digest}') or not is_run(run) or not re.fullmatch('[0-9a-f]{64}', digest):
            raise ValueUnavailable(f'{what}, and the connection of this worker has its values in {store.url_of(run)}')

        def read() -> bytes:
            content = store.get(f'{run}/{digest}')
            if hashlib.sha256(content).hexdigest() != digest:
                raise StoreRefused('it was changed there')
            return content

        try:
            return with_retries(PAUSES_SECONDS, read)
        except STORE_ERRORS as error:
            raise ValueUnavailable(f'{what}, and cannot be had: {error}') from None


def restore_task_names(create_handler: Callable[..., Any], *args: Any, **kwargs: Any) -> Callable[[Message], Any]:
    """A message with references names its task in another header, so that other workers cannot run it wrongly."""
    handle = create_handler(*args, **kwargs)

    def handle_named(message: Message) -> Any:
        headers = message.headers
        is_renamed = isinstance(headers, dict) and headers.get('task') == shared.GIVEN_VALUES_TASK
        if is_renamed and headers.get(shared.GIVEN_VALUES_HEADER):
            message.headers = dict(headers, task=headers[shared.GIVEN_VALUES_HEADER][1])
        return handle(message)

    return handle_named
