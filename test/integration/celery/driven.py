"""An app whose canvases workers drive. Only the task `hooked` has a hook, unless a test connects a receiver."""

import json
import os
import signal
import time
from uuid import uuid4

import redis
from celery import Celery, Task, chain, chord, group, signals  # noqa: F401 (the tests write canvases)
from celery.exceptions import Ignore, Reject

import arpeggio_celery

app = Celery('driven')
app.conf.result_expires = 3600
notes = redis.Redis.from_url(os.environ['CELERY_RESULT_BACKEND'], decode_responses=True)
# What an earlier task has bound in its process, as django-structlog keeps it.
bound = {}


class WithOrder(Task):
    def apply_async(self, args=None, kwargs=None, **options):
        options.setdefault('headers', {'order': bound.get('order')})
        return super().apply_async(args, {**kwargs, 'hooks': kwargs.get('hooks', 0) + 1}, **options)


@app.task(name='echo')
def echo(value):
    return value


@app.task(name='unkept', ignore_result=True)
def unkept(value):
    return value


@app.task(name='invert')
def invert(n):
    return 1 / n


@app.task(name='note')
def note(*args):
    notes.rpush(args[-1], json.dumps(args[:-1], default=repr))


@app.task(name='bind_order')
def bind_order(order):
    bound['order'] = order


@app.task(name='hooked', bind=True, base=WithOrder)
def hooked(self, *_, hooks=0):
    return [self.request.get('order'), hooks]


@app.task(name='progress', bind=True)
def progress(self, job):
    self.update_state(task_id=job, state='PROGRESS', meta={'percent': 50})


@app.task(name='state_of', bind=True)
def state_of(self):
    return self.AsyncResult(self.request.id).state


@app.task(name='held', bind=True)
def held(self, key, error=False):
    if key == 'edits':
        self.request.chain[-1]['options']['priority'] = 3
    notes.rpush(f'{key}:began', 1)
    notes.blpop(f'{key}:open', 100)
    return 1 / (not error)


@app.task(name='act', bind=True)
def act(self, how):
    request = self.request
    if how == 'die':
        os.kill(os.getpid(), signal.SIGKILL)
    if how in ('ignore', 'reject'):
        raise Ignore if how == 'ignore' else Reject('no', requeue=False)
    if how == 'retry' and not request.retries:
        raise self.retry(countdown=0, headers={'own': 1})
    if how.startswith('replace'):
        raise self.replace(echo.s('replaced') if how == 'replace' else group(echo.s(1), echo.s(2)))
    actions = {
        'sleep': lambda: time.sleep(100),
        'clear': lambda: setattr(request, 'chain', None),
        'change': lambda: request.chain.append(echo.s()),
        'add': lambda: self.add_to_chord(echo.s('added')),
        'copy': lambda: invert.apply_async((0,), headers={'arpeggio_canvas': request.arpeggio_canvas}),
    }
    actions.get(how, lambda: None)()
    return object() if how == 'unstorable' else how


@signals.celeryd_after_setup.connect
def register_late(**_):
    @app.task(name='late', lazy=False)
    def late(value):
        return value


def until(condition):
    deadline = time.monotonic() + 100
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.02)


def record_of(result):
    [key] = notes.keys('*records')
    return notes.hgetall('arp:canvas:' + notes.hget(key, arpeggio_celery.workflow_name(result)))


def claims_of(result):
    """The outcome that was claimed for each step, or None."""
    record = record_of(result)
    return [record.get(str(step['step']), '').split(' ')[0] or None for step in json.loads(record['meta'])['steps']]


def drain():
    """Returns when the worker, which has one slot, has run all that the tasks before this call have sent."""
    for _ in range(2):
        echo.delay(uuid4().hex).get(timeout=100)


def show(value):
    print(json.dumps(value))
