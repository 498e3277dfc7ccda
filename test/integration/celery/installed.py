"""An app with hooks for sending. Its clients install arpeggio_celery; its workers get the package from their pool."""

import json
import os
import time

import redis
from celery import Celery, Task, chain, chord, current_task, group, signals  # noqa: F401 (the tests write canvases)
from celery.exceptions import Ignore

import arpeggio_celery

app = Celery('installed')
notes = redis.Redis.from_url(os.environ['CELERY_RESULT_BACKEND'])


def route(name, args, kwargs, options, **_):
    if current_task and kwargs.get('fault') == 'router':
        raise LookupError('no queue')
    return {'queue': 'big'} if kwargs.get('size') else None


app.conf.task_routes = [route]


class Faulty(Task):
    """Raises only when a worker sends the task."""

    def apply_async(self, args=None, kwargs=None, **options):
        fault = kwargs['fault'] if current_task else None
        if fault == 'override':
            raise PermissionError('not allowed')
        if fault == 'serializer':
            kwargs = {**kwargs, 'fault': object()}
        result = super().apply_async(args, kwargs, **options)
        if fault == 'after sending':
            raise RuntimeError('not logged')
        return result


class WithUser(Task):
    def apply_async(self, args=None, kwargs=None, **options):
        return super().apply_async(args, {**(kwargs or {}), 'user': 'ann'}, **options)


@app.task(name='echo')
def echo(value):
    return value


@app.task(name='text')
def text(size):
    return 'x' * size


@app.task(name='length')
def length(value):
    return len(value)


@app.task(name='log_in', bind=True)
def log_in(self, *_, password):
    return [password, self.request.kwargsrepr]


@app.task(name='stop', bind=True)
def stop(self, *_):
    self.request.chain = None


@app.task(name='invert')
def invert(n):
    return 1 / n


@app.task(name='context', bind=True, base=WithUser)
def context(self, *before, user=None, size=None):
    return [*before, user, self.request.get('tenant'), self.request.delivery_info['routing_key']]


@app.task(name='family', bind=True)
def family(self):
    return [self.request.root_id, self.request.parent_id]


@app.task(name='start', bind=True)
def start(self):
    result = (family.si() | family.si())()
    return [arpeggio_celery.workflow_name(result), result.parent.id, result.id]


@app.task(name='spread', bind=True)
def spread(self, n):
    return self.replace(group(echo.s(each) for each in range(n)) | echo.s())


@app.task(name='total')
def total(numbers):
    return sum(numbers)


@app.task(name='double', bind=True)
def double(self, n):
    if self.request.retries == 0:
        raise self.retry(countdown=0)
    return self.replace(chord([echo.s(n), echo.s(n)], total.s()))


@app.task(name='fail_once')
def fail_once(key):
    if notes.incr(key) == 1:
        raise ValueError(key)


@app.task(name='skip')
def skip():
    raise Ignore


@app.task(name='held', bind=True)
def held(self, key):
    notes.rpush(f'{key}:began', json.dumps(self.request.get('arpeggio_step_id')))
    while not notes.exists(f'{key}:open'):
        time.sleep(0.02)


@app.task(name='deploy')
def deploy(key, seconds, clean_up_seconds=0):
    try:
        notes.rpush(key, 'starts')
        time.sleep(seconds)
    finally:
        time.sleep(clean_up_seconds)
        notes.rpush(key, 'has cleaned up')


@app.task(name='deploy_twice', bind=True)
def deploy_twice(self, key):
    return self.replace(group(deploy.si(key, 600), deploy.si(key, 600, 3)))


@app.task(name='exit_once')
def exit_once(key):
    if notes.incr(key) == 1:
        os._exit(1)


@app.task(name='later_ids', bind=True)
def later_ids(self):
    return [step['options']['task_id'] for step in self.request.chain]


@app.task(name='progress', bind=True)
def progress(self, job):
    self.update_state(task_id=job, state='PROGRESS', meta={'percent': 50})


@app.task(name='own_state', bind=True)
def own_state(self):
    return self.AsyncResult(self.request.id).state


@app.task(name='told')
def told(request, exc, traceback, key):
    notes.rpush(key, request.id)


@app.task(name='note')
def note(key):
    notes.rpush(key, 1)


@app.task(name='ship', base=Faulty)
def ship(before, *, key, fault):
    notes.rpush(key, 1)


@app.task(name='clean_up', bind=True, base=WithUser)
def clean_up(self, outcome, key, user=None, size=None):
    notes.rpush(key, json.dumps([outcome['state'], user, self.request.delivery_info['routing_key']]))


def ended(result):
    """The states of all tasks in the tree, first to last, once each has ended."""
    before = ended(result.parent) if result.parent is not None else []
    if hasattr(result, 'results'):
        return [*before, *(state for member in result.results for state in ended(member))]
    until = time.monotonic() + 100
    while not result.ready() and time.monotonic() < until:
        time.sleep(0.02)
    return [*before, result.state]


def family_of(first, names):
    """The children of a result and theirs, as they are stored, with a number for each id."""

    def shape(stored):
        (id, parent), members = stored
        return [names.setdefault(id, len(names)), parent and shape(parent), members and [*map(shape, members)]]

    def below(result):
        if hasattr(result, 'results'):
            return [below(member) for member in result.results]
        ended(app.AsyncResult(result.id))
        return [[shape(child.as_tuple()), below(child)] for child in app.AsyncResult(result.id).children]

    return below(first)


def show(value):
    print(json.dumps(value))
