"""Overrides the Celery settings that a pool depends on, and warns of app settings that conflict with a pool."""
