"""An app with `BatchTask`s. It lists each run of their functions in Redis."""

import asyncio
import json
import os
import time

from celery import Celery, signals
from redis import Redis

from arpeggio_celery import BatchTask

app = Celery('batch_tasks')
notes = Redis.from_url(os.environ['CELERY_RESULT_BACKEND'])


def answer(task, items, times=2):
    notes.rpush('batches', json.dumps(items))
    while 'wait' in items and not notes.exists('open'):
        time.sleep(0.02)
    if 'exit' in items:
        os._exit(1)
    if 'raise' in items:
        raise ValueError('bad batch')
    if 'retry' in items and not task.request.retries:
        raise task.retry(countdown=0)
    if 'replace' in items:
        raise task.replace(plus_one.s(41))
    if 'flaky' in items and notes.set('flaked', 1, nx=True):
        return [ConnectionError('again') if item == 'flaky' else item * times for item in items]
    return [KeyError('bad item') if item == 'fail' else item * times for item in items]


def define(name, **options):
    return app.task(name=name, base=BatchTask, bind=True, **options)(answer)


by_four = define('by_four', batch_size=4, batch_wait=3600, autoretry_for=(ConnectionError,), default_retry_delay=0)
mixing = define('mixing', batch_size=4, batch_wait=3600, batch_across=['tenant'])
soon = define('soon', batch_size=4, batch_wait=1, autoretry_for=(ConnectionError,), default_retry_delay=0)
at_once = define('at_once', batch_size=8)
plain = app.task(name='plain', bind=True)(answer)


@app.task(name='awaited', base=BatchTask, batch_size=2, batch_wait=3600)
async def awaited(items):
    await asyncio.sleep(0)
    return [len(items)] * len(items)


@app.task(name='small_only', base=BatchTask, batch_size=4, batch_wait=3600, soft_time_limit=2)
def small_only(items):
    time.sleep(60 if len(items) > 2 else 0)
    return [len(items)] * len(items)


@app.task(name='values', base=BatchTask, batch_size=8, batch_wait=3600, batch_across=['x-*'], ignore_result=True)
def values(names):
    import numpy

    known = {'array': numpy.arange(3.0), 'large array': numpy.arange(300.0), 'large text': 'a' * 2000, 'set': {1}}
    return [known.get(name, name) for name in names]


@app.task(name='plus_one')
def plus_one(value):
    return value + 1


@app.task(name='total')
def total(values):
    return sum(values)


@app.task(name='alert')
def alert(request, error, traceback):
    notes.rpush('alerts', request.id)


@signals.task_failure.connect
def note_failure(task_id, **_):
    notes.rpush('failures', task_id)
