"""A healthy app. It appends what its calls do to the file `ledger` in SHOP_FOLDER, where other files set its faults."""

import os
import time
from pathlib import Path

from celery import Celery

app = Celery('shop')
# Otherwise a native worker keeps calls waiting behind a slow one, although its sibling is idle.
app.conf.worker_prefetch_multiplier = 1
FOLDER = Path(os.environ['SHOP_FOLDER'])


def record(event, call):
    with open(FOLDER / 'ledger', 'a') as file:
        file.write(f'{event} {call}\n')


@app.task(name='ingest', ignore_result=True, acks_late=True)
def ingest(call, tenant, document):
    record('began', call)
    while call.startswith('slow') and (FOLDER / 'gate').exists():
        time.sleep(0.2)
    if (FOLDER / 'outage').exists():
        record('failed', call)
        raise ConnectionRefusedError(111, 'Connection refused')
    if tenant == 'bad':
        record('failed', call)
        raise ValueError('no such currency')
    record('succeeded', call)


@app.task(name='confirm', ignore_result=True)
def confirm(call):
    record('confirmed', call)
