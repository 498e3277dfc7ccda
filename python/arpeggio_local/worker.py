"""The main Python process of `arpeggio run`. It imports the app, starts the task processes, and reports their exits.

Task processes are forked. They are spawned instead if the app asks for that, and on macOS, whose libraries are not
fork-safe.
"""

from __future__ import annotations

import atexit
import json
import os
import subprocess
import sys
from typing import Any

from . import link
from .user_app import require_celery


def main() -> None:
    require_celery()
    from .debugging import offer_prompts
    from .output import capture_streams

    settings = json.loads(sys.argv[2])
    settings['terminal'] = settings.get('terminal') or os.dup(0)
    offer_prompts(settings['terminal'])
    capture_streams()
    if 'index' in settings:
        _be_spawned(settings)
    processes = Processes(settings)
    # Spawn now, so that parent and child import the app in parallel.
    if settings['spawns']:
        processes.spawn()
    from .worker_start import start_worker

    worker, runner = start_worker(settings)
    processes.serve(worker, runner)
    # Skip Python's normal exit, which would wait for the app's threads and is slow with large libraries.
    atexit._run_exitfuncs()
    os._exit(0)


def _be_spawned(settings: dict[str, Any]) -> None:
    from .task_process import serve
    from .worker_start import start_spawned

    app, runner = start_spawned(settings)
    serve(app, runner, settings['index'])


class Processes:
    def __init__(self, settings: dict[str, Any]) -> None:
        self._settings = settings
        # The environment and working directory, saved before the app can change them.
        self._start = {'env': dict(os.environ), 'cwd': os.getcwd()}
        self._argv = [sys.executable, *sys.argv[:2]]
        self._indexes: dict[int, int] = {}
        # Keeps the `Popen` objects alive. Otherwise `subprocess` would reap these processes itself.
        self._spawned: dict[int, object] = {}

    def serve(self, worker: Any, runner: Any) -> None:
        from celery import signals

        from .crash_trace import traceback_of

        spawns = self._settings['spawns'] or worker.app.conf.get('worker_pool_start_method') == 'spawn'
        start = self.spawn if spawns else lambda: self._fork(worker.app, runner)
        if not self._indexes:
            start()
        signals.worker_ready.send(sender=worker.consumer)
        link.request('ready', tasks=sorted(worker.app.tasks))
        for instruction in iter(lambda: link.request('order', self._report_ends), None):
            if 'fate' in instruction:
                runner.announce(
                    instruction['job'], {**instruction['fate'], 'traceback': traceback_of(instruction['fate']['pid'])}
                )
            else:
                start()
        signals.worker_shutting_down.send(sender=worker.hostname, sig='SIGTERM', how='Warm', exitcode=0)
        for pid in self._indexes:
            os.waitpid(pid, 0)
        signals.worker_shutdown.send(sender=worker)

    def spawn(self) -> None:
        index = self._free_index()
        argv = [*self._argv, json.dumps({**self._settings, 'index': index})]
        process = subprocess.Popen(argv, pass_fds=[self._settings['terminal']], **self._start)  # type: ignore[call-overload]
        self._indexes[process.pid], self._spawned[process.pid] = index, process
        link.request('started', child=process.pid)

    def _fork(self, app: Any, runner: Any) -> None:
        from .task_process import serve

        index, pid = self._free_index(), os.fork()
        if pid == 0:
            serve(app, runner, index)
        self._indexes[pid] = index
        link.request('started', child=pid)

    def _free_index(self) -> int:
        return min(set(range(len(self._indexes) + 1)) - set(self._indexes.values()))

    def _report_ends(self) -> None:
        from billiard.common import human_status

        for pid in list(self._indexes):
            ended, status = os.waitpid(pid, os.WNOHANG)
            if ended:
                del self._indexes[pid]
                code = -os.WTERMSIG(status) if os.WIFSIGNALED(status) else os.WEXITSTATUS(status)
                link.request('exited', child=pid, status=human_status(code))
