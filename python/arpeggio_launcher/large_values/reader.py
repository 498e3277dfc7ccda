"""Resolves the references in a task's arguments: fetches and decodes the large values that they point to.

`arguments.py` calls it. In a list, one reference may represent many items (`core/celery/values/list-parts.ts`).
`worker-image/tasks/values/value-reader.ts` does the same.
"""

from __future__ import annotations

import base64
import copy
import functools
import json
import mmap
from collections import deque
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Callable, Dict, Iterable, Iterator, Tuple, TypeVar

from kombu.utils.json import JSONEncoder, loads

from .. import shared_with_operator as shared
from .binary import decode_stored, is_list, item_of
from .libraries import MissingLibrary
from .sources import Sources, ValueUnavailable

T = TypeVar('T')
Reference = Dict[str, Any]
# An entry of a list, once its ranges are read, and about how many bytes it brings into memory.
Part = Tuple[Any, float]
# The size of the cache of ranges. Ranges with `from` alternate among a few results.
REMEMBERED_RANGES = 8


class NoSuchField(ValueUnavailable):
    __module__ = 'arpeggio'


class ValueReader:
    def __init__(self, mark: str, sources: Sources) -> None:
        self._mark = mark
        self._sources = sources
        self._single_parts: Callable[..., list[Part]] = functools.lru_cache(REMEMBERED_RANGES)(self._parts_by_item)

    def whole(self, given: object) -> Any:
        if isinstance(given, dict) and self._is_reference(given):
            return next(self._items([given], float('inf')))
        if isinstance(given, dict) and given.get(shared.VALUE_MARK_KEY) == self._mark:
            return _decoded(base64.b64decode(given[shared.INLINE_KEY]))
        if isinstance(given, dict):
            return {key: self.whole(each) for key, each in given.items()}
        if isinstance(given, list) and any(isinstance(each, (dict, list)) for each in given):
            return list(self._items(given, float('inf')))
        return list(given) if isinstance(given, list) else given

    def streamed(self, given: object) -> Any:
        """A list becomes an iterator, which reads only a little ahead. Any other value is loaded completely."""
        if isinstance(given, list):
            return self._items(given, shared.LIST_AHEAD_BYTES)
        value = self.whole(given)
        return (item_of(value, at) for at in range(len(value))) if is_list(value) else value

    def stored_in(self, given: list[Any], max_bytes: int) -> dict[str, Reference]:
        """By URL, the objects that `whole` would fetch, as far as they fit into `max_bytes`."""
        chosen: dict[str, Reference] = {}
        for reference in self._references_in(given):
            if reference[shared.VALUE_URL_KEY] not in chosen and reference['bytes'] <= max_bytes:
                chosen[reference[shared.VALUE_URL_KEY]] = reference
                max_bytes -= reference['bytes']
        return chosen

    def _references_in(self, given: Iterable[Any]) -> Iterator[Reference]:
        for entry, _ in (part for each in given for part in self._parts_of(each)):
            if self._is_reference(entry):
                yield entry
            elif isinstance(entry, (dict, list)):
                yield from self._references_in(entry.values() if isinstance(entry, dict) else entry)

    def _items(self, given: list[Any], window_bytes: float) -> Iterator[Any]:
        """Reads the parts in windows. An object that several parts of a window name is fetched and decoded once."""
        window: deque[Any] = deque()
        size = 0.0
        for each in given:
            for entry, part_bytes in self._parts_of(each):
                window.append(entry)
                size += part_bytes
                if size >= window_bytes:
                    yield from self._items_of_window(window)
                    size = 0
        yield from self._items_of_window(window)

    def _parts_of(self, entry: Any) -> Iterable[Part]:
        if not (self._is_reference(entry) and shared.VALUE_RANGE_KEY in entry):
            return [(entry, self._stored_bytes(entry))]
        fields, is_flat = tuple(entry[shared.VALUE_RANGE_KEY]), entry['flat']
        if 'from' not in entry:
            return self._parts_in(fields, is_flat)
        return self._single_parts(fields, is_flat)[entry['from'] : entry['from'] + entry['count']]

    def _parts_in(self, fields: tuple[int, ...], is_flat: bool) -> Iterator[Part]:
        step, member, count, by_step, by_member = fields
        start = f'{{{json.dumps(shared.VALUE_MARK_KEY)}:{json.dumps(self._mark)},"arpeggio.dev/'
        for text in self._sources.results([f'{step + at * by_step}:{member + at * by_member}' for at in range(count)]):
            marked = text.replace('{\t"arpeggio.dev/', start)
            entries = loads(marked if is_flat else f'[{marked}]')
            for entry in entries:
                yield entry, len(text) / len(entries) + self._stored_bytes(entry)

    def _parts_by_item(self, fields: tuple[int, ...], is_flat: bool) -> list[Part]:
        parts = []
        for entry, size in self._parts_in(fields, is_flat):
            count = entry.get('count', 1) if self._is_reference(entry) else 1
            if count == 1:
                parts.append((entry, size))
            else:
                parts += [({**entry, 'from': entry['from'] + at, 'count': 1}, size / count) for at in range(count)]
        return parts

    def _items_of_window(self, window: deque[Any]) -> Iterator[Any]:
        """Empties the window, and lets go of each item when it is given."""
        users: dict[str, list[Reference]] = {}
        for entry in filter(self._is_reference, window):
            users.setdefault(entry[shared.VALUE_URL_KEY], []).append(entry)
        contents = fetch_each(self._sources.stored, [each[0] for each in users.values()])
        ready: dict[str, deque[deque[Any]]] = {}
        while window:
            entry = window.popleft()
            if not self._is_reference(entry):
                yield self.whole(entry)
                continue
            url = entry[shared.VALUE_URL_KEY]
            if url not in ready:  # The objects come in the order in which they are first named.
                ready[url] = _cut(next(contents), users[url])
            items = ready[url].popleft()
            while items:
                yield items.popleft()

    def _stored_bytes(self, entry: Any) -> float:
        return entry['bytes'] * entry.get('count', 1) / entry.get('of', 1) if self._is_reference(entry) else 0

    def _is_reference(self, value: Any) -> bool:
        is_dict = isinstance(value, dict)
        return is_dict and value.get(shared.VALUE_MARK_KEY) == self._mark and shared.INLINE_KEY not in value


