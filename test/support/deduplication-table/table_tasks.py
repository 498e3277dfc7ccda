"""The tasks of the table for a Celery pool. `test/cluster/effects/effect-tasks.ts` has the same in TypeScript."""

from celery import Celery

app = Celery('table_tasks')


def _list(name):
    prefix = app.backend.get_key_for_task('x').decode().removesuffix('celery-task-meta-x')
    return f'{prefix}effects:{name}'


def _execute(task, _cell, ending, run):
    """Records the execution, waits until the test lets it end, and ends that way."""
    redis, request = app.backend.client, task.request
    redis.rpush(_list(run), request.id)
    gate = _list(f'{run}:lost:open' if ending == 'lost' else f'{run}:open')
    while not redis.brpoplpush(gate, gate, timeout=2):
        pass
    if ending == 'failure':
        raise RuntimeError(request.id)
    if ending == 'retry' and request.retries == 0:
        raise task.retry(countdown=1)
    if ending == 'replace':
        raise task.replace(echo.s(request.id).set(queue=run.split(':')[0]))
    return request.id


@app.task(name='keep_first', bind=True)
def keep_first(self, cell, ending, run):
    return _execute(self, cell, ending, run)


@app.task(name='keep_last', bind=True)
def keep_last(self, cell, ending, run):
    return _execute(self, cell, ending, run)


@app.task(name='echo')
def echo(value):
    return value
