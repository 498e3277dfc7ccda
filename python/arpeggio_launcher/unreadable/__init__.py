"""Turns messages that Celery cannot decode into dead letters, so that the worker keeps running."""
