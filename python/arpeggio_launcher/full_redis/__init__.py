"""Keeps a worker going while its Redis is at `maxmemory`, so that the backlog drains (`docs/operate/full-redis.md`)."""
