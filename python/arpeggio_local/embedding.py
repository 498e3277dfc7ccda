"""Redirects every Celery app in this process to the broker and result store that are embedded in `arpeggio run`.

The app's settings stay unchanged, since apps also read them for their own clients. This module is imported during the
import of Celery (`local_commands/sitecustomize.py`), so it imports the rest only when an app connects.
"""

from __future__ import annotations

import sys
from typing import Any, Callable

from arpeggio_launcher.replacing import replace_all, wrap

APP = 'celery.app.base:Celery'
# `arpeggio_celery` reads it too, and leaves canvases to Celery.
MARK = 'arpeggio_is_embedded'


def embed() -> Callable[[], None]:
    """Returns how to undo it. Connections and result stores that an app has already stay as they are."""
    __import__('celery.app.base')
    app_class = sys.modules['celery.app.base'].Celery
    if hasattr(app_class, MARK):
        return lambda: None
    setattr(app_class, MARK, True)
    restore = replace_all(
        [
            wrap(f'{APP}._connection', _connect),
            wrap(f'{APP}._get_backend', _open_store),
            wrap(f'{APP}.send_task', _send),
        ]
    )

    def undo() -> None:
        restore()
        delattr(app_class, MARK)

    return undo


def _connect(_own: object, _app: object, *_args: object, **_kwargs: object) -> Any:
    from .transport import open_connection

    return open_connection()


def _open_store(_own: object, app: object) -> Any:
    from .result_backend import LocalBackend

    return LocalBackend(app=app)


def _send(send_task: Callable[..., Any], *args: Any, **options: Any) -> Any:
    """A call may bring a connection that the app has made with kombu itself."""
    from kombu import Producer

    from .transport import is_embedded

    producer = options.get('producer')
    if options.get('connection') and not is_embedded(options['connection']):
        options['connection'] = None
    if isinstance(producer, Producer) and not is_embedded(producer.connection):
        options['producer'] = None
    return send_task(*args, **options)
