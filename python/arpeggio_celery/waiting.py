"""A mixin for the `AsyncResult` of a canvas that makes `get` cheaper and fixes two races in Celery.

Both races occur if a canvas ends just as its caller starts to wait: the result is missed, or a failed chord raises the
wrong exception. `result_tree.py` applies the mixin.
"""

from __future__ import annotations

import functools
import math
import time
from typing import Any

from celery.exceptions import ChordError, TimeoutError
from celery.result import AsyncResult, GroupResult

from .read_together import read_together

RECHECK_SECONDS = 5.0
# How long the ChordError of a failed header may take to reach an app's own result store. It may have to start a pod.
CHORD_ERROR_SECONDS = 30.0


class Waiting(AsyncResult):
    # Whether `get` has checked the parents once, and when it then found that a whole header had ended with a failure.
    _has_checked_parents = False
    _header_failed_at: float | None = None

    def get(self, timeout: float | None = None, *args: Any, **options: Any) -> Any:
        self._has_checked_parents, self._header_failed_at = False, None
        # Celery would read the parents now. If the result is ready too, it needs no subscription.
        if self.parent and not args and options.get('propagate', True) and options.get('follow_parents', True):
            read_together([self, *self._parents()])
        try:
            return self._get_with_rechecks(timeout, *args, **options)
        except ChordError:
            # With a subscription, Celery raises the failure of the header, unless that was stored after its last check.
            if options.get('follow_parents', True) and self.backend.is_async:
                self._maybe_reraise_parent_error()
            raise

    def _maybe_reraise_parent_error(self) -> None:
        parents = list(self._parents())
        if not self.backend.is_async:
            self._check_polled_parents(parents)
            return
        if not parents or not read_together(parents):
            super()._maybe_reraise_parent_error()
            return
        for each in reversed(parents):
            if each._cache is not None:
                each.maybe_throw()

    def _check_polled_parents(self, parents: list[Any]) -> None:
        """Celery stores the ChordError together with the last end in the header, so a caller that polls gets that.

        Through Arpeggio it reaches the app's own store later, and the failure of the header must not overtake it.
        """
        is_waiting, self._has_checked_parents = self._has_checked_parents, True
        for each in reversed(parents):
            try:
                each.maybe_throw()
            except Exception:
                if not (is_waiting and isinstance(each, GroupResult) and each.ready()):
                    raise
                self._header_failed_at = self._header_failed_at or time.monotonic()
                if time.monotonic() - self._header_failed_at > CHORD_ERROR_SECONDS:
                    raise
                return

    def _get_with_rechecks(self, timeout: float | None, *args: Any, **options: Any) -> Any:
        """Calls `get` in short intervals.

        Celery subscribes and reads on two connections, so it can miss a result between them, and it never reads again.
        """
        until = time.monotonic() + (math.inf if timeout is None else timeout)
        while timeout is None or timeout > RECHECK_SECONDS:
            began = time.monotonic()
            try:
                return super().get(RECHECK_SECONDS, *args, **options)
            except TimeoutError:
                if time.monotonic() - began < RECHECK_SECONDS / 2:
                    raise  # A task has failed with this class.
            # Older releases of Celery treat a timeout of 0 as no timeout.
            timeout = max(until - time.monotonic(), 0.001)
        return super().get(timeout, *args, **options)


def with_safe_waiting(result: AsyncResult) -> AsyncResult:
    """The result keeps its name and the methods of the app's own class."""
    result.__class__ = _mixed_into(result.__class__)
    return result


@functools.lru_cache(maxsize=16)
def _mixed_into(kind: type) -> type:
    return type(kind.__name__, (Waiting, kind), {'__module__': kind.__module__})
