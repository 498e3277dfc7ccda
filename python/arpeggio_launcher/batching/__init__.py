"""Runs single calls in batches: those of a `BatchTask`, and of celery-batches (`buffers.py`, `outcomes.py`)."""
