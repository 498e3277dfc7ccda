"""Imports the user's Celery app.

If that fails, the pod exits with `AppNotImportable` and a one-sentence explanation.
"""

from __future__ import annotations

import os
import traceback
from typing import Any, Callable

from celery import Celery

from ..pod_status import refuse
from .permission_advice import permission_advice_for

VARIABLE_HINT = "if the image's ENTRYPOINT sets a missing environment variable, add Entrypoint to spec.celery.keep"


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
