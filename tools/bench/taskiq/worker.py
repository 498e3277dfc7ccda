"""One taskiq worker process for the row `async-tasks`. Its arguments are Redis URL, queue and concurrency."""

import asyncio
import sys

from taskiq.api import run_receiver_task
from taskiq_redis import ListQueueBroker, RedisAsyncResultBackend

url, queue, concurrency = sys.argv[1:]
results = RedisAsyncResultBackend(url, max_connection_pool_size=100)
broker = ListQueueBroker(url, queue_name=queue, socket_timeout=None).with_result_backend(results)


@broker.task(task_name='fetch')
async def fetch(port: int) -> int:
    reader, writer = await asyncio.open_connection('127.0.0.1', port)
    try:
        writer.write(b'GET / HTTP/1.0\r\n\r\n')
        return len(await reader.read())
    finally:
        writer.close()


asyncio.run(run_receiver_task(broker, max_async_tasks=int(concurrency), run_startup=True))
