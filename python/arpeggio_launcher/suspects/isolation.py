"""Tracks the suspects that run in this worker, and the requests that wait so that a suspect can run in isolation.

A suspect is a task that was running when a worker died. `admission/` and the intake limit concurrency while one runs,
so that another death identifies the task that causes it.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Callable, Mapping, NamedTuple

from celery.worker import state
from celery.worker.request import Request

from ..shared_with_operator import DEATHS_KEY, SUSPECT_HEADER

if TYPE_CHECKING:
    from redis import Redis


class Suspicion(NamedTuple):
    # How many tasks may run at once, the suspect included.
    concurrency: int
    # The dead worker.
    death: str


class Isolation:
    def __init__(self, client: Redis, prefix: str, is_freeing_slots: Callable[[], bool]) -> None:
        self._is_freeing_slots = is_freeing_slots
        self._client = client
        self._deaths_key = prefix + DEATHS_KEY
        self.running: dict[Request, Suspicion] = {}
        self.waiting: list[Request] = []

    def suspicion_in(self, headers: Mapping[str, Any]) -> Suspicion | None:
        """A mark counts only while its death is unexplained."""
        mark = headers.get(SUSPECT_HEADER)
        if isinstance(mark, list) and self._client.hexists(self._deaths_key, mark[1]):
            return Suspicion(concurrency=mark[2], death=mark[1])
        return None

    def max_concurrency(self, without_suspects: float) -> float:
        return min([without_suspects, *(suspicion.concurrency for suspicion in self.running.values())])

    def room(self) -> int | None:
        """How many tasks may run while a suspect runs here, or waits for the others to end. Any thread may call it."""
        limits = [
            each.concurrency for request, each in self.running.copy().items() if request in state.reserved_requests
        ]
        if self.waiting or self._is_freeing_slots():
            limits.append(max(1, len(state.active_requests)))
        return min(limits, default=None)

    def blocks_intake(self) -> bool:
        if self.waiting:
            return True
        return bool(self.running) and len(state.reserved_requests) >= self.max_concurrency(float('inf'))

    def acquit_ended(self) -> None:
        """A suspect that has ended did not kill the worker. A death without suspects is closed."""
        for request in list(self.running):
            suspicion = None if request in state.reserved_requests else self.running.pop(request, None)
            if suspicion and self._client.hincrby(self._deaths_key, suspicion.death, -1) <= 0:
                self._client.hdel(self._deaths_key, suspicion.death)
