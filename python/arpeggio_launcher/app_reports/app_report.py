"""Reports the app's wire format and the options of its tasks to Redis, where `io/brokers/app-reports.ts` reads them.

The wire format outlasts the pod, so that the operator counts and addresses the messages of a pool without pods, and
binds its queues.
"""

from __future__ import annotations

import contextlib
import hashlib
import json
import threading
import time
from typing import Any

from celery import Celery, signals
from redis import Redis

from .. import shared_with_operator as shared
from ..connections.redis_errors import REDIS_ERRORS
from ..connections.servers import Servers
from ..full_redis.refused_calls import write_bounded
from ..pod import Pod
from ..settings.wire_format import bindings_of, wire_format_of
from ..user_app.app_routes import AppRoutes

TASKS_TTL_SECONDS = 3 * shared.APP_REPORT_SECONDS


class AppReport:
    def __init__(self, pod: Pod, servers: Servers, client: Redis, app: Celery, routes: AppRoutes) -> None:
        self._client, self._prefix = client, servers.broker_prefix
        self._pod = pod
        self._app = app
        self._is_rabbitmq = servers.is_rabbitmq
        self._bindings = {'bindings': bindings_of(app, routes, self._pod.queues)} if self._is_rabbitmq else {}
        options = {name: {**route, **_expiry_of(app.tasks[name])} for name, route in routes.tasks.items()}
        self._tasks = json.dumps(options, default=str)

    def start(self) -> None:
        """Reports now, and repeatedly once the worker is ready: Redis may lose its data."""
        self._write()
        thread = threading.Thread(target=self._write_for_ever, daemon=True)
        signals.worker_ready.connect(lambda **_: thread.start(), weak=False)

    def _write_for_ever(self) -> None:
        while True:
            self._write()
            time.sleep(shared.APP_REPORT_SECONDS)

    def _write(self) -> None:
        formats, tasks = self._prefix + shared.WIRE_FORMATS_KEY, self._prefix + shared.REPORTED_TASKS_KEY
        wire_format = {'queues': self._pod.queues, **wire_format_of(self._app, self._is_rabbitmq), **self._bindings}
        digest = hashlib.sha256(self._tasks.encode()).hexdigest()
        with contextlib.suppress(*REDIS_ERRORS):
            had_formats, *_ = write_bounded(
                self._client,
                ('EXISTS', formats),
                ('ZADD', formats, time.time(), json.dumps(wire_format, default=str)),
                ('ZREMRANGEBYRANK', formats, 0, -shared.MAX_WIRE_FORMATS - 1),
                ('SETEX', tasks + digest, TASKS_TTL_SECONDS, self._tasks),
                ('SETEX', tasks + self._pod.node_name, TASKS_TTL_SECONDS, digest),
            )
            if not had_formats:  # From then on, the operator manages the expiry.
                self._client.expire(formats, shared.ORPHANED_SECONDS)


def _expiry_of(task: object) -> dict[str, Any]:
    expires = getattr(task, 'expires', None)
    return {} if expires is None else {'expires': expires}
