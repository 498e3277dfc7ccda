"""Writes a job to an idle process of the prefork pool at once.

Celery first asks its event loop which pipes are writable, and registers or unregisters the pipe of every process in
each pass of that loop. That costs a task one more pass, and system calls in proportion to the number of processes.
The pipes do not block, so Celery's writer can try first. It waits for the loop by itself if a pipe is full.
"""

from __future__ import annotations

import select
from typing import Any, Callable

from celery.concurrency.asynpool import AsynPool
from kombu.asynchronous import Hub


def write_without_polling(create: Callable[..., None], pool: AsynPool, hub: Hub, *args: Any, **kwargs: Any) -> None:
    create(pool, hub, *args, **kwargs)
    watch_pipes, jobs = pool.on_poll_start, pool.outbound_buffer
    may_be_watching = True

    def before_poll() -> None:
        nonlocal may_be_watching
        if jobs:
            idle = list(pool._all_inqueues - pool._busy_workers - pool._active_writes)[: len(jobs)]
            _join_header_and_body(jobs[0])
            hub.consolidate_callback(idle)
        if jobs or may_be_watching:
            watch_pipes()
        may_be_watching = bool(jobs)

    pool.on_poll_start = before_poll


def _join_header_and_body(job: Any) -> None:
    """Two writes would wake the process twice. Celery continues no partial header, so the write must be atomic."""
    header, body, size = job._payload
    if size and len(header) + size <= select.PIPE_BUF:
        job._payload = bytes(header) + bytes(body), b'', 0
