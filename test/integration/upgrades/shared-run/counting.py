import sys

from celery import Celery

app = Celery('counting')


@app.task(name='increment')
def increment(value):
    sys.__stdout__.write(f'ran step {value}.\n')
    return value + 1
