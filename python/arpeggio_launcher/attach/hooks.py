"""Patches the modules of Celery as a program of an attached pod imports them: to notice a worker, and to stop what
must not run in a pool.

The program may be a migration or a probe, and may still let gevent patch Python. So this imports nothing of Celery.
"""

from __future__ import annotations

import os
import sys
from functools import partial
from importlib.machinery import ModuleSpec
from importlib.util import find_spec
from types import ModuleType
from typing import Any, Callable, NoReturn

from ..pod import Pod
from ..pod_status import is_stopping, log
from ..replacing import wrapping
from ..shared_with_operator import GKE_DRIVER_FOLDER, NOT_ATTACHED_TEXT
from ..startup.image_check import require_celery_release
from .container import Container

NO_DETACH = (
    'the container starts its worker with --detach or celery multi: start one worker in the foreground, or give each '
    'worker a pool with spec.celery.app'
)


def find_gpu_driver() -> None:
    from ..gpus.search_path import use_gke_driver

    use_gke_driver(Pod(os.environ).gpus.get('gkeFolder', GKE_DRIVER_FOLDER))


def leave_process_one() -> None:
    """The hang guard could not kill process 1. A fork is safe only now, before the program has threads."""
    from ..startup.init_process import fork_worker

    fork_worker(stop_marker='')


def install(folder: str, own_pythonpath: Callable[[], str]) -> None:
    """Runs before the first import of Celery. Removes the variables that make an unattached worker fail."""
    for name, value in list(os.environ.items()):
        if name.startswith('CELERY_') and NOT_ATTACHED_TEXT in value:
            del os.environ[name]
    os.environ['REMAP_SIGTERM'] = ''  # A start script may have set it again.
    sys.meta_path.insert(0, _AfterImport(_Hooks(Container(folder), own_pythonpath).by_module()))


class _Hooks:
    def __init__(self, container: Container, own_pythonpath: Callable[[], str]) -> None:
        self._container = container
        self._own_pythonpath = own_pythonpath
        self._app_name = ''

    def by_module(self) -> dict[str, Callable[[Any], None]]:
        return {
            'celery': require_celery_release,
            # A task keeps the value that it had when it was bound, which may be before the worker starts.
            'celery.app.task': lambda module: setattr(module.Task, 'acks_late', Pod(os.environ).acks_late),
            'celery.bin.celery': lambda module: _wrap(module, self._remember_app, 'find_app'),
            'celery.worker.worker': lambda module: _wrap(module.WorkController, self._attach, '__init__'),
            'celery.bin.worker': lambda module: _wrap(module, partial(self._refuse, NO_DETACH), 'detach'),
            'celery.beat': lambda module: _wrap(module.Service, self._start_beat, 'start'),
            'celery.bin.purge': lambda module: _wrap(module.purge, self._skip_purge, 'callback'),
            'celery.app.control': self._patch_control,
        }

    def _patch_control(self, module: Any) -> None:
        _wrap(module.Control, self._skip_purge, 'purge', 'discard_all')
        _wrap(module.Control, self._skip_stop, 'broadcast')

    def _remember_app(self, find_app: Callable[..., Any], app: str, *args: Any, **kwargs: Any) -> Any:
        self._app_name = app
        return find_app(app, *args, **kwargs)

    def _attach(self, init: Callable[..., None], worker: Any, app: Any = None, *hostname: str, **options: Any) -> None:
        app = app or worker.app
        if Pod(os.environ).beat_name:
            from .attached_beat import replace_worker

            replace_worker(app, options, self._container)
        from .attached_worker import attach

        self._container.claim()
        options.update(zip(['hostname'], hostname))
        # The programs that tasks start get the app's own variable.
        os.environ['PYTHONPATH'] = self._own_pythonpath()
        if not os.environ['PYTHONPATH']:
            del os.environ['PYTHONPATH']
        attach(partial(init, worker, app), worker, app, self._app_name, options, self._container)

    def _start_beat(self, start: Callable[..., None], service: Any, *args: Any, **kwargs: Any) -> None:
        from .attached_beat import start_beat

        start_beat(partial(start, service, *args, **kwargs), service, self._container)

    def _refuse(self, sentence: str, *_args: object, **_kwargs: object) -> NoReturn:
        self._container.refuse(sentence)

    def _skip_purge(self, purge: Callable[..., Any], *args: Any, **kwargs: Any) -> Any:
        if self._container.is_claimed or self._container.is_run_by_hand():
            return purge(*args, **kwargs)
        log("the command's purge is skipped, because every new pod of the pool would delete the waiting tasks")
        return 0

    def _skip_stop(self, broadcast: Callable[..., Any], control: Any, command: str, *args: Any, **kwargs: Any) -> Any:
        """The operator leaves out a preStop hook that calls `celery control`, but cannot see into its script."""
        if self._container.is_claimed or command not in ('shutdown', 'cancel_consumer') or not is_stopping():
            return broadcast(control, command, *args, **kwargs)
        log(f"celery control {command} is skipped in a stopping pod, because it would stop the pool's other pods")
        return []


def _wrap(owner: object, wrapper: Callable[..., Any], *names: str) -> None:
    for name in names:
        setattr(owner, name, wrapping(wrapper)(getattr(owner, name)))


class _AfterImport:
    """An import finder that calls a function with each of some modules, once that has run."""

    def __init__(self, hooks: dict[str, Callable[[Any], None]]) -> None:
        self._hooks = hooks

    def find_spec(self, name: str, _path: object = None, _target: object = None) -> ModuleSpec | None:
        hook = self._hooks.pop(name, None)
        if not hook:
            return None
        try:
            spec = find_spec(name)
        finally:
            self._hooks[name] = hook  # A program may look for a module before it imports it.
        if spec and spec.loader:
            spec.loader = _HookedLoader(spec.loader, hook)  # type: ignore[assignment]
        return spec


class _HookedLoader:
    def __init__(self, loader: Any, hook: Callable[[Any], None]) -> None:
        self._loader = loader
        self._hook = hook

    def __getattr__(self, name: str) -> Any:
        return getattr(self._loader, name)

    def exec_module(self, module: ModuleType) -> None:
        module.__loader__ = vars(module)['__spec__'].loader = self._loader
        self._loader.exec_module(module)
        self._hook(module)
