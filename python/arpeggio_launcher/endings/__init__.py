"""Handles the end of a task. Every kind of end goes through `watched_request.py` and then `conclusion.py`, once."""
