"""The tasks of `async-tasks.ts`. All of them share one Redis client."""

import asyncio
import os

import redis.asyncio
from celery import Celery

app = Celery('async_rollout')
client = redis.asyncio.Redis.from_url(os.environ['CELERY_RESULT_BACKEND'])
MARKS = f'{os.environ["ARPEGGIO_POD_NAMESPACE"]}:effects:rollout'


@app.task(name='hold')
async def hold(number):
    await client.rpush(MARKS, number)
    while not await client.exists(f'{MARKS}:open'):
        await asyncio.sleep(0.5)
    return os.environ['RELEASE']
