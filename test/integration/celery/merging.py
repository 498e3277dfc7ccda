"""Unique tasks that report progress or replace themselves. Each notes its runs, and ends when its gate is open."""

import os
import time
from pathlib import Path

from celery import Celery, signature

app = Celery('merging')
app.conf.task_routes = {'ts*': {'queue': 'ts'}, 'work': {'queue': 'other'}}
gates = Path(os.environ['ARPEGGIO_TEST_GATES'])


def note_run(task, name):
    with (gates / f'ran-{name}').open('a') as file:
        file.write(f'{task.request.id}\n')


def pass_gate(name):
    while not (gates / f'open-{name}').exists():
        time.sleep(0.02)


def do_work(self, name, end='return'):
    note_run(self, name)
    if end != 'quiet':
        self.update_state(state='PROGRESS', meta={'at': name})
    pass_gate(name)
    if end == 'raise':
        raise KeyError(name)
    if end == 'wait':
        raise self.retry(countdown=3600)
    if end == 'retry' and not self.request.retries:
        raise self.retry(countdown=0)
    if end == 'clear':
        self.request.chain = None
    if end == 'send':
        work.apply_async((f'{name}-child', 'raise'), headers=self.request.headers)
        pass_gate(f'{name}-sent')
    return 'x' * 9_000_000 if end == 'huge' else name


def do_replace(self, name, replacement):
    """Does not wait for its gate: equal calls are merged while the replacement runs."""
    note_run(self, name)
    if replacement is None:
        return name
    return self.replace(signature(replacement, app=app))


work = app.task(name='work', bind=True)(do_work)
unique = app.task(name='unique', bind=True)(do_work)
newest = app.task(name='newest', bind=True)(do_work)
replaces = app.task(name='replaces', bind=True)(do_replace)
relays = app.task(name='relays', bind=True)(do_replace)


@app.task(name='echo')
def echo(value):
    return value
