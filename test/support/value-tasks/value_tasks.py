"""Tasks that pass a value on, like those of tasks.ts. A snapshot is a value as the JSON that Python writes."""

import json
from pathlib import Path

from celery import Celery
from celery.exceptions import Ignore

app = Celery('values')


@app.task(name='load')
def load(text):
    return json.loads(text)


@app.task(name='snapshot')
def snapshot(value):
    return json.dumps(value)


@app.task(name='echo')
def echo(value):
    return value


@app.task(name='echo_header', bind=True)
def echo_header(self):
    return self.request.headers['value']


@app.task(name='echo_stream')
def echo_stream(items):
    return list(items)


@app.task(name='with_bytes')
def with_bytes(value):
    return {'value': value, 'bytes': b'\xff'}


@app.task(name='in_field', bind=True)
def in_field(self, value):
    return {'value': value, 'id': self.request.id}


@app.task(name='echo_retried', bind=True)
def echo_retried(self, value):
    if self.request.retries == 0:
        raise self.retry(countdown=0)
    return value


@app.task(name='echo_replaced', bind=True)
def echo_replaced(self, value, queue):
    return self.replace(echo.s(value).set(queue=queue))


@app.task(name='stay_in_progress', bind=True)
def stay_in_progress(self, value):
    self.update_state(state='PROGRESS', meta=value)
    raise Ignore


@app.task(name='fail')
def fail(value):
    raise ValueError(value)


@app.task(name='record')
def record(value, path):
    Path(path).write_text(json.dumps(value))


@app.task(name='record_request')
def record_request(request, _exc, _traceback, path):
    record(request.args[0], path)
