"""The launcher: starts the unmodified Celery worker of a user's image, and patches it to work as a
pod of a WorkerPool.
"""
