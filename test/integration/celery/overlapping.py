"""A map of two steps whose values are large. A batch waits while the test holds it."""

import os
import time

import numpy as np
import redis
from celery import Celery

app = Celery('overlapping')
notes = redis.Redis.from_url(os.environ['CELERY_RESULT_BACKEND'])
WIDTH = 1_200_000


@app.task(name='prepare')
def prepare(item):
    return np.full(WIDTH, ord('a') + item, 'u1')


@app.task(name='infer')
def infer(rows):
    item = int(rows[0][0]) - ord('a')
    notes.rpush('begun', item)
    time.sleep(0.05)
    while notes.exists(f'hold:{item}'):
        time.sleep(0.01)
    rows[0] -= 32  # To upper case, in place.
    return np.stack(rows)[:, : WIDTH if item == 2 else 1]  # A task would wait for an earlier upload.


@app.task(name='letters')
def letters(rows):
    return ''.join(chr(row[-1]) for row in rows)
