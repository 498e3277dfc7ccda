"""Implements `install`, which patches `apply_async` of Celery's signatures so that new canvases go through Arpeggio.

Single tasks, eager calls and the parts of a canvas that Celery is already running stay with Celery.
"""

from __future__ import annotations

import functools
import sys
import threading
from types import FrameType
from typing import Any, Callable, Mapping
from uuid import uuid4

from celery import Celery, Task, canvas, signals

from .canvas_queue import RUN_TASK, SEND_ID_HEADER
from .draft import Draft
from .finally_tasks import finally_in, run_with_finally
from .ignored_results import store_outside_pools
from .native_mark import with_marks
from .sender import Sender
from .steps import OWN_OPTION, Given, operator_setting_in
from .unsupported import OptedOut, UnsupportedCanvas

SENDER_ATTRIBUTE = '_arpeggio_sender'
# Under `arpeggio run` no operator reads the queue for canvases, and Celery runs them.
EMBEDDED_MARK = 'arpeggio_is_embedded'
COMPOSITES = (canvas._chain, canvas.group, canvas._chord)
# Calls from these modules continue a running canvas. That has no `arpeggio=False` if its client lacks this package.
MACHINERY = ('celery.app.', 'celery.backends.', 'celery.worker.', 'arpeggio_celery.', 'arpeggio_launcher.')
# These only pass a call on. The second moves it from an event loop to a thread.
FORWARDERS = (canvas.__name__, 'arpeggio_launcher.coroutines.blocking_calls')
# A signature with one of these options is part of a canvas that Celery is already running.
OF_NATIVE_CANVAS = ('chain', 'chord', 'replaced_task_nesting')

_lock = threading.Lock()
_is_wrapped = False


def install(app: Celery, *, queue: str = 'workflows', fallback: bool = True, trust_hooks: bool = False) -> None:
    """Sends the app's chains, groups, chords and signatures with callbacks through Arpeggio from now on.

    `queue` is the broker's name for the TaskQueue that has `canvases`. A canvas that cannot go through Arpeggio runs
    natively, and the log says why. With `fallback=False` it raises `UnsupportedCanvas` instead, as it always does for a
    canvas with a setting that Celery would ignore, such as `limit`.
    With `trust_hooks=True`, hooks may have their effects when the canvas is sent, also for a step that never runs.
    A second call replaces the options of the first. No call reads the app's settings or connects to a server.
    """
    global _is_wrapped
    if not isinstance(app, Celery):
        raise TypeError(f'install() expects the Celery app, but got {app!r}')
    if not isinstance(queue, str) or not queue:
        raise TypeError(f"install() expects the name of a queue, such as queue='workflows', but got {queue!r}")
    with _lock:
        if not _is_wrapped:
            _wrap_celery()
            signals.worker_init.connect(store_outside_pools)
            _is_wrapped = True
    setattr(app, SENDER_ATTRIBUTE, Sender(app, queue, fallback, trust_hooks))


def is_installed(app: Celery) -> bool:
    return hasattr(app, SENDER_ATTRIBUTE)


def _wrap_celery() -> None:
    """A task class sees a canvas only after Celery has taken it apart, so the classes of signatures are wrapped."""
    for kind in (canvas.Signature, canvas._basemap, *COMPOSITES):
        kind.apply_async = _through_arpeggio(kind.apply_async)
    send_task, apply = Celery.send_task, Task.apply

    @functools.wraps(send_task)
    def send_or_capture(
        app: Celery, name: str, args: Any = None, kwargs: Any = None, *more: Any, **options: Any
    ) -> Any:
        draft = options.get('producer')
        if isinstance(draft, Draft):
            return draft.capture(app, name, args, kwargs, options)
        if is_installed(app):
            args, options = with_marks(name, args, options)
            if name == RUN_TASK:
                # The operator tells a publish retry from a second call with the same task id by this header.
                options['headers'] = {**(options.get('headers') or {}), SEND_ID_HEADER: str(uuid4())}
        return send_task(app, name, args, kwargs, *more, **options)

    @functools.wraps(apply)
    def apply_unless_drafted(task: Task, *args: Any, **options: Any) -> Any:
        # Without a captured draft the canvas falls back to Celery, and the task would run twice.
        if isinstance(options.get('producer'), Draft):
            raise UnsupportedCanvas(f'apply_async of {task.name} runs the task in the calling process')
        return apply(task, *args, **options)

    Celery.send_task, Task.apply = send_or_capture, apply_unless_drafted


