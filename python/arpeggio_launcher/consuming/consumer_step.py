"""Adds a Celery bootstep that calls back whenever the consumer connects to the broker or disconnects from it."""

from __future__ import annotations

from typing import Callable

from celery import Celery, bootsteps
from celery.worker.consumer import Consumer


def follow_connections(app: Celery, start: Callable[[Consumer], None], stop: Callable[[], None]) -> None:
    """`start` is called when the consumer of tasks is made and has no message yet, `stop` when its connection ends."""

    class ArpeggioIntake(bootsteps.StartStopStep):
        requires = ('celery.worker.consumer.tasks:Tasks',)

        def start(self, consumer: Consumer) -> None:
            start(consumer)

        def stop(self, _consumer: Consumer) -> None:
            stop()

        terminate = stop

    app.steps['consumer'].add(ArpeggioIntake)
