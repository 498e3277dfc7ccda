"""An unmodified Celery app. Celery reads the URLs of its broker and its results from the environment."""

import os

import redis
from celery import Celery

app = Celery('shop')


@app.task(name='up_to')
def up_to(last):
    return list(range(1, last + 1))


@app.task(name='receipt')
def receipt(total):
    return {'total': total}


@app.task(name='second_try', bind=True)
def second_try(self, value):
    if self.request.retries == 0:
        raise self.retry(countdown=0)
    return value


@app.task(name='refuse')
def refuse():
    raise ValueError('out of stock')


@app.task(name='clean_up')
def clean_up(*_outcome, after):
    redis.Redis.from_url(os.environ['CELERY_RESULT_BACKEND']).incr(f'test:cleaned:{after}')
