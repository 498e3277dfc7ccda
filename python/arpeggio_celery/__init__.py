"""Sends the canvases of a Celery app through Arpeggio, with no change where they are called.

import arpeggio_celery
arpeggio_celery.install(app)
"""

from importlib import import_module
from typing import TYPE_CHECKING

from .too_many_requests import TooManyRequests
from .unsupported import UnsupportedCanvas

if TYPE_CHECKING:
    from .batch_task import BatchTask
    from .installation import install, is_installed
    from .result_tree import workflow_name
else:
    # Loaded on first use, because the launcher imports a few modules of this package in every pod.
    def __getattr__(name: str) -> object:
        modules = {'install': '.installation', 'is_installed': '.installation', 'workflow_name': '.result_tree'}
        modules['BatchTask'] = '.batch_task'
        if name not in modules:
            raise AttributeError(f'module {__name__!r} has no attribute {name!r}')
        return getattr(import_module(modules[name], __name__), name)


__all__ = ['BatchTask', 'TooManyRequests', 'UnsupportedCanvas', 'install', 'is_installed', 'workflow_name']
