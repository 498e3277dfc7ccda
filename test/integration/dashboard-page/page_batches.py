"""The tasks of `page-batch-tasks.ts` for Celery, and one whose class has its own `__call__`."""

import time

from celery import Celery

from arpeggio_celery import BatchTask

app = Celery('page_batches')


@app.task(name='embed', base=BatchTask, batch_size=4, batch_wait=2)
def embed(items):
    if 'bad' in items:
        raise ValueError('a bad item')
    return items


@app.task(name='crowded', base=BatchTask, batch_size=4, batch_wait=2, soft_time_limit=2)
def crowded(items):
    if len(items) == 4:
        time.sleep(60)
    return items


class TenantTask(BatchTask):
    def __call__(self, *args, **kwargs):
        return self.run(*args, **kwargs)


@app.task(name='wrapped', base=TenantTask, batch_size=4)
def wrapped(items):
    return items
