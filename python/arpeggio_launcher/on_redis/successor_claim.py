"""Decides when a claim waits in Redis for the next step of a chain, which saves the round trip of a wake-up.

`fetcher.py` pipelines that claim behind a short `BLMOVE`. The script grants it only if the next message was sent by the
step that this worker runs, so a pod that is frozen or cut off gets no message that way.
"""

from __future__ import annotations

from celery.worker import state
from celery.worker.request import Request

from ..consuming.running_tasks import snapshot_of

# The worker does not poll its other lists meanwhile. Redis may end the wait up to 100 ms late.
BLOCK_SECONDS = 0.1
# How long the claim is put off for the end of the previous step, so that it takes that acknowledgement along.
PARENT_SECONDS = 0.005


def step_with_successor(tag: str) -> Request | None:
    """The request with this tag, if it will send a further step, and the worker runs at most its parent beside it.

    A busier worker leaves the next step to whichever worker claims it first.
    """
    requests = snapshot_of(state.reserved_requests)
    step = next((each for each in requests if each.message.delivery_tag == tag), None)
    if step is None or any(each is not step and each.id != step.parent_id for each in requests):
        return None
    embed = step._payload[2]
    return step if isinstance(embed, dict) and (embed.get('chain') or embed.get('callbacks')) else None
