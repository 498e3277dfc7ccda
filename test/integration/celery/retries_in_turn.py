"""Import this, and a retry begins only when the run before it is over.

Celery stores RETRY after it has sent the task again. On a busy machine that may replace the result of the next run.
"""
import fcntl
import os
import tempfile
import zlib

from celery import signals

# Each run locks one byte of this file. The kernel frees the locks of a process that is killed.
locks = open(os.path.join(tempfile.gettempdir(), f"arpeggio-test-turns-{os.getuid()}"), "a+")


def lock(how, task_id, retries):
    fcntl.lockf(locks, how, 1, zlib.crc32(f"{task_id} {retries}".encode()))


@signals.task_prerun.connect
def await_turn(task_id, task, **_):
    lock(fcntl.LOCK_SH, task_id, task.request.retries)
    for how in (fcntl.LOCK_EX, fcntl.LOCK_UN):
        lock(how, task_id, task.request.retries - 1)


@signals.task_postrun.connect
def end_turn(task_id, task, **_):
    lock(fcntl.LOCK_UN, task_id, task.request.retries)
