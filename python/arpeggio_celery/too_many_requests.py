"""The error with which a task says that an API has refused its call."""

from __future__ import annotations


class TooManyRequests(Exception):
    """A TaskQueue with `throttle` pauses for `retry_after` seconds, or backs off, and then runs the call again."""

    def __init__(self, message: str = 'too many requests', retry_after: float | None = None) -> None:
        super().__init__(message)
        self.retry_after = retry_after
