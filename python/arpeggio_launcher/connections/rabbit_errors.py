"""Tells a RabbitMQ queue that exists but is unavailable from a missing one. RabbitMQ answers 404 for both."""

from __future__ import annotations

import re

_UNAVAILABLE = re.compile(
    'is down or inaccessible|is stopped by supervisor|has crashed and failed to restart|failed to perform operation on'
)


def is_queue_unavailable(reply: object) -> bool:
    return bool(_UNAVAILABLE.search(str(reply)))