def _through_arpeggio(native: Callable[..., Any]) -> Callable[..., Any]:
    @functools.wraps(native)
    def apply_async(sig: canvas.Signature, args: Any = None, kwargs: Any = None, *more: Any, **options: Any) -> Any:
        sender: Sender | None = getattr(sig.app, SENDER_ATTRIBUTE, None)
        setting = operator_setting_in({**sig.options, **options}) if sender else None
        if sender and setting:
            return _apply_with_setting(sender, sig, Given(tuple(args or ()), dict(kwargs or {}), options), setting)
        if sender and not more and _is_new_canvas(sig, options) and not _is_from_machinery(sys._getframe(1)):
            try:
                result = sender.send(sig, tuple(args or ()), dict(kwargs or {}), options)
                if result is not None:
                    return result
            except OptedOut:
                pass
            except UnsupportedCanvas as reason:
                sender.fall_back(reason)
        options.pop(OWN_OPTION, None)
        return native(sig, args, kwargs, *more, **options)

    return apply_async


def _apply_with_setting(sender: Sender, sig: canvas.Signature, given: Given, setting: str) -> Any:
    """Celery would ignore the setting, so this raises UnsupportedCanvas instead of falling back."""
    options = {**sig.options, **given.options}
    last = finally_in(sig.app, options)
    if not sig.app.conf.task_always_eager:
        if hasattr(sig.app, EMBEDDED_MARK):
            raise UnsupportedCanvas(f'{setting} needs the operator, but without a cluster this canvas runs natively')
        if any(options.get(name) for name in OF_NATIVE_CANVAS):
            raise UnsupportedCanvas(f'{setting} needs the operator, but this is a part of a canvas that runs natively')
        try:
            result = sender.send(sig, given.args, given.kwargs, given.options, last)
        except OptedOut:
            raise UnsupportedCanvas(f'{setting} needs the operator, but a part has {OWN_OPTION}=False') from None
        except UnsupportedCanvas as reason:
            raise UnsupportedCanvas(f'{setting} needs the operator, but {reason}') from None
        if result is not None:
            return result
    run = functools.partial(sig.apply_async, given.args, given.kwargs, **{**given.options, OWN_OPTION: False})
    return run_with_finally(run, last) if last else run()


def _is_new_canvas(sig: canvas.Signature, of_call: Mapping[str, Any]) -> bool:
    options = {**sig.options, **of_call}
    if options.get(OWN_OPTION) is False or any(options.get(name) for name in OF_NATIVE_CANVAS):
        return False
    if isinstance(sig, canvas.group) and (of_call.get('link') or of_call.get('link_error')):
        return False  # Celery refuses this call, and says what to write.
    if hasattr(sig.app, EMBEDDED_MARK):
        return False
    is_canvas = isinstance(sig, COMPOSITES) or bool(options.get('link') or options.get('link_error'))
    return is_canvas and not sig.app.conf.task_always_eager


def _is_from_machinery(frame: FrameType | None) -> bool:
    """Whether Celery or Arpeggio is the caller. No argument shows that."""
    while frame is not None and frame.f_globals.get('__name__') in FORWARDERS:
        frame = frame.f_back
    return frame is not None and str(frame.f_globals.get('__name__')).startswith(MACHINERY)
