"""Ten ordinary entries. Each task carries the name of its entry and the time at which it was sent."""

import time
from datetime import timedelta

from celery import Celery
from celery.beat import BeatLazyFunc
from celery.schedules import crontab

app = Celery('shop')
app.conf.timezone = 'Europe/Berlin'
# No worker takes from this queue, so it keeps every message for the judge.
app.conf.task_default_queue = 'sent'


@app.task
def note(entry: str, at: float) -> None:
    pass


# `entries` in `check-beat.ts` says the same.
schedules = {
    'every-2s': 2,
    'every-10s': 10.0,
    'every-30s': timedelta(seconds=30),
    'every-1m': timedelta(minutes=1),
    'every-3m': timedelta(minutes=3),
    'minutes': crontab(),
    'even-minutes': crontab(minute='*/2'),
    'odd-minutes': crontab(minute='1-59/2'),
    'third-minutes': crontab(minute=list(range(0, 60, 3)), day_of_week='sun-sat'),
    'fifth-minutes': crontab(minute='*/5', hour='0-23'),
}
app.conf.beat_schedule = {
    name: {'task': 'shop.note', 'schedule': schedule, 'args': [name], 'kwargs': {'at': BeatLazyFunc(time.time)}}
    for name, schedule in schedules.items()
}
