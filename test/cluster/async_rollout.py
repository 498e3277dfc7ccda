"""The tasks of `async-tasks.ts`. All of them share one Redis client. It must run on Python 3.7."""

import asyncio
import os
import sys

import redis.asyncio
from celery import Celery

app = Celery('async_rollout')
client = redis.asyncio.Redis.from_url(os.environ['CELERY_RESULT_BACKEND'])
RELEASE = os.environ['RELEASE']
MARKS = f'{os.environ["ARPEGGIO_POD_NAMESPACE"]}:effects:rollout'


@app.task(name='hold')
async def hold(number):
    await client.rpush(MARKS, number)
    while not await client.exists(f'{MARKS}:{RELEASE}:open'):
        await asyncio.sleep(0.5)
    return f'{RELEASE} {sys.version_info.major}.{sys.version_info.minor}'
