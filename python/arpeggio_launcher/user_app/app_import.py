"""Imports the user's Celery app.

If that fails, the pod exits with `AppNotImportable` and one sentence: the error, and how to fix it if that is known.
"""

from __future__ import annotations

import errno
import os
import shlex
import sys
import traceback
from typing import Any, Callable

from celery import Celery

from ..pod_status import refuse

VARIABLE_HINT = "if the image's ENTRYPOINT sets a missing environment variable, add Entrypoint to spec.celery.keep"
# Never advise making one of these folders writable, or hiding it behind a volume.
SYSTEM_FOLDERS = ('/', '/etc', '/home', '/opt', '/run', '/usr', '/usr/local', '/var', '/var/lib', '/var/run')
MAX_CAUSES = 10


def find_app_or_refuse(find_app: Callable[..., Celery], name: str, *args: Any, **kwargs: Any) -> Celery:
    try:
        app = find_app(name, *args, **kwargs)
    except Exception as error:
        traceback.print_exc()
        refuse('AppNotImportable', explain(name, error))
    require_celery_app(name, app)
    return app


def is_celery_app(app: object) -> bool:
    return hasattr(app, 'send_task')


def require_celery_app(name: str, app: object) -> None:
    """Celery takes whatever a module calls `app`, which is often the web application."""
    if not is_celery_app(app):
        advice = 'set spec.celery.app to the value that you pass to celery -A, such as proj.worker or proj.main:celery'
        refuse('AppNotImportable', f'{name} resolves to a {type(app).__name__}, not a Celery app; {advice}')


def explain(name: str, error: BaseException, *, has_pool: bool = True) -> str:
    """Without a pool there is no spec to change, and `init` advises its own options for a missing variable."""
    missing = error.name if isinstance(error, ModuleNotFoundError) else None
    if missing == name and ':' in name:
        error = error.__context__ or error  # For proj:nothing, the module exists and has no such attribute.
    is_misnamed = missing and (name.replace(':', '.') + '.').startswith(missing.replace(':', '.') + '.')
    hint = f'; set spec.celery.app to the value that you pass to celery -A in {os.getcwd()}' if is_misnamed else ''
    if has_pool and (isinstance(error, KeyError) or type(error).__name__ == 'ImproperlyConfigured'):
        hint = f'; {VARIABLE_HINT}'
    permission_advice = permission_advice_for(error)
    if permission_advice:
        hint = f'; {permission_advice}'
    return f'the Celery app {name} cannot be imported: {type(error).__name__}: {error}{hint}'


def permission_advice_for(error: BaseException | None) -> str | None:
    """None for other errors. Pools never run as root, and many images were only ever run as root."""
    for _ in range(MAX_CAUSES):  # Logging and Django wrap the refusal in errors of their own.
        if isinstance(error, OSError) and error.errno == errno.EACCES and error.filename:
            return _advice_for_path(os.path.abspath(str(error.filename)))
        if isinstance(error, OSError) and error.errno == errno.EROFS and error.filename:
            return f'{error.filename} is read-only: make the app use /tmp, or mount an emptyDir at its folder'
        error = error and (error.__cause__ or error.__context__)
    return None


def _advice_for_path(path: str) -> str:
    # The file may be missing, or lie in a folder that the worker cannot enter.
    location = path
    while not os.path.exists(location):
        location = os.path.dirname(location)
    refusal = f'pools never run as root, and user {os.getuid()} lacks permissions for {location}'
    if location in SYSTEM_FOLDERS:
        create = f'create {path} in the Dockerfile and end the Dockerfile with {_chmod_line(path)}'
        return f'{refusal}: make the app use /tmp, or {create}'
    owner = os.stat(location).st_uid
    remedies = [] if owner in (0, os.getuid()) else [f'set spec.runAsUser to {owner}']
    remedies.append(f'end the Dockerfile with {_chmod_line(location)}')
    if location != path and os.access(location, os.R_OK | os.X_OK) and not _holds_code(location):
        remedies.append(f'add an emptyDir to spec.volumes at {location}')
    return f'{refusal}: {", or ".join(remedies)}'


def _chmod_line(path: str) -> str:
    """The Dockerfile line that gives access to group 0, to which the worker belongs."""
    return f'"RUN chgrp -R 0 {shlex.quote(path)} && chmod -R g=u {shlex.quote(path)}"'


def _holds_code(folder: str) -> bool:
    """Whether the folder has Python code, which a volume would hide."""
    below = os.path.join(folder, '')
    has_path = any(os.path.join(os.path.abspath(each), '').startswith(below) for each in [os.curdir, *sys.path])
    return has_path or any(name.endswith('.py') for name in os.listdir(folder))
