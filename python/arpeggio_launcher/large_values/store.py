"""The interface of the store for large task arguments and results, and its retry loop.

`object_store.py` (S3) and `volume.py` (files) implement it.
"""

from __future__ import annotations

import hashlib
import re
import time
from abc import ABC, abstractmethod
from http.client import HTTPException
from typing import Callable, Sequence, TypeVar
from urllib.parse import SplitResult

from celery.app.task import Context

from ..connections.redis_errors import REDIS_ERRORS
from ..pod_status import log
from ..shared_with_operator import GONE_VALUE, KEY_HEADER

MAX_REFUSALS = 3
T = TypeVar('T')


class StoreRefused(Exception):
    """The store is reachable and has rejected the request, so a retry is unlikely to help."""


class ValueMissing(StoreRefused):
    """The value is gone, or was changed. If it came from the cache, the operator computes it again."""

    def __init__(self, message: str = f'it {GONE_VALUE}') -> None:
        super().__init__(message)


STORE_ERRORS = (HTTPException, StoreRefused, *REDIS_ERRORS)


class ValueStore(ABC):
    """The name of a value is `<run>/<SHA-256 of its content>`."""

    def __init__(self, address: SplitResult) -> None:
        self._address = address
        self._root = '/'.join(filter(None, [address.netloc, address.path.strip('/')]))

    def url_of(self, name: str) -> str:
        return f'{self._address.scheme}://{self._root}/{name}'

    def read_and_hash(self, name: str, buffer: memoryview) -> str:
        """Returns the SHA-256 of `buffer`, which has the size that the value should have."""
        self._read_into(name, buffer)
        return hashlib.sha256(buffer).hexdigest()

    @abstractmethod
    def _read_into(self, name: str, buffer: memoryview) -> None: ...

    @abstractmethod
    def put(self, name: str, content: bytes) -> None: ...


def with_retries(pauses_seconds: Sequence[float], call: Callable[[], T]) -> T:
    """Gives up once the sum of the pauses has passed, because a silent store also uses up time in each try."""
    refusals, deadline = 0, time.monotonic() + sum(pauses_seconds)
    for tries, pause in enumerate(pauses_seconds):
        try:
            return call()
        except STORE_ERRORS as error:
            refusals += isinstance(error, StoreRefused)
            if refusals == MAX_REFUSALS or (tries and time.monotonic() >= deadline):
                raise
            log(f'a request to the value store failed; trying again: {error}')
        time.sleep(pause)
    return call()


def run_of(request: Context) -> str:
    return str(request.get(KEY_HEADER) or '').split('/')[0]


def is_run(name: str) -> bool:
    """Validates the name of a run. Any client can write messages, so the name must not be a path."""
    return re.fullmatch('[A-Za-z0-9-]{1,64}', name) is not None
