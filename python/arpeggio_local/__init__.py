"""Runs the tasks of a Celery app locally for `arpeggio run`, on the broker that is embedded in that command."""
