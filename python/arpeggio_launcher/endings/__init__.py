"""However a task ends, the end passes `watched_request.py` and then `conclusion.py`, once."""
