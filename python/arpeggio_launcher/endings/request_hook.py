"""Makes every Celery request a `WatchedRequest`, through the hook `Task.Request`, so that the launcher sees each end.

An application's own request class keeps working.
"""

from __future__ import annotations

from typing import Any, Callable

from celery import Task
from celery.worker.request import Request
from celery.worker.worker import WorkController
from kombu.utils.imports import symbol_by_name

from .conclusion import Conclusion
from .watched_request import WatchedRequest


class RequestHook:
    def __init__(self, conclusion: Conclusion, on_request: Callable[[], None]) -> None:
        self._conclusion = conclusion
        self._on_request = on_request

    def install_on_all_tasks(self, instance: WorkController, **_: object) -> None:
        """Hooks all tasks, and the two base classes for tasks that the application registers later."""
        for owner in (Task, instance.app.Task, *instance.app.tasks.values()):
            own = symbol_by_name(owner.Request)
            if not hasattr(own, 'arpeggio_is_hooked'):
                owner.Request = self._hooked(own)

    def watch(self, request: Request) -> None:
        """Puts our class on top: Celery subclasses the hook's class, with an `on_success` that skips `super()`."""
        if isinstance(request, WatchedRequest):
            return
        made = type(request)
        # The pytest fixture makes several hooks in one process.
        if 'arpeggio_watched' not in vars(made) or made.arpeggio_watched.arpeggio_conclusion is not self._conclusion:
            made.arpeggio_watched = type(
                made.__name__, (WatchedRequest, made), {'arpeggio_conclusion': self._conclusion}
            )
        request.__class__ = made.arpeggio_watched

    def _hooked(self, own: type[Request]) -> type[Request]:
        def make(request: Request, *args: Any, **kwargs: Any) -> None:
            self._on_request()
            own.__init__(request, *args, **kwargs)
            self.watch(request)

        return type(own.__name__, (own,), {'__init__': make, 'arpeggio_is_hooked': True})
