"""Messages with a future eta wait in Redis, not in the worker (`io/brokers/redis/schedule-script.ts`)."""
