"""Stops the tasks of a cancelled Workflow that Celery's remote control does not reach, and speaks only of its own."""

from __future__ import annotations

import contextlib
import signal
from typing import Any, Callable

from celery.backends.base import Backend
from celery.worker import state
from celery.worker.consumer import Consumer
from celery.worker.request import Request

from ..books_of_held_messages import Books
from ..intake import is_shutting_down
from ..orders import Orders
from ..running_tasks import snapshot_of
from ..shared_with_operator import WITHDRAWN_KEY
from .step_ids import is_step_id, replaced_step_of


class Withdrawals:
    """The operator marks the ids of the tasks that it revokes."""

    def __init__(self, books: Books, orders: Orders) -> None:
        self._books = books
        self._orders = orders

    def includes(self, request: Request) -> bool:
        if not self._orders.has_withdrawn:
            return False
        key, ids = self._books.prefix + WITHDRAWN_KEY, {request.id, replaced_step_of(request) or request.id}
        return any(self._books.client.zscore(key, each) is not None for each in ids)

    def stop_unreached(self, consumer: Consumer) -> None:
        """A worker that shuts down hears no revoke, and the tasks of a replacement have ids that nobody revokes."""
        for request in snapshot_of(state.active_requests):
            if (is_shutting_down() or replaced_step_of(request)) and self.includes(request):
                # Pools of threads cannot end a task. The operator then reports it as not stopped.
                with contextlib.suppress(NotImplementedError):
                    request.terminate(consumer.pool, signal.SIGTERM)


class OwnRevocations:
    """Celery 5.6 and later store REVOKED for every id that they are told to end, also if another worker runs it."""

    def __init__(self) -> None:
        self._is_terminating = False

    def revoke(
        self, revoke: Callable[..., Any], panel: object, ids: object, terminate: bool = False, *args: Any, **kwargs: Any
    ) -> Any:
        self._is_terminating = terminate
        try:
            return revoke(panel, ids, terminate, *args, **kwargs)
        finally:
            self._is_terminating = False

    def store_if_held(
        self, mark: Callable[..., None], backend: Backend, task_id: str, *args: Any, **kwargs: Any
    ) -> None:
        """Only the holder of a task names its request. Tasks outside Workflows keep Celery's way."""
        if not (self._is_terminating and kwargs.get('request') is None and is_step_id(task_id)):
            mark(backend, task_id, *args, **kwargs)
