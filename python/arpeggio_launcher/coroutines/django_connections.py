"""Closes the database connections that coroutine tasks open through Django.

A connection belongs to a thread. Celery closes only those of the thread that traces the task, but a coroutine's queries
run in another, through `sync_to_async`. By default that is one thread for the whole process, so they would also queue.
"""

from __future__ import annotations

import contextlib
import functools
import os
import sys
import threading
from concurrent.futures import Future, ThreadPoolExecutor
from typing import Any, Callable, Iterator

from celery import Celery

# Each thread holds a connection, and databases allow few.
MAX_THREADS = 16


class _QueryThread:
    def __init__(self) -> None:
        self.executor = ThreadPoolExecutor(1, thread_name_prefix='sync_to_async')
        self.tasks: set[_TaskExecutor] = set()


class _TaskExecutor:
    """Runs all calls of one task in one thread, which it chooses at the first call."""

    def __init__(self) -> None:
        self._thread: _QueryThread | None = None
        self._has_ended = False

    def submit(self, function: Callable[..., Any], *args: Any) -> Future[Any]:
        if self._thread is None:
            lock, threads = _threads_of(os.getpid())
            with lock:
                self._thread = min(threads, key=lambda each: len(each.tasks))
                if not self._has_ended:  # An asyncio task may outlive the task that created it.
                    self._thread.tasks.add(self)
        return self._thread.executor.submit(function, *args)

    def end(self, app: Celery) -> None:
        self._has_ended, thread = True, self._thread
        if thread:
            thread.tasks.discard(self)
            # Another task of this thread may have an open cursor.
            with contextlib.suppress(RuntimeError):  # The interpreter is exiting.
                thread.executor.submit(lambda: _close_broken() if thread.tasks else close_connections(app))


@contextlib.contextmanager
def own_query_thread(app: Celery) -> Iterator[None]:
    """Does for a coroutine that starts within it what Django's ASGI handler does for a request."""
    asgiref: Any = sys.modules.get('asgiref.sync')
    if 'django.db' not in sys.modules or not hasattr(asgiref, 'ThreadSensitiveContext'):
        yield
        return
    adapter, context, executor = asgiref.SyncToAsync, asgiref.ThreadSensitiveContext(), _TaskExecutor()
    adapter.context_to_thread_executor[context] = executor
    token = adapter.thread_sensitive_context.set(context)
    try:
        yield
    finally:
        adapter.thread_sensitive_context.reset(token)
        executor.end(app)


def close_connections(app: Celery) -> None:
    """Closes those of this thread, by the rules that Celery applies after a task."""
    for fixup in app._fixups or ():
        with contextlib.suppress(Exception):  # It is not Django's, or the connection is already lost.
            fixup.worker_fixup.close_database()


def _close_broken() -> None:
    for connection in sys.modules['django.db'].connections.all():
        if connection.errors_occurred:
            connection.close_if_unusable_or_obsolete()


@functools.lru_cache(None)
def _threads_of(_pid: int) -> tuple[threading.Lock, list[_QueryThread]]:
    """Threads do not survive a fork. An executor starts its thread at the first call."""
    return threading.Lock(), [_QueryThread() for _ in range(MAX_THREADS)]
