"""An app whose clients fill Redis, and send every kind of work."""

import json
import os

from celery import Celery, chain, chord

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
