"""Keeps a worker going while its Redis is full, so that the backlog drains (`docs/operate/full-redis.md`)."""
