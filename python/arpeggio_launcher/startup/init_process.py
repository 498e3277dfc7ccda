"""Does the work of process 1 in a pod without a shared process namespace: it forwards signals and reaps orphans.

The worker cannot: it would take the exit codes of Celery's own children, and the hang guard could not kill it.
"""

import contextlib
import ctypes
import os
import signal

PR_SET_CHILD_SUBREAPER = 36


def fork_worker(stop_marker: str) -> None:
    """Returns only in the worker. The pod's preStop hook creates the marker (`operator/desired/deployment.ts`)."""
    signals = {signal.SIGCHLD, signal.SIGTERM, signal.SIGINT, signal.SIGQUIT, signal.SIGUSR1, signal.SIGUSR2}
    mask = signal.pthread_sigmask(signal.SIG_BLOCK, signals)
    if take_marker(stop_marker):
        os._exit(128 + signal.SIGTERM)
    # Process 1 may be a wrapper that reaps nothing.
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1)
    worker = os.fork()
    if not worker:
        signal.pthread_sigmask(signal.SIG_SETMASK, mask)
        return
    while True:
        received = signal.sigwait(signals)
        if received == signal.SIGCHLD:
            _reap(worker)
        else:
            take_marker(stop_marker)  # After a failed liveness probe, the next container has the same /tmp.
            os.kill(worker, received)


def _reap(worker: int) -> None:
    while True:
        pid, status = os.waitpid(-1, os.WNOHANG)
        if not pid:
            return
        if pid == worker:
            os._exit(128 + os.WTERMSIG(status) if os.WIFSIGNALED(status) else os.WEXITSTATUS(status))


def take_marker(path: str) -> bool:
    """Removes the file, and returns whether it was there."""
    with contextlib.suppress(OSError):
        os.unlink(path)
        return True
    return False
