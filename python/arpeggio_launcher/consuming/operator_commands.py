"""Adapts remote control to the operator.

The worker exchanges commands with it in JSON, whatever serializers the app has for its tasks. It refuses the commands
that would change its concurrency, from which the operator sizes the pool.
"""

from __future__ import annotations

import json
from typing import Any, Callable

from celery.worker.worker import WorkController
from kombu.pidbox import Node
from kombu.utils.encoding import safe_repr

from ..settings.wire_format import accepted_by

OPERATOR_ROUTING_KEY = 'arpeggio-'
# The name and the content type of Celery's serializer for signed messages.
SIGNED = {'auth', 'data'}
# The same for kombu's serializers, in which anyone who reaches the broker can write a command.
UNSIGNED = {'json', 'pickle', 'x-python-serialize', 'msgpack', 'x-msgpack', 'yaml', 'x-yaml'}
# The same as `poolManagedCommand` in `worker-image/control/control-commands.ts`.
REFUSAL = 'the WorkerPool controls this setting for all of its workers: change spec.concurrency in the WorkerPool'


class NodeForOperator(Node):
    def reply(self, data: Any, exchange: str, routing_key: str, ticket: str, **kwargs: Any) -> None:
        if not str(routing_key).startswith(OPERATOR_ROUTING_KEY):
            super().reply(data, exchange, routing_key, ticket, **kwargs)
            return
        # A reply may list pickled arguments. After an error here, Celery would reset its control channel.
        plain = json.loads(json.dumps(data, default=safe_repr, skipkeys=True))
        for answer in plain.values():
            if isinstance(answer, dict) and 'prefetch_count' in answer:  # `scheduled-reply.ts` reads this in `stats`.
                answer['arpeggio_replies_safely'] = True
        self.mailbox._publish_reply(plain, exchange, routing_key, ticket, channel=self.channel, serializer='json')


def accept_operator_commands(sender: WorkController, **_: object) -> None:
    """An app that signs its messages must not obey unsigned commands. A custom serializer may sign them too."""
    mailbox, accepted = sender.app.control.mailbox, set(accepted_by(sender.app))
    if mailbox.node_cls is Node and accepted & UNSIGNED and not accepted & SIGNED:
        mailbox.node_cls = NodeForOperator
        mailbox.accept = [*mailbox.accept, 'json']


def refuse_resizing(handle: Callable[..., Any], node: Node, method: str, arguments: object = None) -> Any:
    resizes = method in ('pool_grow', 'pool_shrink', 'autoscale')
    return {'error': REFUSAL} if resizes else handle(node, method, arguments)
