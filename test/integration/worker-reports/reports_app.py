"""The tasks of `reports-tasks.ts` as a Celery app."""

import os
import time
from pathlib import Path

from celery import Celery, signals
from celery.exceptions import Ignore, Reject

app = Celery('reports')


def wait_for(name):
    while not Path(os.environ['GATES'], name).exists():
        time.sleep(0.1)


signals.worker_process_init.connect(lambda **_: wait_for('model'), weak=False)


@app.task(name='hold')
def hold(name):
    wait_for(name)


@app.task(name='end', bind=True)
def end(self, way):
    if way == 'retry' and not self.request.retries:
        raise self.retry(countdown=1)
    if way == 'raise':
        raise TypeError('no text')
    if way == 'ignore':
        raise Ignore()
    if way == 'reject':
        raise Reject('no text', requeue=False)
