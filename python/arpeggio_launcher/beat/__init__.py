"""Runs the application's own `celery beat` so that each due entry is sent once. Start reading at `run_beat.py`."""
