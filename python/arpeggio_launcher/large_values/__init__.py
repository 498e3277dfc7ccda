"""Passes arguments and results that are too large for Redis by reference (`core/celery/values/large-value.ts`)."""
