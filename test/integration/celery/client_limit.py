"""A task that needs no Redis itself, and has a time limit."""

from celery import Celery

app = Celery('client_limit')


@app.task(name='square', time_limit=4, soft_time_limit=3)
def square(n):
    return n * n
