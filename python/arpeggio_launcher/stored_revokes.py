"""Tells Celery which of the messages that a worker has taken were revoked (`io/brokers/revokes/discards.lua`)."""

from __future__ import annotations

import contextlib
import json
from typing import Iterable

from celery.worker import state


def remember_revoked(texts: Iterable[bytes]) -> None:
    """Call it before the messages are delivered. Celery then discards them as if this worker had heard the revoke."""
    for text in texts:
        # An unreadable message does not run either.
        with contextlib.suppress(ValueError, LookupError, TypeError, AttributeError):
            envelope = json.loads(text)
            state.revoked.add((envelope.get('headers') or {}).get('id') or envelope['properties']['correlation_id'])
