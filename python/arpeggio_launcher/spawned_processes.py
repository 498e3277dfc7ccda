"""Installs the launcher's patches in prefork children that are new interpreters, as with the start method `spawn`.

A forked child inherits them. A spawned one has only what Celery pickles for it, so the launcher is added to that
pickle.
"""

from __future__ import annotations

import functools
import operator
import os
from typing import Any, Callable, Tuple

from celery import Celery, signals
from celery.app import trace
from celery.app.utils import find_app
from celery.worker.worker import WorkController

from .celery_replacements import Replacements
from .connections.certificate_rules import disable_strict_check_for_ca_file
from .connections.servers import Servers
from .consuming.in_flight_record import InFlightRecord
from .liveness.hang_guard import HangGuard
from .pod import Pod
from .replacing import replace_all
from .startup.devices import share_devices
from .task_layers import TaskLayers
from .unique.awaiting_calls import drop_headers
from .worker_parts import WorkerParts


def pass_on_launcher(in_flight: InFlightRecord, app_name: str, instance: WorkController, **_: object) -> None:
    """Receives `celeryd_after_setup`, when the pool exists but has no processes yet."""
    options = instance.pool.options
    arguments = options['initargs'] = _ArgumentsOfProcess(options['initargs'])
    # `PackedModules` of `pod_commands/bootstrap.py`, which installs itself where it is unpickled.
    arguments.first = (globals()['__loader__'], _CallWhenUnpickled(enter_process, in_flight.start, app_name))


class _CallWhenUnpickled:
    def __init__(self, function: Callable[..., None], *args: object) -> None:
        self._call = function, args

    def __reduce__(self) -> tuple[Any, ...]:
        return self._call


class _ArgumentsOfProcess(Tuple[Any, ...]):
    """Comes out of a pickle as a plain tuple, after `first` was unpickled. The app's settings hold objects of ours."""

    first: object

    def __reduce__(self) -> tuple[Any, ...]:
        return operator.getitem, ((self.first, tuple(self)), 1)


def enter_process(start: int, app_name: str) -> None:
    """Runs in the new interpreter before it knows the app. It starts no threads, since a fork would have none."""
    pod = Pod(os.environ)
    disable_strict_check_for_ca_file(pod)
    servers = Servers(pod, os.environ)
    in_flight = InFlightRecord(servers.connect_to_in_flight_store(), servers.broker_prefix, pod, start, about='')
    parts = WorkerParts(pod, servers, in_flight, HangGuard(0))
    layers = TaskLayers(parts.arguments, parts)
    replace_all(list(Replacements(parts, layers)))
    parts.logs.join()
    apps: list[Celery] = []
    share_devices(pod)
    signals.import_modules.connect(functools.partial(_find_apps, parts, layers, app_name, apps), weak=False)
    signals.worker_process_init.connect(functools.partial(_prepare_tasks, parts, layers, apps), weak=False)
    signals.before_task_publish.connect(parts.record.open_parts.mark_sent, weak=False)
    signals.before_task_publish.connect(drop_headers, weak=False)


def _find_apps(
    parts: WorkerParts, layers: TaskLayers, app_name: str, apps: list[Celery], sender: Celery, **_: object
) -> None:
    """The tasks belong to a copy of the worker's app. The app that their module creates on import sends tasks too."""
    if not apps:
        apps.append(sender)
        apps.append(find_app(app_name))
        parts.settings.other_apps.pool_app = apps[-1]
        layers.install(sender)
    for app in apps:
        parts.settings.put(app.conf)


def _prepare_tasks(parts: WorkerParts, layers: TaskLayers, apps: list[Celery], **_: object) -> None:
    for each in apps:
        parts.settings.put(each.conf)  # The application's modules may have changed them.
        parts.send_canvases(each)
    app = apps[0]
    layers.install(app)  # They may also have replaced `build_tracer`.
    layers.apply_to_all(app)
    for name, task in app.tasks.items():
        # Through the module, where Sentry has put its own function by now.
        task.__trace__ = trace.build_tracer(name, task, app.loader, parts.pod.node_name, app=app)
