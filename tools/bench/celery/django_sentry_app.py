"""The tasks of `simulated_model_app.py` in a Django project with Sentry. This module is also the project's settings."""

from __future__ import annotations

import importlib
import os

import sentry_sdk
from sentry_sdk.envelope import Envelope

DATABASES = {'default': {'ENGINE': 'django.db.backends.sqlite3', 'NAME': ':memory:'}}


class Discard(sentry_sdk.Transport):
    def capture_envelope(self, envelope: Envelope) -> None:
        pass


# Celery installs its Django fixup only if this variable is set when the app is created.
os.environ['DJANGO_SETTINGS_MODULE'] = __name__
sentry_sdk.init('http://key@127.0.0.1/1', transport=Discard, traces_sample_rate=1)
app = importlib.import_module('simulated_model_app').app
