"""Writes a message that will never run to the dead-letter list of its queue in Redis.

The list is trimmed to a maximum length. The format is that of `io/brokers/redis/dead-letters.ts`.
"""

from __future__ import annotations

import json
import time

from celery.worker.request import Request

from .. import shared_with_operator as shared
from ..consuming.in_flight_record import InFlightRecord


def keep_dead_letter(in_flight: InFlightRecord, queue: str, letter: str) -> None:
    client = in_flight.client
    limit = int(client.hget(in_flight.prefix + shared.KEPT_FAILURES_KEY, queue) or shared.MAX_DEAD_LETTERS)
    key = in_flight.prefix + shared.DEAD_LETTERS_KEY + queue
    limit += int(client.get(key + '$excess') or 0)  # See `prune-dead-letters.lua`.
    with client.pipeline() as pipe:
        pipe.lpush(key, letter)
        pipe.ltrim(key, 0, limit - 1).execute()


def encode_dead_letter(reason: str, why: str, text: str, request: Request | None = None) -> str:
    """`text` is the message as it would be in a Redis list. `request` is given if its failure starts its errbacks."""
    at = time.strftime('%Y-%m-%dT%H:%M:%S.000Z', time.gmtime())
    errbacks = {} if request is None else {'hasRunErrbacks': _has_errbacks(request)}
    return json.dumps({'reason': reason, 'message': why, 'at': at, **errbacks, 'text': text})


def _has_errbacks(request: Request) -> bool:
    """As `hasErrbacks` in `core/tasks/execution/failed-dead-letter.ts`."""
    context = request._context
    chords = [context.chord, *(step.get('options', {}).get('chord') for step in context.chain or [])]
    return bool(context.errbacks) or '"link_error"' in json.dumps(chords, default=repr, skipkeys=True)


def message_in(entry: str) -> str:
    """Extracts the message from an entry of the in-flight record, exactly as it was written."""
    return entry[1 : json.JSONDecoder().raw_decode(entry, 1)[1]]
