"""Isolates suspects: tasks that were running when a worker died.

The operator marks them (`core/celery/headers/redelivery.ts`).
"""
