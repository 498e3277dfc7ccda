"""Tasks that use Django's database in each kind of thread of the pool `asyncio`."""

import os
import tempfile
import threading
import time

from asgiref.sync import sync_to_async
from celery import Celery
from django.db import connection
from django.db.backends.signals import connection_created

SECRET_KEY = 'test'
# Django never closes a database in memory.
database = tempfile.NamedTemporaryFile()  # noqa: SIM115
DATABASES = {'default': {'ENGINE': 'django.db.backends.sqlite3', 'NAME': database.name}}
os.environ['DJANGO_SETTINGS_MODULE'] = __name__

app = Celery('async_django')
opened = []
together = threading.Barrier(3, timeout=60)
connection_created.connect(lambda connection, **_: opened.append(connection), weak=False)


@app.task(name='query')
def query():
    connection.cursor().execute('select 1')


@app.task(name='query_together')
async def query_together():
    await sync_to_async(query.run)()
    await sync_to_async(together.wait)()


@app.task(name='query_eagerly')
async def query_eagerly():
    query.apply().get()


@app.task(name='count_connections')
def count_connections():
    ends_at = time.monotonic() + 30
    while any(each.connection for each in opened) and time.monotonic() < ends_at:
        time.sleep(0.05)
    return f'{len(opened)} opened, {sum(bool(each.connection) for each in opened)} open'


def report():
    for result in [task.delay() for task in (query, query_eagerly, *[query_together] * together.parties)]:
        result.get(90)
    return count_connections.delay().get(90)
