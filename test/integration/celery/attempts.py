"""Tasks that end in every way there is. Each notes its calls, and some wait until the test opens their gate."""

import os
import time

import redis
from celery import Celery, chain, group
from celery.exceptions import Ignore, Reject
from celery.worker.request import Request

app = Celery('attempts')
calls = redis.Redis.from_url(os.environ['CELERY_RESULT_BACKEND'])


@app.task(name='wait')
def wait(*args):
    name = args[-1]
    calls.rpush(f'calls:{name}', os.getpid())
    while not calls.exists(f'open:{name}'):
        time.sleep(0.05)
    return name


@app.task(name='ignore', bind=True)
def ignore(self, name, state='SKIPPED'):
    calls.rpush(f'calls:{name}', os.getpid())
    self.update_state(state=state, meta='stored by the task')
    raise Ignore()


@app.task(name='reject')
def reject():
    raise Reject('not for me')


class OwnRequest(Request):
    def on_failure(self, exc_info, send_failed_event=True, return_ok=False):
        super().on_failure(exc_info=exc_info, send_failed_event=send_failed_event, return_ok=return_ok)


@app.task(name='fail', Request=OwnRequest)
def fail(secret):
    raise ValueError('no good')


@app.task(name='retry', bind=True, ignore_result=True)
def retry(self):
    raise self.retry(exc=KeyError('later'), countdown=3600)


@app.task(name='webhook', bind=True, max_retries=None)
def webhook(self):
    time.sleep(0.5)
    raise self.retry(exc=ConnectionError('429 Too Many Requests'), countdown=3)


@app.task(name='poll')
def poll():
    time.sleep(0.2)
    poll.delay()
    poll.delay()


LEAKED = []


@app.task(name='leak')
def leak(mebibytes):
    LEAKED.append(b'x' * (mebibytes << 20))
    time.sleep(0.1)


@app.task(name='load')
def load(mebibytes):
    data = b'x' * (mebibytes << 20)
    time.sleep(0.1)
    return len(data)


@app.task(name='large')
def large(*_):
    return 'x' * 100_000


@app.task(name='length')
def length(value):
    return len(value[0] if isinstance(value, list) else value)


SHARED = length.si('shared')


@app.task(name='replace', bind=True)
def replace(self, shape, name):
    calls.rpush(f'calls:replace:{name}', os.getpid())
    shapes = {
        'group': lambda: group(wait.s(name) for _ in range(2)),
        'chain': lambda: chain(wait.s(name), wait.s(name)),
        'ignoring': lambda: chain(ignore.s(name), wait.s(name)),
        'failing': lambda: chain(fail.s(name), group(large.s(), large.s()), length.s()),
        'ending in a group': lambda: chain(SHARED, group(length.si('a'), length.si('bc'))),
        'tomorrow': lambda: chain(wait.s(name).set(countdown=86400), wait.s(name)),
        'elsewhere': lambda: chain(length.si('a'), wait.si(name).set(queue=name), length.si('abc')),
        'all elsewhere': lambda: chain(wait.si(name).set(queue=name), length.si('abc')),
        'chunks': lambda: length.chunks([('a',), ('bc',), ('def',)], 2),
        'large task': large.s,
        'large group': lambda: group(large.s()),
        'large chain': lambda: chain(large.s(), replace.si('large task', name)),
    }
    try:
        raise self.replace(shapes[shape]())
    finally:
        assert 'headers' not in SHARED.options
