"""Adds fetched messages that Redis reports as revoked to Celery's in-memory set (`io/brokers/revokes/discards.lua`).

So a revoke also works on a worker that did not receive the broadcast.
"""

from __future__ import annotations

import contextlib
import json
from typing import Iterable

from celery.worker import state


def remember_revoked(texts: Iterable[bytes]) -> None:
    """Call this before the messages are delivered. Celery then discards them as if it had received the revoke."""
    for text in texts:
        # An unreadable message does not run either.
        with contextlib.suppress(ValueError, LookupError, TypeError, AttributeError):
            envelope = json.loads(text)
            state.revoked.add((envelope.get('headers') or {}).get('id') or envelope['properties']['correlation_id'])
