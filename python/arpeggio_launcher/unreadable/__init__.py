"""Messages that Celery cannot read become dead letters, and the worker goes on."""
