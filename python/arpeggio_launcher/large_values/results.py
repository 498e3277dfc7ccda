"""Writes a large task result to the value store (S3 or a volume), and stores only a reference to it in Redis.

It wraps `store_result` of Celery's backend. The headers of a Workflow step say when a result counts as large.
"""

from __future__ import annotations

import contextlib
import hashlib
import itertools
import json
import time
from typing import TYPE_CHECKING, Any, Callable, Dict, NamedTuple, Sequence

from celery import Task, signals
from celery.app.task import Context
from kombu.exceptions import EncodeError
from kombu.utils.json import dumps, loads

from .. import shared_with_operator as shared
from ..connections.redis_errors import REDIS_ERRORS
from ..connections.refused_writes import refused_writes
from ..context_state import edit_state, read_state
from ..step_ids import is_step_id
from ..user_app.time_limits import time_limits_of
from .binary import encode_result, is_list
from .memory_files import MAX_BYTES, OUTPUT, new_values, open_file
from .preview import preview_of
from .store import STORE_ERRORS, StoreRefused, ValueStore, is_run, run_of, with_retries
from .volume import Volume

if TYPE_CHECKING:
    from celery.backends.redis import RedisBackend

PAUSES_SECONDS = (0.25, 1, 4, 15, 40, 60, 60, 60, 60)
# The last try and the storing of the failure need time before a time limit ends the task.
SPARE_SECONDS = 2
# Stands for a result that the main process stores.
HANDED_OVER = object()
# What a task's process stores or sends together with its result.
BESIDE_RESULT = ('chord', 'children', 'arpeggio_gathers', shared.CLEARED_FIELD)
# These headers say whether and where the result of a step is stored.
RESULT_HEADERS = (
    shared.KEY_HEADER,
    shared.VALUES_ABOVE_HEADER,
    shared.VALUES_IN_HEADER,
    shared.JOIN_HEADER,
    shared.BINARY_HEADER,
    shared.ARRAYS_HEADER,
)


class ValueNotStored(EncodeError):
    """Derives from EncodeError, for which Celery stores the task as failed."""

    __module__ = 'arpeggio'

    def __reduce__(self) -> tuple[Any, ...]:
        return EncodeError, self.args


class Reference(Dict[str, object]):
    """The reference that Redis stores instead of a large result."""

    def __init__(self, url: str, size: int, value: object, is_binary: bool) -> None:
        super().__init__({shared.VALUE_URL_KEY: url, 'bytes': size})
        self.size = size
        self.value = value
        self.is_binary = is_binary
        self.preview: object | None = None


class Upload(NamedTuple):
    folder: str
    pauses_seconds: Sequence[float]
    is_binary: bool
    items: int | None


