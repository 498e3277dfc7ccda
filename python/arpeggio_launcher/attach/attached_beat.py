"""Splits a command that starts a worker and a beat: the pool's beat pod runs the beat, and its other pods the worker.

The program that a pod does not run stays idle. A start script or a supervisor would take its exit for a failure.
"""

from __future__ import annotations

import os
import sys
import time
from pathlib import Path
from typing import Any, Callable, NoReturn

from celery import Celery
from celery.beat import Service
from celery.utils.text import str_to_list

from ..pod import Pod
from ..pod_status import log, mark_online
from .container import Container

# How much later than its worker a command may start its beat.
BEAT_START_SECONDS = 300
NO_BEAT = "the container's command starts no Celery beat, or that has failed: correct it, or remove spec.celery.beat"
ONE_BEAT = 'the container starts more than one Celery beat: give each a pool with spec.celery.app and spec.celery.beat'


def start_beat(start: Callable[[], None], service: Service, container: Container) -> None:
    """`start` is Celery's own method of the service."""
    pod = Pod(os.environ)
    if not pod.beat_name:
        Path(pod.beat_mark).touch()
        log("beat stays idle in a worker pod: with spec.celery.beat, the pool's beat pod runs it")
        return _idle(service, container)
    container.claim(ONE_BEAT)
    # An unknown scheduler fails here. RedBeat keeps the Redis that it finds in the app's own settings.
    service.get_scheduler(lazy=True)
    if 'ARPEGGIO_BEAT_STANDBY' in os.environ:
        log('beat stays idle until the followed Deployment has no pods')
        mark_online()
        return _idle(service, container)
    from ..beat.run_beat import run_service

    return run_service(pod, service, start)


def replace_worker(app: Celery, options: dict[str, Any], container: Container) -> NoReturn:
    """No hook of the worker runs in the beat pod, because it may load a model or clean up after tasks."""
    if options.get('beat'):
        for module in str_to_list(options.get('include')) or ():
            app.loader.import_task_module(module)
        names = ('loglevel', 'logfile', 'scheduler', 'scheduler_cls', 'quiet')
        app.Beat(**{name: options[name] for name in names if options.get(name)}).run()
        sys.exit()
    log('the worker stays idle in the beat pod')
    deadline = time.monotonic() + BEAT_START_SECONDS
    while not container.has_stopped():
        if not container.last_claimant and time.monotonic() > deadline:
            container.refuse(NO_BEAT)
        time.sleep(1)
    sys.exit()


def _idle(service: Service, container: Container) -> None:
    service.sync = lambda: None  # On SIGTERM, Celery would load the schedule and save it.
    service._is_stopped.set()
    while not container.has_stopped() and not service._is_shutdown.wait(1):
        pass
