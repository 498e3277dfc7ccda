"""The main loop of a child process of `arpeggio run`.

It runs one task at a time, like a child of Celery's prefork pool.
"""

from __future__ import annotations

import itertools
import os
import signal
import traceback
from typing import Any, NoReturn

from billiard.process import current_process
from celery import Celery
from celery.concurrency.prefork import process_destructor, process_initializer
from celery.exceptions import SoftTimeLimitExceeded

from . import link
from .crash_trace import CrashTrace
from .debugging import restore_terminal
from .job_request import HOSTNAME
from .output import end_lines
from .runner import Runner


class Terminating(SystemExit):
    """The process has got SIGTERM. The task's `finally` blocks still run."""


def serve(app: Celery, runner: Runner, index: int) -> NoReturn:
    exit_now, code = os._exit, 1
    try:
        link.speaker = os.getpid()
        crash_trace = CrashTrace()
        current_process().index = index
        process_initializer(app, HOSTNAME)
        _install_signal_handlers(runner, crash_trace)
        jobs = iter(lambda: link.request('next'), None)
        for job in itertools.islice(jobs, app.conf.worker_max_tasks_per_child or None):
            runner.run(job)
            restore_terminal()
        code = 0
    except Terminating:
        code = 128 + signal.SIGTERM
    except BaseException:
        traceback.print_exc()
    finally:
        try:
            process_destructor(os.getpid(), code)
            end_lines()
        finally:
            exit_now(code)


def _install_signal_handlers(runner: Runner, crash_trace: CrashTrace) -> None:
    def terminate(*_: Any) -> None:
        crash_trace.write()
        raise Terminating

    def time_out(*_: Any) -> None:
        if runner.is_in_task:
            raise SoftTimeLimitExceeded

    signal.signal(signal.SIGTERM, terminate)
    signal.signal(signal.SIGUSR1, time_out)
