"""An app whose clients fill Redis, and send every kind of work."""

import json
import os
import time

from celery import Celery, chain, chord
from redis import Redis

app = Celery('full_redis')


def note_run(task):
    with open(os.environ['RUNS_FILE'], 'a') as file:
        file.write(task.request.id + '\n')


@app.task(name='echo', bind=True, track_started=True)
def echo(self, value, **_):
    note_run(self)
    return value


@app.task(name='total')
def total(values):
    return sum(values)


@app.task(name='second_try', bind=True)
def second_try(self, value):
    if self.request.retries == 0:
        raise self.retry(countdown=0.1)
    return value


@app.task(name='refuse')
def refuse():
    raise ValueError('out of stock')


@app.task(name='text', bind=True, soft_time_limit=3, time_limit=4)
def text(self, size):
    note_run(self)
    return 'x' * size


@app.task(name='count_with_lock')
def count_with_lock():
    own = Redis.from_url(os.environ['CELERY_RESULT_BACKEND'])
    with own.lock('own-lock', timeout=600):
        return [own.set('own-lock', 'other', nx=True), *own.pipeline().incr('own-count').ttl('own-count').execute()]


@app.task(name='report', bind=True)
def report(self):
    for step in range(20):
        self.update_state(state='PROGRESS', meta=step)
    return 'reported'


@app.task(name='nap')
def nap(seconds):
    time.sleep(seconds)
    return 'awake'


def send_keyed_and_unreadable():
    app.send_task('arpeggio.run', queue='by-engine', serializer='pickle')
    print(json.dumps({echo.apply_async([n], {'tenant': n % 2}, queue='keyed').id: n for n in range(4)}))


def send_small_and_large():
    """Prints the results that must be stored without reserve, and those that must wait."""
    errback = echo.si('errback').set(task_id='errback')
    nap.apply_async([600], time_limit=0.5, link_error=errback)
    small = {'errback': 'errback', report.delay().id: 'reported'}
    small.update({nap.apply_async([1.5], queue='keyed').id: 'awake' for _ in range(2)})
    small.update({app.send_task('text', [1], queue=queue).id: 'x' for queue in ('celery', 'node')})
    large = {app.send_task('text', [50_000], queue=queue).id: 'x' * 50_000 for queue in ('celery', 'node', 'green')}
    print(json.dumps({'small': small, 'large': large}))


def send_every_kind():
    """Prints the id of each call, with the result that it must get."""
    import arpeggio_celery

    def canvases():
        return [
            (chain(echo.s(1), echo.s(), echo.s())(), 1),
            (chord([echo.s(2), echo.s(3)], total.s())(), 5),
            (chain(app.signature('square', [3], queue='node'), echo.s().set(queue='celery'))(), 9),
        ]

    calls = [
        (echo.delay('plain'), 'plain'),
        (echo.apply_async(['late'], countdown=1), 'late'),
        (count_with_lock.delay(), [None, 1, -1]),
        (second_try.delay('again'), 'again'),
        (refuse.delay(), {'exc_type': 'ValueError', 'exc_message': ['out of stock'], 'exc_module': 'builtins'}),
        *((echo.apply_async([n], {'tenant': n % 2}, queue='keyed'), n) for n in range(4)),
        (app.send_task('square', [4], queue='node'), 16),
        (app.send_task('square', [5], queue='node', countdown=1), 25),
        *canvases(),
    ]
    for queue in ('by-workers', 'by-engine'):
        arpeggio_celery.install(app, queue=queue, fallback=False)
        calls += canvases()
    print(json.dumps({result.id: value for result, value in calls}))


def fill():
    """Sends until Redis refuses."""
    ids = []
    try:
        while True:
            ids.append(echo.apply_async(['bulk'], {'pad': 'x' * 100_000}, queue='bulk', retry=False).id)
    except Exception:
        print(json.dumps(dict.fromkeys(ids, 'bulk')))
