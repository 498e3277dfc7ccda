"""An app with a Broadcast queue, whose settings name no result backend."""

import os
import time

import redis
from celery import Celery
from kombu import Queue
from kombu.common import Broadcast

app = Celery('broadcasting')
app.conf.task_queues = [Queue('celery'), Broadcast('everyone')]
app.conf.worker_direct = 'WORKER_DIRECT' in os.environ
notes = redis.Redis.from_url(os.environ['CELERY_RESULT_BACKEND'])


@app.task(bind=True, name='note', track_started=True)
def note(self, name):
    notes.rpush(name, self.request.hostname)
    return name


@app.task(name='block')
def block():
    notes.rpush('blocked', 1)
    notes.blpop('gate', 60)


def until(holds):
    end = time.monotonic() + 60
    while not holds():
        assert time.monotonic() < end
        time.sleep(0.1)


def broadcast(name):
    note.apply_async([name], queue='everyone', declare=[app.amqp.queues['everyone'].exchange])


def consumers():
    if not app.conf.broker_url.startswith('amqp'):
        return 0
    with app.connection_for_read() as connection:
        return connection.default_channel.queue_declare('celery', passive=True).consumer_count


def broadcast_to_idle_and_full_workers():
    broadcast('idle')
    until(lambda: notes.llen('idle') == 2)
    # On RabbitMQ, a full worker with a surplus message cancels its subscriptions.
    for queue in ['celery', 'other'] * 2:
        block.apply_async(queue=queue)
    until(lambda: notes.llen('blocked') == 2 and not consumers())
    broadcast('full')
    notes.rpush('gate', *range(4))
    until(lambda: notes.llen('full') == 2 and notes.llen('blocked') == 4)
