"""Initializes the app for `arpeggio run` as `celery worker` does, with the same signals in the same order.

It starts neither a pool nor a consumer.
"""

from __future__ import annotations

import functools
import traceback
from typing import Any

from celery import Celery, signals
from celery.worker.worker import WorkController

from arpeggio_launcher.coroutines.receivers import connect_and_await
from arpeggio_launcher.coroutines.tasks import enable_coroutines
from arpeggio_launcher.replacing import replace_all, wrap

from .debugging import stop_at_exceptions
from .job_request import HOSTNAME
from .output import capture_logs
from .result_backend import explain_unreadable_results
from .runner import Runner
from .task_process import Terminating
from .user_app import load_app, refuse


class UnstartedWorker(WorkController):
    """The worker object that signal receivers get. None of its bootsteps is started."""

    def on_before_init(self, **options: Any) -> None:
        signals.celeryd_init.send(sender=self.hostname, instance=self, conf=self.app.conf, options=options)

    def on_init_blueprint(self) -> None:
        capture_logs(self.app)


def start_worker(settings: dict[str, Any]) -> tuple[WorkController, Runner]:
    _await_receivers()
    app = load_app()
    unreadable = explain_unreadable_results(app)
    if unreadable:
        refuse(unreadable)
    try:
        worker = UnstartedWorker(
            app=app,
            hostname=HOSTNAME,
            pool_cls='prefork',
            concurrency=settings['concurrency'],
            loglevel='INFO',
            without_gossip=True,
            without_mingle=True,
        )
        signals.celeryd_after_setup.send(sender=HOSTNAME, instance=worker, conf=app.conf)
    except BaseException as error:
        refuse(f'a worker of the app cannot start: {type(error).__name__}: {error}', traceback.format_exc())
    return worker, _runner_of(app, settings)


def start_spawned(settings: dict[str, Any]) -> tuple[Celery, Runner]:
    _await_receivers()
    app = load_app()
    capture_logs(app)
    # Celery's Django fixup installs itself on `worker_init`, which only the main process sends.
    for fixup in app._fixups:
        if hasattr(fixup, 'worker_fixup'):
            fixup.worker_fixup.install()
    return app, _runner_of(app, settings)


def _await_receivers() -> None:
    connect = functools.partial(connect_and_await, lambda: 'prefork')
    replace_all([wrap('celery.utils.dispatch:Signal._connect_signal', connect)])


def _runner_of(app: Celery, settings: dict[str, Any]) -> Runner:
    if settings['stopsAtExceptions']:
        enable_coroutines(app, 'prefork')  # First, so that the debugger sees the exceptions of coroutines too.
        stop_at_exceptions(app)
    return Runner(app, lets_through=(Terminating,))
