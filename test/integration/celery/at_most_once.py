"""An app that must never run a payment twice, and tasks that count their calls."""

import os
import signal
import time

import redis
from celery import Celery

app = Celery('at_most_once')
app.conf.task_acks_late = False
notes = redis.Redis.from_url(os.environ['CELERY_RESULT_BACKEND'])


@app.task(name='pay')
def pay(order, victim=None):
    if notes.incr(f'paid:{order}') == 1 and victim:
        notes.blpop(f'die:{order}')
        os.kill(os.getppid() if victim == 'worker' else os.getpid(), signal.SIGKILL)
        time.sleep(60)
    return order


@app.task(name='pay late', acks_late=True, reject_on_worker_lost=False)
def pay_late(order, victim):
    return pay.run(order, victim)
