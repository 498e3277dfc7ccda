"""Fetches the data behind a task's references, with retries: objects in the value store, and results in Redis.

`reader.py` calls it. A task can read only the values of its own run and of cached tasks, and each object is checked
against its digest.
"""

from __future__ import annotations

import io
import re
from typing import TYPE_CHECKING, Any, Callable, List, Optional, cast

from .. import shared_with_operator as shared
from ..raised_errors import with_facts
from .store import STORE_ERRORS, ValueMissing, ValueStore, is_run, with_retries

if TYPE_CHECKING:
    from redis import Redis

PAUSES_SECONDS = (0.25, 1, 4, 10, 15)

# Returns the results that a run stores in these hash fields, with None for a missing one.
ReadResults = Callable[[str, List[str]], List[Optional[str]]]


class ValueUnavailable(Exception):
    __module__ = 'arpeggio'

    def __reduce__(self) -> tuple[Any, ...]:
        return Exception, self.args  # Celery would store another name if it could not be pickled.


class Sources:
    def __init__(self, store: ValueStore | None, read_results: ReadResults, run: str, is_ahead: bool = False) -> None:
        """`is_ahead`: the task has not started. Each request is then tried only once."""
        # By URL, the objects that the main process has fetched and checked. Each serves once: a task may change it.
        self.fetched: dict[str, Any] = {}
        self._pauses_seconds = () if is_ahead else PAUSES_SECONDS
        self._store = store
        self._read_results = read_results
        self._run = run

    def stored(self, reference: dict[str, Any]) -> bytes:
        if reference[shared.VALUE_URL_KEY] in self.fetched:
            return cast(bytes, self.fetched.pop(reference[shared.VALUE_URL_KEY]))
        # A BytesIO returns its buffer without a copy. The size comes from a message, which any client can write.
        content = io.BytesIO(bytes(min(reference['bytes'], shared.MAX_VALUE_BYTES)))
        self.read_into(reference, content.getbuffer())
        return content.getvalue()

    def read_into(self, reference: dict[str, Any], buffer: memoryview) -> None:
        store, run, url = self._store, self._run, reference[shared.VALUE_URL_KEY]
        digest, what = url[-64:], f'an argument of {reference["bytes"]} bytes is in {url}'
        if store is None:
            raise ValueUnavailable(f"{what}, but this worker's connection Secret has no value store (the values key)")
        folder = url[:-65].rpartition('/')[2]
        if folder.startswith(shared.CACHE_FOLDER_START):  # Any run may read the values of cached tasks.
            run = folder
        if url != store.url_of(f'{run}/{digest}') or not is_run(run) or not re.fullmatch('[0-9a-f]{64}', digest):
            raise ValueUnavailable(f'{what}, but this worker can read values only from {store.url_of(run)}')

        def read() -> None:
            if store.read_and_hash(f'{run}/{digest}', buffer) != digest:
                raise ValueMissing('it was changed there')

        try:
            with_retries(self._pauses_seconds, read)
        except STORE_ERRORS as error:
            facts = {'exc_missing_value': url} if isinstance(error, ValueMissing) else {}
            raise with_facts(ValueUnavailable(f'{what}, and cannot be read: {error}'), **facts) from None

    def results(self, fields: list[str]) -> list[str]:
        def read() -> list[str]:
            texts = [text for text in self._read_results(self._run, fields) if text is not None]
            if len(texts) < len(fields):
                raise OSError(shared.GONE_RESULTS)
            return texts

        try:
            return with_retries(self._pauses_seconds, read)
        except STORE_ERRORS as error:
            raise ValueUnavailable(f'{shared.UNREAD_RESULTS}: {error}') from None


def results_reader(client: Redis, results_prefix: str) -> ReadResults:
    def read_results(run: str, fields: list[str]) -> list[str | None]:
        texts: Any = client.hmget(results_prefix + shared.KEPT_RESULTS_KEY.format(run=run), fields)
        return [None if text is None else text.decode() for text in texts]

    return read_results
