"""The exceptions that a Redis command raises when the server is unreachable or rejects it."""

from __future__ import annotations

import re
import ssl

from ..shared_with_operator import FULL_REDIS_PATTERN, TEMPORARY_REFUSAL_PATTERN

try:
    from redis import RedisError, ResponseError
except ImportError:  # `arpeggio run` uses parts of the launcher, and needs no client for Redis.
    RedisError = ResponseError = OSError

REDIS_ERRORS = (RedisError, OSError)
# Redis and Upstash will never accept a value of this size.
TOO_LARGE = 'Protocol error|exceeds maximum allowed size|max (?:request|single record) size exceeded'
# redis-py loads a missing script by itself, and `full_redis/policy.py` decides about a full Redis.
HANDLED_ELSEWHERE = re.compile(f'{TOO_LARGE}|{FULL_REDIS_PATTERN}|No matching script|NOSCRIPT')


def reply_in(error: BaseException) -> str:
    """The text of the error, without the command's arguments, which may hold a task's data."""
    return str(error).rpartition(' of pipeline caused error: ')[2].partition(', with args')[0]


def is_temporary_refusal(error: BaseException) -> bool:
    """Whether Redis has replied "try again later" (`core/connection/temporary-refusals.ts`)."""
    return isinstance(error, RedisError) and re.search(TEMPORARY_REFUSAL_PATTERN, reply_in(error)) is not None


def is_refusal(error: BaseException) -> bool:
    """Also true for a reply that lasts until an administrator acts, such as NOPERM or WRONGTYPE."""
    if isinstance(error, ResponseError):
        return not HANDLED_ELSEWHERE.search(reply_in(error))
    return is_temporary_refusal(error)


def describe_client_limit(error: Exception) -> str | None:
    """Advice if Redis is at `maxclients`. It then closes a new connection after one error, or none with TLS."""
    text, advice = str(error), 'raise maxclients, or run fewer worker pods'
    if 'max number of clients' in text:
        return f'Redis refuses new clients because it has reached maxclients: {advice}'
    is_closed = isinstance(error.__context__, (ssl.SSLEOFError, ssl.SSLZeroReturnError, ConnectionResetError))
    if is_closed and 'connecting to' in text:
        return f'Redis closes new connections ({text}); if it has reached maxclients, {advice}'
    return None
