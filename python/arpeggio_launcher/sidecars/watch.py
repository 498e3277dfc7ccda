"""Follows the state of the pod's servers from inside the pod, because the kubelet reports a crash seconds late.

`worker-image/servers/server-watch.ts` does the same.
"""

from __future__ import annotations

import threading
import time
import uuid
from typing import Any, Callable, NamedTuple

from celery.worker.request import Request

from ..consuming.instructions import Instructions
from ..consuming.running_tasks import requests_in_work
from ..pod import Pod
from ..pod_status import log
from ..shared_with_operator import SERVER_TIMES
from .probes import passes_probe, refuses_connections


class Outage(NamedTuple):
    death: str
    # The ids of the tasks that ran when it began.
    running: set[str]


class ServerWatch:
    """Only the main process uses it, from any thread."""

    def __init__(self, pod: Pod, instructions: Instructions, on_ready: Callable[[], None]) -> None:
        self._checks = pod.server_checks
        self._instructions = instructions
        self._on_ready = on_ready
        # By name, each as `DownServer` of `core/pools/server-checks.ts`.
        self._down = {each['name']: _down_server(each, refuses=True, is_starting=True) for each in self._checks}
        self._outage: Outage | None = None
        self._lock = threading.Lock()
        self._publish()

    def follow_for_ever(self, check: dict[str, Any]) -> None:
        failures, probe_at = 0, 0.0
        while True:
            if not self._refuses(check) and (check['name'] in self._down or time.monotonic() >= probe_at):
                before, probe_at = self._down.get(check['name']), time.monotonic() + check['periodSeconds']
                failures = 0 if passes_probe(check) else failures + 1
                self._apply_probe(check, failures, before)
            time.sleep(SERVER_TIMES['checkMs'] / 1000)

    def check_ports(self, failed: Request) -> None:
        """Call it before the slot of a failed task is free, or the next task would fail too."""
        for check in self._checks:
            self._refuses(check, failed)

    def outage_of(self, failed: Request | None) -> Outage:
        """With prefork, the end of a short task may arrive before its start."""
        with self._lock:
            if self._outage is None:
                running = {each.id for each in [*requests_in_work(), failed] if each}
                self._outage = Outage(str(uuid.uuid4()), running)
            return self._outage

    def _refuses(self, check: dict[str, Any], failed: Request | None = None) -> bool:
        if not refuses_connections(check):
            return False
        self.outage_of(failed)
        with self._lock:
            self._mark_down(check, refuses=True)
        return True

    def _apply_probe(self, check: dict[str, Any], failures: int, before: dict[str, Any] | None) -> None:
        with self._lock:
            # A task may have found the port closed since the probe got its answer.
            if before is not self._down.get(check['name']):
                return
            if failures and (before or failures >= check['failureThreshold']):
                self._mark_down(check, refuses=False)
            elif not failures and before:
                log(f'the server {check["name"]} is ready')
                del self._down[check['name']]
                self._publish()
            if not self._down:
                self._outage = None
                self._on_ready()

    def _mark_down(self, check: dict[str, Any], refuses: bool) -> None:
        before = self._down.get(check['name'])
        self._down[check['name']] = _down_server(check, refuses, bool(before and before['isStarting']))
        self._publish()
        if not before:
            state = f'refuses connections at port {check["port"]}' if refuses else 'fails its probe'
            log(f'the server {check["name"]} {state}, so this pod takes no tasks until it is ready again')

    def _publish(self) -> None:
        self._instructions.down_server = next(iter(self._down.values()), None)


def _down_server(check: dict[str, Any], refuses: bool, is_starting: bool) -> dict[str, Any]:
    return {'name': check['name'], 'port': check['port'], 'refuses': refuses, 'isStarting': is_starting}
