"""Reads why the workers that previously ran a task died, for the error message of that task.

The operator stores the causes in Redis (`io/brokers/redis/in-flight/death-causes.ts`).
"""

from __future__ import annotations

import itertools
import time
from typing import Any, Mapping

from redis import Redis

from .. import shared_with_operator as shared
from ..full_redis.refused_calls import write_bounded
from .losses import values_in


def record_start(client: Redis, prefix: str, pod_uid: str, start: int) -> None:
    """Records when this worker started. The operator uses that time to identify its container."""
    key, old = prefix + shared.LIVES_KEY + pod_uid, start - shared.KEPT_STARTS
    write_bounded(client, ('HSET', key, start, int(time.time() * 1000)))
    if old > 0:
        client.hdel(key, str(old), f'{shared.CAUSE_FIELD}{old}')


def record_cause(client: Redis, prefix: str, pod_uid: str, start: int, cause: str) -> None:
    """For a worker that restarts inside its container, which the operator does not see end."""
    write_bounded(client, ('HSET', prefix + shared.LIVES_KEY + pod_uid, f'{shared.CAUSE_FIELD}{start}', cause))


def lost_workers_in(headers: Mapping[str, Any], count: int) -> list[str | None]:
    """The last `count` workers that died with this message, oldest first. None if an older release named none."""
    named = [each for each in values_in(headers, shared.LOST_WITH_HEADER) if isinstance(each, str)]
    limit = min(count, shared.MAX_DEATHS)
    return ([None] * limit + named)[-limit:]


def read_cause(client: Redis, prefix: str, workers: list[str | None]) -> tuple[str, bool]:
    """The causes as one text, and whether the operator may still write the latest."""
    causes, is_awaited = [], False
    for worker in workers:
        pod_uid, _, start = (worker or '').rpartition('.')
        fields = [start, shared.CAUSE_FIELD + start]
        began, cause = client.hmget(prefix + shared.LIVES_KEY + pod_uid, fields) if worker else (None, None)
        causes.append(cause.decode(errors='replace') if cause else shared.UNKNOWN_CAUSE)
        is_awaited = bool(began and not cause)
    return ', then '.join(cause for cause, _ in itertools.groupby(causes)), is_awaited
