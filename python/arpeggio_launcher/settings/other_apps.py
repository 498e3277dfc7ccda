"""Lets a second Celery app in the process keep a broker or a result backend of its own.

The pool sets `CELERY_BROKER_URL` and similar variables, and Celery applies them to every app. Here they apply only to
an app that names no server, the server of the pool's app, or that of the connection.
"""

from __future__ import annotations

import functools
import os
import sys
from typing import Any, Callable, Iterator

from celery import Celery
from celery._state import _get_active_apps
from celery.app.utils import Settings

from ..replacing import Replacement, change, wrap
from ..user_app.app_import import find_app_or_refuse
from .address_settings import URL_SETTINGS, is_loopback, server_of

# The settings from which Celery takes each URL if its variable is not set.
SOURCES = {
    'broker_url': ('broker_url', 'broker_host'),
    'broker_read_url': ('broker_read_url', 'broker_url', 'broker_host'),
    'broker_write_url': ('broker_write_url', 'broker_url', 'broker_host'),
    'result_backend': ('result_backend', 'CELERY_RESULT_BACKEND'),
}


class OtherApps:
    def __init__(self) -> None:
        # None while the pool's app is being imported.
        self.pool_app: Celery | None = None
        self._app_name = ''

    def replacements(self) -> Iterator[Replacement]:
        """For a worker and for beat."""
        # Learns which app is the pool's, and explains an app that cannot be imported.
        yield wrap('celery.bin.celery:find_app(app, symbol_by_name, imp)', self._remember_app, find_app_or_refuse)
        for name in URL_SETTINGS:
            # Lets a second app keep its own server.
            yield change(f'celery.app.utils:Settings.{name}', functools.partial(self._preferring_own, name))

    def own_url(self, conf: Settings, name: str) -> Any:
        """The URL that another app keeps for this setting, or None."""
        first = self._pool_settings()
        if first is None or conf is first:
            return None
        variable = os.environ.get(f'CELERY_{name.upper()}')
        own, named = conf.first(*SOURCES[name]), [url for url in map(first.get, SOURCES[name]) if url]
        if not named and type(first) is dict:  # Its settings are not loaded yet, and may name the same server.
            return None
        # If the pool's app relies on the variable, the variable has always replaced this default for development.
        if all(url == variable for url in named) and is_loopback(own) and not is_loopback(variable):
            return None
        return own if own and server_of(own) not in [server_of(url) for url in (variable, *named) if url] else None

    def unless_own_backend(self, wrapper: Callable[..., Any]) -> Callable[..., Any]:
        """Limits the wrapper of a backend's method to the pool's result store."""

        def wrap_if_shared(method: Callable[..., Any], owner: Any, *args: Any, **kwargs: Any) -> Any:
            is_own = self.own_url(owner.app.conf, 'result_backend')
            return method(owner, *args, **kwargs) if is_own else wrapper(method, owner, *args, **kwargs)

        return wrap_if_shared

    def _pool_settings(self) -> Any:
        """The settings of the pool's app. None until its module has defined it, since any app could become it."""
        if self.pool_app is not None:
            return self.pool_app.conf
        module, _, attribute = self._app_name.partition(':')
        name = attribute or 'app'
        found = [getattr(sys.modules.get(each), '__dict__', {}).get(name) for each in (module, f'{module}.celery')]
        app = next((each for each in found if isinstance(each, Celery)), None)
        if app is not None and not app.configured:  # Reading `conf` would load the settings too early.
            return app._preconf if app._preconf.get('broker_url') else None
        return app and app.conf

    def _remember_app(self, find_app: Callable[..., Celery], app: str, *args: Any, **kwargs: Any) -> Celery:
        self._app_name = app
        found = find_app(app, *args, **kwargs)
        self.adopt(found)
        return found

    def adopt(self, app: Celery) -> None:
        """Makes this app the pool's."""
        self.pool_app = app
        # An app that was used before the pool's app was known has cached connections to the pool's servers.
        for other in [each for each in _get_active_apps() if each.configured]:
            if self.own_url(other.conf, 'broker_write_url'):
                other._pool = other.amqp._producer_pool = None
            if self.own_url(other.conf, 'result_backend'):
                forget_backend(other)

    def adopt_used(self, app: Celery) -> None:
        """Also drops the connections that the app has made with its own settings."""
        self.adopt(app)
        forget_backend(app)
        app._pool = None
        if 'amqp' in vars(app):
            app.amqp._producer_pool = None
            vars(app.amqp).pop('send_task_message', None)

    def _preferring_own(self, name: str, original: property) -> property:
        return original.getter(lambda conf: self.own_url(conf, name) or original.__get__(conf))


def forget_backend(app: Celery) -> None:
    """The app creates its result backend anew at the next use."""
    app._backend_cache = None
    vars(app._local).pop('backend', None)
