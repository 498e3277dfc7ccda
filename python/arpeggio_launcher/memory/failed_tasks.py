"""Frees the variables of a failed task, such as its tensors, before the next task starts.

An exception refers to the frames of its traceback, and they to their variables. Celery clears only the frames of the
outermost exception, and reference cycles keep the others until Python collects garbage. A full GPU does not cause
a collection.
"""

from __future__ import annotations

import contextlib
import ctypes
import functools
import gc
import re
import sys
import traceback
from types import FrameType, TracebackType
from typing import Any, Iterable

from celery.exceptions import TaskPredicate

from ..loaded_cuda import loaded_cuda
from ..replacing import Wrapper
from ..shared_with_operator import GPU_OUT_OF_MEMORY
from .task_garbage import TaskScope, collect_garbage


def free_after_failure(call: Wrapper, task: Any, task_id: str, args: Any, kwargs: Any, fields: Any) -> Any:
    with TaskScope():
        try:
            outcome = call(task, task_id, args, kwargs, fields)
        except BaseException as error:  # Such as the hard time limit of a coroutine or a greenlet.
            if not loaded_cuda():
                raise
            escaped = error
        else:
            result, failure = outcome[:2]
            if failure is not None:
                # The result has another exception if the task's own cannot be pickled.
                free_variables(failure.retval, getattr(result, 'exception', None))
            return outcome
        free_variables(escaped)
        raise escaped


def free_variables(*raised: object) -> None:
    """The exceptions can still be printed. Others may hold them, as Sentry and Celery's pool hold the last one."""
    errors = errors_within(raised)
    is_out_of_memory = any(map(_reports_out_of_memory, errors))
    for error in errors:
        _detach_frames(error, is_outermost=error is raised[0])
    # `retry` or `replace` alone is no failure.
    has_failed = any(error.__traceback__ and not isinstance(error, TaskPredicate) for error in errors)
    if is_out_of_memory or (has_failed and loaded_cuda()):
        collect_garbage(is_out_of_memory=is_out_of_memory)
    if is_out_of_memory:
        _empty_caches()


def keep_variables() -> None:
    """Keeps the variables of all failures, and all garbage, until the process ends. It is for a dead CUDA context.

    There a destructor may abort the process, as that of PyTorch's pinned memory does. Holding the frames would not do,
    because Celery clears them.
    """
    errors = [each for each in gc.get_objects() if issubclass(type(each), BaseException)]
    frames = {frame for error in errors for frame, _ in traceback.walk_tb(error.__traceback__)}
    # A global variable would be freed when the interpreter exits.
    ctypes.pythonapi.Py_IncRef(ctypes.py_object([dict(frame.f_locals) for frame in frames]))
    gc.freeze()


def is_out_of_gpu_memory(error: BaseException) -> bool:
    return any(map(_reports_out_of_memory, errors_within([error])))


def _reports_out_of_memory(error: BaseException) -> bool:
    try:
        is_of_pytorch = type(error).__name__ == 'OutOfMemoryError' and type(error).__module__ in ('torch', 'torch.cuda')
        return is_of_pytorch or bool(re.search(GPU_OUT_OF_MEMORY, str(error)))
    except Exception:  # An application can put anything into its exceptions.
        return False


def errors_within(raised: Iterable[object]) -> list[BaseException]:
    """Follows causes, contexts, members of groups, arguments and attributes, such as `Retry.exc`."""
    found: dict[int, BaseException] = {}
    pending = list(raised)
    while pending:
        error = pending.pop()
        if isinstance(error, BaseException) and id(error) not in found:
            found[id(error)] = error
            held = gc.get_referents(error)
            held += gc.get_referents(*(each for each in held if type(each) in (tuple, list, dict)))
            # `isinstance` would evaluate a lazy object of the app.
            pending += (each for each in held if issubclass(type(each), BaseException))
    return list(found.values())


def _detach_frames(error: BaseException, *, is_outermost: bool) -> None:
    """`frame.clear()` is no alternative: before Python 3.13 it closes a generator that has caught the exception."""
    copy = None
    for frame, line in reversed(list(traceback.walk_tb(error.__traceback__))):
        if is_outermost:
            # Celery has cleared these frames. Before Python 3.13, a copy of their variables stays until this read.
            _ = frame.f_locals
        copy = TracebackType(copy, _empty_frame(frame.f_code.co_filename, frame.f_code.co_name), -1, line or 0)
    BaseException.with_traceback(error, copy)  # An assignment fails for a frozen dataclass.
    if type(error) is AttributeError:
        error.obj = None  # Since Python 3.10: the object that lacks the attribute.


@functools.lru_cache(maxsize=1024)
def _empty_frame(file: str, function: str) -> FrameType:
    """The frame of a generator that never runs has no variables and no caller."""
    generate = eval(compile('lambda: (yield)', file, 'eval'), {})
    if hasattr(generate.__code__, 'replace'):  # Since Python 3.8.
        generate.__code__ = generate.__code__.replace(co_name=function)
    frame: FrameType = generate().gi_frame
    return frame


def _empty_caches() -> None:
    """These libraries keep freed memory for themselves. That is now the whole GPU, which other processes may share."""
    with contextlib.suppress(Exception):  # The app may not use the library, or its CUDA context may be dead.
        sys.modules['torch'].cuda.empty_cache()
    with contextlib.suppress(Exception):
        sys.modules['cupy'].get_default_memory_pool().free_all_blocks()
