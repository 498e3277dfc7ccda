"""Warns when the canvases that this process sends are not read, as after an uninstall that skipped `leave`.

It never causes a fallback: a client cannot tell an uninstall from an outage, after which the operator runs them all.
"""

from __future__ import annotations

import logging
import time

WARN_AFTER_SECONDS = 180
WARN_AGAIN_AFTER_SECONDS = 900

logger = logging.getLogger('arpeggio_celery')


class UnreadWatch:
    """Compares the length of a canvas queue with the length that it would have if nothing had been read."""

    def __init__(self, queue: str) -> None:
        self._queue = queue
        self._length_if_unread = 0
        # Since when a canvas of this process has been waiting, and nothing seems to have been read.
        self._unread_since: float | None = None
        self._warn_after = float(WARN_AFTER_SECONDS)

    def count_sent(self) -> None:
        self._length_if_unread += 1
        if self._unread_since is None:
            self._unread_since = time.monotonic()

    def observe(self, length: int) -> None:
        was_read = length < self._length_if_unread
        self._length_if_unread = length
        if was_read or self._unread_since is None:
            self._unread_since, self._warn_after = None, WARN_AFTER_SECONDS
            return
        seconds = time.monotonic() - self._unread_since
        if seconds >= self._warn_after:
            self._warn_after = seconds + WARN_AGAIN_AFTER_SECONDS
            logger.warning(
                'The queue %s has not got shorter for %d minutes, and %d canvases wait in it for the Arpeggio '
                'operator. Run `kubectl arpeggio doctor` to see why. If you are removing Arpeggio, run '
                '`kubectl arpeggio leave`, so that canvases run natively; if it is gone already, remove install(app).',
                self._queue,
                seconds // 60,
                length,
            )
