"""Tasks that note in a list for each row of a test when they begin. The first letter of a name is its tenant."""

import os
import time

import redis
from celery import Celery
from celery.exceptions import Reject
from celery.signals import task_received
from kombu import Exchange, Queue

app = Celery('keys_on_rabbit')
app.conf.task_queues = [Queue('main', Exchange('media', type='topic'), 'main.#', max_priority=5)]
notes = redis.Redis.from_url(os.environ.get('NOTES_URL') or os.environ['CELERY_RESULT_BACKEND'])


@task_received.connect(weak=False)
def count_receipt(request, **_):
    notes.hincrby('received', request.id, 1)


@app.task(name='work')
def work(row, name, tenant=None, gate=None, seconds=600):
    """Runs until somebody opens its gate, if it has one."""
    notes.rpush(row, name)
    until = time.monotonic() + seconds
    while gate and not notes.exists(gate) and time.monotonic() < until:
        time.sleep(0.02)
    return name


@app.task(name='rated', rate_limit='1/h')
def rated(*args, **kwargs):
    return work(*args, **kwargs)


@app.task(name='early', acks_late=False)
def early(*args, **kwargs):
    return work(*args, **kwargs)


@app.task(name='reindex')
def reindex(*args, **kwargs):
    return work(*args, **kwargs)


@app.task(name='collect')
def collect(results):
    return results


@app.task(name='rejects once')
def rejects_once(row, name, tenant):
    if notes.rpush(row, name) == 1:
        raise Reject(requeue=True)


@app.task(name='retries', bind=True)
def retries(self, row, name, tenant):
    request, way = self.request, self.request.delivery_info
    notes.rpush(row, f'{name} {way["routing_key"]} {way["priority"]} {request.reply_to}')
    if not request.retries:
        raise self.retry(countdown=1)
    return name
