"""Patches how Celery stores task results and counts the members of a chord."""
