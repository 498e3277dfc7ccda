"""Refuses the remote commands that would change a worker's concurrency, from which the operator sizes the pool."""

from __future__ import annotations

from typing import Any, Callable

from kombu.pidbox import Node

# The same as `poolManagedCommand` in `worker-image/control/control-commands.ts`.
REFUSAL = 'the WorkerPool controls this setting for all of its workers: change spec.concurrency in the WorkerPool'


def refuse_resizing(handle: Callable[..., Any], node: Node, method: str, arguments: object = None) -> Any:
    resizes = method in ('pool_grow', 'pool_shrink', 'autoscale')
    return {'error': REFUSAL} if resizes else handle(node, method, arguments)
