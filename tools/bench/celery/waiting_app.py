"""The Celery tasks of the row `async-tasks`. Both send the same request, with nothing but the standard library."""

import os
import socket

from celery import Celery

app = Celery('waiting_app')
# Under gevent each slot may need a connection, and redis-py allows 100 by default.
app.conf.update(redis_max_connections=1000, broker_transport_options={'max_connections': 1000})
REQUEST = b'GET / HTTP/1.0\r\n\r\n'

if os.environ['BENCH_POOL'] == 'asyncio':
    import asyncio

    @app.task(name='fetch')
    async def fetch(port: int) -> int:
        reader, writer = await asyncio.open_connection('127.0.0.1', port)
        try:
            writer.write(REQUEST)
            return len(await reader.read())
        finally:
            writer.close()

else:

    @app.task(name='fetch')
    def fetch(port: int) -> int:
        with socket.create_connection(('127.0.0.1', port)) as connection, connection.makefile('rb') as reader:
            connection.sendall(REQUEST)
            return len(reader.read())
