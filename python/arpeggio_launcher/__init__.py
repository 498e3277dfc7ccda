"""Starts the unmodified Celery worker of an image, and makes it keep the rules of a WorkerPool."""
