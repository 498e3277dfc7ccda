"""An app that depends on its worker's name. Its worker prints that name in each signal."""

import os

from celery import Celery, Task, signals

try:
    from arpeggio_celery import BatchTask
except ImportError:  # The test's client.
    BatchTask = Task

app = Celery('named', broker=os.environ['CELERY_BROKER_URL'])
app.conf.update(worker_direct=True, task_track_started=True, result_extended=True, task_time_limit=30)


@signals.celeryd_init.connect
def configure(sender, conf, **_):
    if sender.startswith('export@'):
        conf.task_time_limit = 3600


@signals.celeryd_after_setup.connect
@signals.worker_init.connect
@signals.worker_ready.connect
def print_name(sender, signal, **_):
    os.write(1, f'{signal.name} of {getattr(sender, "hostname", sender)}\n'.encode())


@signals.worker_ready.connect
def print_limit(sender, **_):
    os.write(1, f'limit {sender.controller.time_limit}\n'.encode())


@app.task(name='describe', bind=True)
def describe(self):
    self.send_event('task-described')
    return [self.request.hostname, self.AsyncResult(self.request.id).info['hostname']]


@app.task(name='rest', bind=True)
def rest(self):
    app.control.rate_limit('describe', '77/s', destination=[self.request.hostname])


@app.task(name='batch', bind=True, base=BatchTask, batch_size=2, batch_wait=60)
def batch(self, items):
    return [[self.request.hostname, len(items)] for _ in items]
