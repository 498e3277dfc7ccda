"""Calls the receivers of `before_task_publish` and `after_task_publish` for a message that is published later.

`Messages` uses it when a canvas is sent. The app's receivers are stopped before any side effect (`effects.py`).
"""

from __future__ import annotations

import functools
import logging
from typing import Any

from celery import signals

from .effects import Effects, home_of, is_of_app
from .steps import Options
from .unsupported import UnsupportedCanvas

logger = logging.getLogger('arpeggio_celery')


class Receivers:
    def __init__(self, effects: Effects) -> None:
        self._effects = effects

    def exist(self) -> bool:
        return bool(signals.before_task_publish.receivers or signals.after_task_publish.receivers)

    def app_listens_to(self, task: str) -> bool:
        """The launcher of a pool has receivers too, which are not the app's."""
        both = (signals.before_task_publish, signals.after_task_publish)
        return any(is_of_app(each) for signal in both if signal.receivers for each in signal._live_receivers(task))

    def notify(self, task: str, properties: Options, **message: Any) -> None:
        """Sends both signals to all receivers, even if one is stopped: a tracer must end the span that it began."""
        only_before = {'properties': properties, 'declare': [], 'retry_policy': {}}
        calls = [
            (_name_of(receiver), functools.partial(receiver, signal=signal, sender=task, **message, **more))
            for signal, more in ((signals.before_task_publish, only_before), (signals.after_task_publish, {}))
            for receiver in signal._live_receivers(task)
        ]
        for name, _ in calls:
            self._effects.require_none_known(name)
        stopped = [reason for reason in (self._call(name, call) for name, call in calls) if reason]
        if stopped:
            raise stopped[0]

    def _call(self, name: str, call: functools.partial[Any]) -> UnsupportedCanvas | None:
        try:
            if is_of_app(call.func):
                self._effects.run(name, call)
            else:
                call()
        except UnsupportedCanvas as reason:
            return reason
        except Exception:
            logger.exception('%s raised an exception', name)  # Celery too only logs it.
        return None


def _name_of(receiver: Any) -> str:
    return f'the receiver {home_of(receiver)}.{getattr(receiver, "__qualname__", type(receiver).__name__)}'
