"""Builds the Celery message of a prepared signature, whose routing and options are already final.

The client uses it for the first steps of a canvas whose workers send each next step, and the launcher (Arpeggio's code
in a Celery worker) for the later ones. `core/runs/worker-driven/native-messages.ts` describes the format.
"""

from __future__ import annotations

from typing import Any, Mapping
from uuid import uuid4

from celery import Celery
from celery.app.amqp import AMQP

# The options that `as_task_v2` takes under the same names.
MESSAGE_OPTIONS = (
    'countdown', 'eta', 'group_id', 'group_index', 'expires', 'chord', 'chain', 'time_limit', 'soft_time_limit',
    'root_id', 'parent_id', 'ignore_result',
)  # fmt: skip
PERSISTENT = 2
# An option of a prepared signature from an app with hooks: the `options`, `args` and `kwargs` before the hooks ran.
ORIGINAL_OPTION = 'arpeggio_original'


def message_of(app: Celery, sig: Mapping[str, Any], options: Mapping[str, Any]) -> tuple[Any, dict[str, Any]]:
    """Returns the body, and the options of `Producer.publish`. `options` replace the signature's own."""
    own = options.get('headers') or {}
    headers, properties, body, _ = AMQP.as_task_v2(
        app.amqp,
        options.get('task_id') or str(uuid4()),
        sig['task'],
        sig['args'],
        sig['kwargs'],
        callbacks=options.get('link'),
        errbacks=options.get('link_error'),
        argsrepr=own.get('argsrepr'),
        kwargsrepr=own.get('kwargsrepr'),
        **{name: options[name] for name in MESSAGE_OPTIONS if name in options},
    )
    return body, {
        'exchange': '',
        'routing_key': options['queue'],
        'serializer': 'json',
        'delivery_mode': PERSISTENT,
        'priority': options.get('priority') or 0,
        # Our headers come before the app's, for readers that search the text of a message.
        'headers': {**headers, **own},
        **properties,
    }
