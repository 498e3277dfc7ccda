"""The exceptions that a Redis command raises when the server is unreachable or rejects it."""

try:
    from redis import RedisError
except ImportError:  # `arpeggio run` uses parts of the launcher, and needs no client for Redis.
    RedisError = OSError

REDIS_ERRORS = (RedisError, OSError)
