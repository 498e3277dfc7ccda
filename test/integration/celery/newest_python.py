"""An app that meets what Python 3.14 changed: lazy annotations, and `forkserver` as the default start method."""

import asyncio
import sys
from concurrent.futures import ProcessPoolExecutor
from typing import TYPE_CHECKING

from celery import Celery, Task

if TYPE_CHECKING:
    from decimal import Decimal

app = Celery()
Singleton = type('Singleton', (Task,), {'__module__': 'celery_singleton.singleton'})


@app.task(name='double', base=Singleton, autoretry_for=(OSError,))
def double(number: Decimal) -> Decimal:
    return asyncio.run(asyncio.sleep(0, 2 * number))


def square(number):
    return number * number


@app.task(name='squares')
def squares(numbers):
    with ProcessPoolExecutor(1) as processes:
        return list(processes.map(square, numbers))


@app.task(name='version')
def version(value):
    return [value, '{}.{}'.format(*sys.version_info)]
