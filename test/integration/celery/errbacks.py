"""Errbacks of both styles, which note what they were called with."""

import json
import os

import redis
from celery import Celery, chain, chord, group

app = Celery('errbacks')
calls = redis.Redis.from_url(os.environ['CELERY_RESULT_BACKEND'])


class Declined(Exception):
    pass


class Throttled(Declined):
    pass


class Unpicklable(Declined):
    def __init__(self, *, code):
        super().__init__(code)


def note(run, **call):
    calls.rpush(f'test:calls:{run}', json.dumps(call))


@app.task(name='decline')
def decline(*_):
    raise Declined(402, 'card')


@app.task(name='throttle_once')
def throttle_once(run, can_be_pickled):
    if calls.incr(f'test:attempts:{run}') == 1:
        raise Throttled if can_be_pickled else Unpicklable(code=429)


@app.task(name='new_style')
def new_style(request, exc, traceback, run):
    note(
        run,
        id=request.id,
        task=request.task,
        tenant=[request.get('tenant'), (request.headers or {}).get('tenant')],
        exc=repr(exc),
        cause=repr(exc.__cause__),
        isDeclined=isinstance(exc, Declined),
        hasTraceback='raise Declined' in (traceback or ''),
    )
    return 'told'


@app.task(name='old_style', bind=True)
def old_style(self, task_id, run):
    note(run, id=task_id, ownId=self.request.id, tenant=self.request.get('tenant'))
    return 'told'


@app.task(name='again', autoretry_for=(KeyError,), default_retry_delay=0.01)
def again(request, exc, traceback, run):
    note(run, id=request.id, exc=repr(exc))
    if calls.llen(f'test:calls:{run}') == 1:
        raise KeyError


@app.task(name='then')
def then(value, run):
    note(run, value=value)


@app.task(name='agree')
def agree(*_):
    return 1


@app.task(name='about')
def about(request, exc, traceback, run):
    note(run, told=f'{request.id.rpartition("/")[2]} {type(exc).__name__}')


def canvas_of(source, run):
    """`ok('a')` succeeds and `bad('a')` fails, under ids that end in `a`. `e` is the errback."""

    def named(task):
        return lambda name: task.si().set(task_id=f'{run}/{name}')

    words = {'ok': named(agree), 'bad': named(decline), 'e': about.s(run=run)}
    return eval(source, {'chain': chain, 'chord': chord, 'group': group, **words})
