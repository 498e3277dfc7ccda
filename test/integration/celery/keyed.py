"""Tasks for queues with `perKey` and `unique`. Each notes its runs, and ends when its gate is open."""

import datetime
import json
import os
import signal
import time

import redis
from celery import Celery, Task, signals
from celery.exceptions import Ignore, Reject

app = Celery('keyed')
app.conf.update(json.loads(os.environ.get('OWN_SETTINGS', '{}')))
notes = redis.Redis.from_url(os.environ['CELERY_RESULT_BACKEND'])


class NoStock(Exception):
    def __init__(self, item):
        super().__init__(f'no {item}')


class WithHandlers(Task):
    def before_start(self, task_id, args, kwargs):
        notes.rpush(f'heard:{args[0]}', 'before_start')

    def on_success(self, retval, task_id, args, kwargs):
        notes.rpush(f'heard:{args[0]}', 'on_success')

    def on_failure(self, exc, task_id, args, kwargs, einfo):
        notes.rpush(f'heard:{args[0]}', 'on_failure')


@signals.task_success.connect
@signals.task_failure.connect
def note_signal(sender, signal, **_):
    if sender.name == 'first' and sender.request.args:
        notes.rpush(f'heard:{sender.request.args[0]}', signal.name)


@signals.task_postrun.connect
def note_end(task_id, **_):
    notes.sadd('ended', task_id)


def pass_gate(task, name):
    notes.rpush(f'ran:{name}', task.request.id)
    notes.set(f'worker:{name}', task.request.hostname)
    while not notes.exists(f'open:{name}'):
        time.sleep(0.02)


def throw(error):
    raise error


def end_by_itself(task):
    task.update_state(state='SUCCESS', meta='by hand')
    raise Ignore()


def send_own_headers(task):
    return tell_headers.apply_async(headers=task.request.headers or {'arpeggio_unique': '0 celery'}).id


ENDS = {
    'id': lambda task: task.request.id,
    'date': lambda task: datetime.datetime(2030, 1, 2),
    'set': lambda task: {1, 2},
    'object': lambda task: object(),
    'large': lambda task: 'x' * 200_000,
    'raise': lambda task: throw(NoStock('tea')),
    'reject': lambda task: throw(Reject('unwanted', requeue=False)),
    'exit': lambda task: os.kill(os.getpid(), signal.SIGKILL),
    'ignore': end_by_itself,
    'replace': lambda task: task.replace(echo.si('replaced')),
    'retry': lambda task: task.request.retries or throw(task.retry(countdown=1)),
    'send': send_own_headers,
}


@app.task(name='first', bind=True, base=WithHandlers)
def first(self, name, end='id'):
    pass_gate(self, name)
    return ENDS[end](self)


@app.task(name='last', bind=True)
def last(self, name, version):
    pass_gate(self, name)
    return ENDS[version](self) if version in ENDS else version


@app.task(name='rare', bind=True, rate_limit='1/h')
def rare(self, name, tenant=None):
    pass_gate(self, name)
    return self.request.id


@app.task(name='plain', bind=True)
def plain(self, name, tenant):
    pass_gate(self, name)
    return name


@app.task(name='patient')
def patient(name, tenant):
    if not notes.exists(f'ran:{name}'):
        raise Reject('too early', requeue=True)
    return name


@app.task(name='early', bind=True, acks_late=False)
def early(self, name, tenant):
    pass_gate(self, name)
    return name


@app.task(name='echo')
def echo(value):
    return value


@app.task(name='size')
def size(value):
    return len(value)


@app.task(name='tell headers', bind=True)
def tell_headers(self):
    return sorted({'arpeggio_unique', 'arpeggio_merged'} & set(vars(self.request)))


@app.task(name='errback')
def errback(request, exc, traceback):
    notes.set(f'errback:{request.id}', type(exc).__name__)
