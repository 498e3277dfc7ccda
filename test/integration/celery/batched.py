"""An app with celery-batches and a `BatchTask`. It lists each batch in Redis."""

import json
import os
import time

from celery import Celery
from celery_batches import Batches
from redis import Redis

from arpeggio_celery import BatchTask

app = Celery('batched')
app.conf.task_routes = {'fit': 'gpu'}
notes = Redis.from_url(os.environ['CELERY_RESULT_BACKEND'])


def answer(task, requests):
    values = [request.args[0] for request in requests]
    notes.rpush('batches', json.dumps(values))
    while 'wait' in values and not notes.exists('open'):
        time.sleep(0.05)
    for request, value in zip(requests, values):
        if value == 'raise':
            raise ValueError('bad batch')
        if value == 'exit':
            os._exit(1)
        if value == 'again':
            task.apply_async([21], task_id=request.id, countdown=0.2)
        elif value == 'fail':
            app.backend.mark_as_failure(request.id, KeyError('bad call'))
        else:
            app.backend.mark_as_done(request.id, value * 2, request=request)


@app.task(name='by_four', base=Batches, bind=True, flush_every=4, flush_interval=3600)
def by_four(self, requests):
    answer(self, requests)


@app.task(name='soon', base=Batches, bind=True, flush_every=4, flush_interval=0.2)
def soon(self, requests):
    answer(self, requests)


@app.task(name='doubled', base=BatchTask, batch_size=4, batch_wait=2)
def doubled(values):
    notes.rpush('batches', json.dumps(values))
    while 'wait' in values and not notes.exists('open'):
        time.sleep(0.05)
    return [KeyError('bad call') if value == 'fail' else value * 2 for value in values]


@app.task(name='fit')
def fit(value):
    return value + 1


@app.task(name='alert')
def alert(request, error, traceback):
    time.sleep(1.5)
