"""Arguments and results that are too large for Redis, as `core/celery/large-value.ts` describes them."""
