"""Blocks a pod while a server is misconfigured, and lets its pool report the cause without a crash loop.

The operator can learn about a pod that is not online only from its container's termination message. So the container
exits once with the cause, and its next start waits until the problem is gone.
"""

from __future__ import annotations

import atexit
import contextlib
import os
import time
from typing import Callable

from ..pod import Pod
from ..pod_status import log, refuse
from ..shared_with_operator import UNFIT_EXIT_CODE
from .init_process import take_marker

POLL_SECONDS = 3


def refuse_while(pod: Pod, reason: str, find_problem: Callable[[], str | None]) -> None:
    """Returns when the problem is gone. `reason` becomes the reason of the pool's condition Ready."""
    mark = os.path.join(pod.state_folder, f'arpeggio-{pod.uid}-{reason}')
    # If the kubelet kills the waiting container, the next one has to report the cause again.
    has_reported = take_marker(mark)
    problem = find_problem()
    if problem and not has_reported:
        # Exit only if the marker file can be written. Otherwise every start would exit.
        with contextlib.suppress(OSError), open(mark, 'x'):
            atexit.register(os._exit, UNFIT_EXIT_CODE)  # The program of Celery 5.2 forgets the code of its worker.
            refuse(reason, problem)
    if problem:
        wait_while(find_problem)


def wait_while(find_problem: Callable[[], str | None]) -> None:
    problem, logged = find_problem(), None
    while problem:
        if problem != logged:
            log(f'the pod is waiting, because {problem}')
        time.sleep(POLL_SECONDS)
        problem, logged = find_problem(), problem
