"""Controls which messages a worker takes and holds, on any broker. `on_redis/` and `on_rabbitmq/` build on it."""