def fetch_each(fetch: Callable[[Reference], T], references: Iterable[Reference]) -> Iterator[T]:
    """Fetches a few at once, and yields them in order."""
    waiting = deque(references)
    while waiting:
        few = [waiting.popleft()]
        while waiting and len(few) < shared.VALUE_READ_CONCURRENCY and _fit([*few, waiting[0]]):
            few.append(waiting.popleft())
        contents = deque(_fetch_all(fetch, few))
        while contents:
            yield contents.popleft()


def _fetch_all(fetch: Callable[[Reference], T], references: list[Reference]) -> list[T]:
    if len(references) == 1:
        return [fetch(references[0])]
    threads = ThreadPoolExecutor(len(references), 'arpeggio-values')
    try:
        return list(threads.map(fetch, references))
    finally:
        threads.shutdown(wait=False)  # A time limit does not wait for the store.


def _decoded(content: bytes) -> Any:
    try:
        return decode_stored(content)
    except MissingLibrary as error:
        raise ValueUnavailable(str(error)) from None


def _fit(references: Iterable[Reference]) -> bool:
    return bool(sum(each['bytes'] for each in references) <= shared.LIST_AHEAD_BYTES)


def _cut(content: bytes, references: list[Reference]) -> deque[deque[Any]]:
    """The items for each reference to this object. A task may modify an item, so repeated items are copied."""
    value = _decoded(content)
    taken: set[int] = set()

    def items_of(reference: Reference) -> Iterator[Any]:
        if 'from' not in reference:
            field = _field_of(value, reference)
            yield field if len(references) == 1 else copy.deepcopy(field)
            return
        end = reference['from'] + reference['count']
        if not is_list(value) or len(value) < end:
            url = reference[shared.VALUE_URL_KEY]
            raise ValueUnavailable(f'{url} does not contain a list of at least {end} items')
        for at in range(reference['from'], end):
            item = _field_of(item_of(value, at, is_view=isinstance(content, mmap.mmap)), reference)
            yield copy.deepcopy(item) if at in taken else item
            taken.add(at)

    return deque(deque(items_of(each)) for each in references)


def _field_of(value: Any, reference: Reference) -> Any:
    for key in reference.get('field', ()):
        fields = value if isinstance(value, dict) else _registered_fields_of(value)
        if not isinstance(fields, dict) or key not in fields:
            raise NoSuchField(f'the stored result has no field {key}')
        value = fields[key]
    return value


def _registered_fields_of(value: object) -> object:
    """What the encoder of a registered type returns. The operator reads the same fields in a result in Redis."""
    try:
        return JSONEncoder().default(value)['__value__']
    except (TypeError, LookupError):
        return None
