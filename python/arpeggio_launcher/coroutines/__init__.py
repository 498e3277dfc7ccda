"""Runs `async def` tasks. `tasks.py` adapts them to Celery's tracer, and `pool.py` is the pool `asyncio`."""
