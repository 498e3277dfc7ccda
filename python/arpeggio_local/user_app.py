"""Imports the Celery app that `--app` and `--tasks` name, for `arpeggio run` and `arpeggio check`.

If that fails, it sends an explanation to the command and exits.
"""

from __future__ import annotations

import json
import os
import sys
import traceback
from importlib import import_module
from types import ModuleType
from typing import Any, NoReturn

from arpeggio_launcher.shared_with_operator import OLDEST_CELERY

from . import link
from .embedding import embed

OTHER_PYTHON = "activate the app's virtualenv, or name its Python with --python"


def require_celery() -> None:
    try:
        import celery
    except ImportError as error:
        refuse(f'{sys.executable} has no Celery ({error}); {OTHER_PYTHON}, or run: {_pip("celery")}')
    if tuple(celery.VERSION[:2]) < tuple(map(int, OLDEST_CELERY.split('.'))):
        needed = f'{OLDEST_CELERY} or later is needed'
        refuse(f'{sys.executable} has Celery {celery.__version__}, and {needed}; run: {_pip("--upgrade celery")}')


def load_app() -> Any:
    """The finalized app with all its tasks, as a worker has it. It reaches neither its own broker nor its own store."""
    require_celery()
    embed()
    from celery.app.utils import find_app

    choice = json.loads(sys.argv[2])
    name, files = choice.get('app'), choice['files']
    sys.path.insert(0, os.getcwd())
    # Settings modules often read `sys.argv` to detect that they run in a worker.
    sys.argv = ['celery', *(['-A', name] if name else []), 'worker']
    what = f'--app {name}' if name else f'--tasks {files[0]}'
    try:
        app = _as_app(find_app(name), what) if name else None
        if app:
            app.loader.init_worker()  # It sets Django up, which the files may need.
        modules = []
        for path in files:
            what = f'--tasks {path}'
            modules.append(_import_file(path))
        app = app or _app_of(modules)
        app.set_current()
        app.set_default()
        app.loader.init_worker()
        app.finalize()
    except BaseException as error:
        refuse(f'{what} cannot be imported: {_explain(error, name)}', traceback.format_exc())
    return app


def refuse(sentence: str, trace: str = '') -> NoReturn:
    sys.stdout.flush()
    link.request('refuse', sentence=sentence, traceback=trace)
    os._exit(2)


def _as_app(found: object, what: str) -> Any:
    from celery import Celery

    if not isinstance(found, Celery):
        refuse(f'{what} is a {type(found).__name__}, not a Celery app; name the app as MODULE:VARIABLE')
    return found


def _import_file(path: str) -> ModuleType:
    """Imports a file under its full module name, since the names of its tasks begin with that."""
    folder, name = os.path.split(os.path.splitext(os.path.abspath(path))[0])
    while os.path.exists(os.path.join(folder, '__init__.py')) and os.path.basename(folder).isidentifier():
        folder, package = os.path.split(folder)
        name = package if name == '__init__' else f'{package}.{name}'
    if folder not in sys.path[:1]:
        sys.path.insert(0, folder)
    module = import_module(name)
    found = getattr(module, '__file__', None)
    if not (found and os.path.samefile(found, path)):
        refuse(f'--tasks {path}: the name {name} belongs to another module ({found or "built in"}); rename the file')
    return module


def _app_of(modules: list[ModuleType]) -> Any:
    """Returns the app in one of the modules, or else Celery's current app, which `shared_task` uses."""
    from celery import Celery, current_app

    apps = [each for module in modules for each in vars(module).values() if issubclass(type(each), Celery)]
    named = [each for module in modules for each in apps if vars(module).get('app') is each]
    return [*named, *apps, current_app._get_current_object()][0]


def _explain(error: BaseException, app_name: str | None) -> str:
    missing = error.name if isinstance(error, ModuleNotFoundError) else None
    if missing and missing == app_name and ':' in missing:
        error = error.__context__ or error  # For proj:nothing, the module exists and has no such attribute.
    summary = f'{type(error).__name__}: {error}'
    is_misnamed = missing and f'{app_name}.'.replace(':', '.').startswith(f'{missing}.'.replace(':', '.'))
    if is_misnamed or _is_raised_in(error, 'find_app'):
        return f'{summary}; use the value that you pass to celery -A, and run this command where you run celery'
    if missing:
        return f'{summary}; install it for {sys.executable}, or {OTHER_PYTHON}'
    if type(error).__name__ == 'AppRegistryNotReady' or 'settings are not configured' in summary:
        advice = "Django is set up by the project's Celery app: pass that app, as in --app mysite.celery"
        return f'{summary.rstrip(".")}; {advice}'
    if isinstance(error, KeyError) or type(error).__name__ == 'ImproperlyConfigured':
        return f'{summary}; if an environment variable is missing, set it for this command'
    return summary


def _is_raised_in(error: BaseException, function: str) -> bool:
    return [frame.name for frame in traceback.extract_tb(error.__traceback__)][-1:] == [function]


def _pip(what: str) -> str:
    return f'{sys.executable} -m pip install {what}'
