"""An app that records each execution and each `task_revoked`. Its tasks have the names of `worker/keyed-tasks.ts`."""

import os

from celery import Celery, signals

app = Celery('revoked_calls')


def record(file, line):
    with open(os.path.join(os.environ['ARPEGGIO_TEST_GATES'], file), 'a') as lines:
        lines.write(f'{line}\n')


@app.task(name='first', bind=True)
def first(self, *_args):
    record('runs', self.request.id)


@app.task(name='last', bind=True)
def last(self, *_args):
    record('runs', self.request.id)


@signals.task_revoked.connect
def record_signal(request, expired, terminated, **_):
    record('signals', f'{request.id} expired={expired} terminated={terminated}')
