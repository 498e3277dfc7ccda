"""Decides which calls of a `BatchTask` may share a batch.

Headers are compared as for the cache (`core/queues/traffic/ignored-headers.ts`).
"""

from __future__ import annotations

import functools
import pickle
from typing import Any, Hashable, Iterator

from celery.worker.request import Request

from .. import shared_with_operator as shared

# Celery's protocol, and what its request adds to the headers.
CELERY_FIELDS = frozenset((*shared.PROTOCOL_HEADERS, 'args', 'kwargs', 'properties', 'correlation_id'))
RUNS_ALONE = frozenset(
    (shared.ON_LOST_HEADER, shared.SUSPECT_HEADER, shared.MERGED_HEADER, shared.ERRBACK_HEADER, shared.STREAM_HEADER)
)


def batch_key_of(request: Request) -> Hashable:
    """Calls with equal keys may share a batch. None for a call that runs alone."""
    task, fields = request.task, request.request_dict
    names = fields.keys() - CELERY_FIELDS
    if not names.isdisjoint(RUNS_ALONE) or fields.get(shared.BATCH_HEADER) == task.name:
        return None
    if request.delivery_info.get('redelivered') and task.app.conf.worker_deduplicate_successful_tasks:
        return None  # Only Celery's tracer knows whether it may run.
    try:
        _, args, kwargs = task.arpeggio_split(request.args, request.kwargs)
        across = tuple(task.batch_across)
        headers = sorted(each for name in names for each in _compared(name, fields[name], across))
        # `==` would take 1 for 1.0 and for True.
        further = pickle.dumps((list(args), sorted(kwargs.items()), headers)) if args or kwargs or headers else b''
    except Exception:  # A call without an item fails by itself.
        return None
    retries = fields.get('retries', 0)
    return task.name, request.delivery_info['routing_key'], tuple(request.time_limits), retries, further


def _compared(name: str, value: Any, across: tuple[str, ...]) -> Iterator[tuple[str, str]]:
    if value is None or _is_ignored(name, across):
        return
    is_context = _normalized(name) in shared.CONTEXT_HEADERS
    if isinstance(value, dict) and (is_context or name in shared.NESTING_HEADERS):
        for inner, each in value.items():
            yield from _compared(f'{name}.{inner}' if is_context else str(inner), each, across)
    elif is_context and isinstance(value, str):
        for member, _, text in (each.partition('=') for each in value.split(',') if each.strip()):
            yield from _compared(f'{name}.{member.strip()}', text.strip(), across)
    else:
        yield name, repr(value)


@functools.lru_cache(maxsize=1024)
def _is_ignored(name: str, across: tuple[str, ...]) -> bool:
    normal, patterns = _normalized(name), (*shared.IGNORED_HEADERS, *map(_normalized, across))
    return any(normal.startswith(each[:-1]) if each.endswith('*') else normal == each for each in patterns)


def _normalized(name: str) -> str:
    return name.lower().replace('-', '_')