class LargeResults:
    def __init__(self, store: ValueStore, results_prefix: str) -> None:
        self._store = store
        self._results_prefix = results_prefix
        self._runs_key = results_prefix + shared.VALUE_RUNS_KEY
        self._trouble_key = results_prefix + shared.VOLUME_TROUBLE_KEY
        self._has_reported = False
        signals.task_prerun.connect(record_time_limit, weak=False)

    def store_by_reference(
        self,
        store_result: Callable[..., Any],
        backend: RedisBackend,
        task_id: str,
        result: object,
        state: str,
        traceback: str | None = None,
        request: Context | None = None,
        **kwargs: Any,
    ) -> Any:
        is_ours = state == 'SUCCESS' and backend.serializer == 'json' and not hasattr(backend, 'is_of_app')
        if request and is_ours and may_be_stored(request) and not isinstance(result, Reference):
            result = self._refer_to(backend, backend.encode_result(result, state), request)
            if result is HANDED_OVER:
                return None
        return store_result(backend, task_id, result, state, traceback=traceback, request=request, **kwargs)

    def is_large(self, backend: RedisBackend, result: object, request: Context) -> bool:
        """Whether `store_by_reference` may upload a result that the backend can encode."""
        if backend.serializer != 'json' or not may_be_stored(request):
            return False
        encoded = read_state(request).encoded_result
        return self._is_large(backend, encoded.size if encoded else len(dumps(result)), request)

    def _refer_to(self, backend: RedisBackend, result: Any, request: Context) -> object:
        wants_binary, encoded = request.get(shared.BINARY_HEADER), read_state(request).encoded_result
        if encoded:
            content, is_binary = encoded.content, encoded.is_binary
        elif wants_binary:
            content, is_binary = encode_result(result)
            if not is_binary:
                result = loads(content)  # It may have had NumPy's numbers.
        else:
            try:
                content, is_binary = dumps(result).encode(), False
            except Exception:
                return result  # Celery says what is wrong with it.
        wants_list = (wants_binary or request.get(shared.JOIN_HEADER) or {}).get('isList')
        items = len(result) if wants_list and is_list(result) else None
        size = encoded.size if encoded else len(content)
        may_stay = not (wants_binary and is_binary)
        if may_stay and ((wants_list and items is None) or not self._is_large(backend, size, request)):
            return result
        folder = str(request.get(shared.VALUES_IN_HEADER) or run_of(request))
        upload = Upload(folder, pauses_within_limit(request), is_binary, items)
        return HANDED_OVER if _hand_over(request, upload, content) else self._upload(backend, upload, content, result)

    def upload_handed_over(self, backend: RedisBackend, values: dict[str, Any]) -> Reference:
        ((upload, content),) = values.items()
        return self._upload(backend, Upload(*json.loads(upload)), content, None)

    def _upload(self, backend: RedisBackend, upload: Upload, content: bytes, result: object) -> Reference:
        folder, pauses_seconds, is_binary, items = upload
        try:
            name = self._put(backend, content, folder, pauses_seconds)
        except STORE_ERRORS as error:
            raise ValueNotStored(f'the result cannot be stored: {error}') from None
        reference = Reference(self._store.url_of(name), len(content), result, is_binary)
        if items is not None:
            reference['items'] = items
        elif is_binary:
            reference.preview = preview_of(content)
        return reference

    def _is_large(self, backend: RedisBackend, size: int, request: Context) -> bool:
        """Whether a result is large by itself, or as part of its list (`core/celery/values/join-header.ts`)."""
        above, join = request.get(shared.VALUES_ABOVE_HEADER), request.get(shared.JOIN_HEADER)
        if read_state(request).encoded_result and _may_store_arrays(request):
            above = above or request.get(shared.ARRAYS_HEADER)['most']
        if (above and size > above) or (join and size > join['most']):
            return True
        if not join or size <= join['above']:
            return False
        try:
            before = self._count_joined(backend, run_of(request), join['key'], request.get(shared.KEY_HEADER), size)
        except REDIS_ERRORS:
            before = 0
        return bool(before >= join['room'])

    def _count_joined(self, backend: RedisBackend, run: str, key: str, member: str, size: int) -> int:
        counts = self._results_prefix + shared.JOIN_COUNTS_KEY.format(run=run)
        return int(backend.client.eval(shared.COUNT_JOINED_LUA, 1, counts, key, member, size))

    def _put(self, backend: RedisBackend, content: bytes, run: str, pauses_seconds: Sequence[float]) -> str:
        if len(content) > shared.MAX_VALUE_BYTES:
            size = f'it has {len(content)} bytes, but a task can return at most {shared.MAX_VALUE_BYTES}'
            raise StoreRefused(f'{size}; store larger data yourself, and return a reference to it')
        if not is_run(run):
            raise StoreRefused('the task message has no valid run id, which is needed to locate its large values')
        name = f'{run}/{hashlib.sha256(content).hexdigest()}'

        def put() -> None:
            self._register_run(backend, run)  # Lets the operator find the value, and delete it eventually.
            try:
                self._store.put(name, content)
            except STORE_ERRORS as error:
                self._report(backend, str(error))
                raise
            self._report(backend, None)
            self._register_run(backend, run)  # The operator may have cleaned up the run before the write.

        with_retries(pauses_seconds, put)
        return name

    def _register_run(self, backend: RedisBackend, run: str) -> None:
        refused_writes.repeat(lambda: backend.client.sadd(self._runs_key, run))

    def _report(self, backend: RedisBackend, trouble: str | None) -> None:
        """Reports a problem with a volume to the operator, as `io/values/volume/report-volume-errors.ts` does."""
        if not isinstance(self._store, Volume) or not (trouble or self._has_reported):
            return
        self._has_reported = bool(trouble)
        with contextlib.suppress(*REDIS_ERRORS):
            if trouble:
                backend.client.set(self._trouble_key, trouble, px=shared.VOLUME_TROUBLE_MS)
            else:
                backend.client.delete(self._trouble_key)


def _hand_over(request: Context, upload: Upload, content: bytes) -> bool:
    """Leaves the result to the main process, if that has offered it and needs nothing else of this request."""
    is_plain = is_step_id(request.id) and not (read_state(request).claims or any(map(request.get, BESIDE_RESULT)))
    file = open_file(request, OUTPUT) if is_plain and len(content) <= MAX_BYTES else None
    if file:
        with file, contextlib.suppress(OSError):
            key = json.dumps(upload)
            with new_values(file, {key: len(content)}) as buffers:
                buffers[key][:] = content
            edit_state(request).is_handed_over = True
            return True
    return False


def may_be_stored(request: Context) -> bool:
    headers = (shared.VALUES_ABOVE_HEADER, shared.JOIN_HEADER, shared.BINARY_HEADER)
    # A request of celery-batches has no `get`.
    return any(getattr(request, name, None) for name in headers) or _may_store_arrays(request)


def _may_store_arrays(request: Context) -> bool:
    header = getattr(request, shared.ARRAYS_HEADER, None)
    return bool(header and header['mayStore'])


def record_time_limit(task: Task, **_: object) -> None:
    limits = [limit for limit in time_limits_of(task, task.request.timelimit) if limit]
    if limits:
        edit_state(task.request).limit_at = time.monotonic() + min(limits)


def pauses_within_limit(request: Context) -> Sequence[float]:
    """The tries end before the task's time limit, so that its failure names the store and not the limit."""
    remaining = read_state(request).limit_at - time.monotonic() - SPARE_SECONDS
    return PAUSES_SECONDS[: sum(total < remaining for total in itertools.accumulate(PAUSES_SECONDS))]


def mark_reference(
    get_meta: Callable[..., Any], backend: RedisBackend, result: object, *args: Any, **kwargs: Any
) -> Any:
    meta = get_meta(backend, result, *args, **kwargs)
    if isinstance(result, Reference):
        meta['arpeggio_value'] = 'reference'
        if result.preview is not None:
            meta[shared.PREVIEW_FIELD] = result.preview
    return meta
