"""Imports and inspects the user's Celery app: its routes, task signatures and locks."""
