"""What the launcher does to the tasks of an app, once in each Python that has imported them."""

from __future__ import annotations

from celery import Celery

import arpeggio_celery

from .errbacks import let_tasks_be_errbacks
from .large_values.arguments import LargeArguments
from .stand_ins.around_tasks import stand_in_for_all_tasks
from .worker_parts import WorkerParts


def wrap_tasks(parts: WorkerParts, app: Celery) -> None:
    """The last wrapper is called first."""
    LargeArguments(parts.values).give_to_all_tasks(app)
    stand_in_for_all_tasks(app)
    let_tasks_be_errbacks(app)
    if parts.second_store:
        parts.second_store.copy_on_request(app)


def send_canvases(parts: WorkerParts, app: Celery) -> None:
    """An app that installs the package by itself keeps its own options."""
    queue = parts.pod.options.get('canvasQueue')
    if queue and not arpeggio_celery.is_installed(app):
        arpeggio_celery.install(app, queue=queue)
