"""Makes a member of a native Celery chord count only once if it runs again after its worker died.

The chord's body is still sent. These functions patch Celery's Redis backend (`celery_replacements.py`).
"""

from __future__ import annotations

import time
from typing import Any, Callable

from celery import current_task
from celery.app.task import Context
from celery.backends.redis import RedisBackend

RECHECK_SECONDS = 0.2
# From Celery 5.7 on, this script counts a member, and the last reporter claims the body.
CLAIMS_BODY = hasattr(RedisBackend, '_chord_part_return_script')


def waiting_for_claim(make_script: Any) -> property:
    """Repeats a report while another reporter has claimed the body. That one may have died, and no later one comes."""

    def script_of(backend: RedisBackend) -> Callable[..., Any]:
        script = make_script.__get__(backend, type(backend))

        def report(**call: Any) -> Any:
            while True:
                count, added, size, has_claimed = reply = script(**call)
                is_complete = size and count == int(size) + int(added or 0)
                # Outside a task this is the worker's main loop, which must not wait.
                if has_claimed or not is_complete or not current_task:
                    return reply
                time.sleep(RECHECK_SECONDS)

        return report

    return property(script_of)


def replace_earlier_report(
    count: Callable[..., Any], backend: RedisBackend, request: Context, *args: Any, **kwargs: Any
) -> Any:
    """Up to Celery 5.6, a member whose second run has another result counts twice.

    The body then begins without the last member, or never.
    """
    if request.id and request.group and backend._chord_zset:
        key = backend.get_key_for_group(request.group, '.j')
        index = '+inf' if request.group_index is None else request.group_index
        reports = backend.client.zrangebyscore(key, index, index)
        earlier = [each for each in reports if backend.decode(each)[1] == request.id]
        if earlier:
            report = _report_of(backend, request, *args, **kwargs)
            # Swap atomically, since the last member may be reading the results. Celery then adds the same report.
            backend.client.pipeline().zrem(key, *earlier).zadd(key, {report: index}).execute()
    return count(backend, request, *args, **kwargs)


def _report_of(backend: RedisBackend, request: Context, state: str, result: object, *_: Any, **__: Any) -> Any:
    return backend.encode([1, request.id, state, backend.encode_result(result, state)])
