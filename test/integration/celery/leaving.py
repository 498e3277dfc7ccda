"""An app that keeps sending while Arpeggio is removed. The test controls it through keys in Redis."""

import json
import os
import time

import redis
from celery import Celery, signals
from kombu.exceptions import OperationalError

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


def send_until_stopped(package):
    """Records for each canvas whether it ran natively."""
    while not notes.exists('test:stop'):
        # A run setting keeps the second chain from being driven by workers.
        for options in ({}, {'arpeggio': {'ttl_after_finished': 600}}):
            result = (add.s(1, 1) | add.s(1)).apply_async(**options)
            expect_three(result, 2)
            notes.rpush('test:native', json.dumps(package.workflow_name(result) is None))
        expect_three(add.apply_async((1, 2), countdown=3), 1)
        time.sleep(0.5)


def run_chain(package):
    result = (add.s(1, 1) | add.s(1)).apply_async()
    if package.workflow_name(result) is None:
        # Celery subscribes and reads on two connections, so its own `get` can miss a result between the two.
        result = package.waiting.with_safe_waiting(result)
    value = result.get(timeout=30)
    notes.incrby('test:expected', 2)
    return package.workflow_name(result), value


def send_during_deletion(package):
    """The signal `before_task_publish` comes after the check of the queue, and before the canvas is published."""
    package.install(app, queue='doomed', trust_hooks=True)
    with app.connection_for_write() as connection:
        channel = connection.default_channel
        channel.queue_declare('doomed', durable=True, auto_delete=False)
        signals.before_task_publish.connect(lambda **_: channel.queue_delete('doomed'), weak=False)
        try:
            run_chain(package)
        except OperationalError as error:
            print(error)
        print(*run_chain(package))
