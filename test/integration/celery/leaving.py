"""An app that keeps sending while Arpeggio is removed. The test controls it through keys in Redis."""

import json
import os
import time

import redis
from celery import Celery

app = Celery('leaving')
app.conf.task_default_queue = 'work'
notes = redis.Redis.from_url(os.environ['CELERY_RESULT_BACKEND'])


@app.task(name='add')
def add(a, b):
    notes.incr('test:calls')
    return a + b


@app.task(name='gated')
def gated():
    while not notes.exists('test:gate'):
        time.sleep(0.05)
    return 2


def expect_three(result, calls):
    notes.rpush('test:sent', result.id)
    notes.incrby('test:expected', calls)


def send_until_stopped(name, package):
    """Records for each canvas whether it ran natively."""
    while not notes.exists('test:stop'):
        if not notes.exists(f'test:pause:{name}'):
            # A run setting keeps the second chain from being driven by workers.
            for options in ({}, {'arpeggio': {'deadline': 600}}):
                result = (add.s(1, 1) | add.s(1)).apply_async(**options)
                expect_three(result, 2)
                notes.rpush(f'test:native:{name}', json.dumps(package.workflow_name(result) is None))
            expect_three(add.apply_async((1, 2), countdown=3), 1)
        time.sleep(0.5)
