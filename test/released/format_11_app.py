"""The tasks with which `format-11-stages.ts` stores arrays, tensors and frames, and runs calls in a batch."""

import os
import time

import numpy
import pandas
import redis
import torch
from celery import Celery

from arpeggio_celery import BatchTask

app = Celery('format_11_app')
notes = redis.Redis.from_url(os.environ['CELERY_RESULT_BACKEND'])


@app.task(name='make')
def make():
    return {
        'array': numpy.array([[1, 2], [3, 4]], 'i2'),
        'tensor': torch.arange(2, dtype=torch.bfloat16, device='cuda'),
        'frame': pandas.DataFrame({'score': [0.5, 1.5]}),
        'state': {7: torch.arange(1, dtype=torch.float32, device='cuda')},
    }


@app.task(name='describe')
def describe(value):
    if isinstance(value, dict):
        return {repr(key): describe(each) for key, each in value.items()}
    if isinstance(value, list):
        return [describe(each) for each in value]
    if isinstance(value, pandas.DataFrame):
        return f'frame {value.to_dict("list")}'
    return f'{value.dtype} {value.tolist()}'


@app.task(name='embed')
def embed(items):
    return numpy.array([[item, item + 0.5] for item in items], 'f4')


@app.task(name='break_context')
def break_context():
    index, weights = torch.tensor([1], device='cuda'), torch.ones(1, device='cuda')
    torch.nn.functional.embedding(index, weights).sum().item()


@app.task(name='double', base=BatchTask, batch_size=4, batch_wait=5)
def double(numbers):
    notes.rpush('batches', len(numbers))
    while notes.exists('closed'):
        time.sleep(0.05)
    return [2 * number for number in numbers]
