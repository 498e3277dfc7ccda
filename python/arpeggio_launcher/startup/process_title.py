"""Overwrites the process's arguments, so that `ps` shows the Celery command instead of the packed launcher source."""

import contextlib
import ctypes
import os
import sys
from typing import Sequence


def show_celery_command(args: Sequence[str]) -> None:
    with contextlib.suppress(Exception), open('/proc/self/stat', 'rb') as file:
        fields = file.read().rsplit(b') ', 1)[1].split()
        start, end = int(fields[45]), int(fields[46])  # arg_start and arg_end in proc(5)
        title = b'\0'.join(os.fsencode(arg) for arg in [sys.executable, '-m', 'celery', *args]) + b'\0'
        if len(title) <= end - start:
            ctypes.memmove(start, title.ljust(end - start, b'\0'), end - start)
