"""An ordinary Celery client. It reads one JSON request a line, and answers each with one line."""

import json
import os
import sys
from datetime import datetime, timedelta, timezone

from celery import Celery, chord, signals
from celery.beat import ScheduleEntry, Scheduler

prefix = {'global_keyprefix': os.environ['KEY_PREFIX']} if os.environ['KEY_PREFIX'] else {}
app = Celery('client')
app.conf.update(
    task_default_queue=os.environ['QUEUE'], broker_transport_options=prefix, result_backend_transport_options=prefix
)
# The call that is being sent. An `expires` in the past would make RabbitMQ drop it, so only its header is changed.
current = {}


@signals.before_task_publish.connect
def expire(headers, **_):
    if headers['id'] == current['id'] and current['isExpired']:
        headers['expires'] = '2020-01-01T00:00:00+00:00'


def send(call):
    task, args, kwargs, task_id = call['task'], [call['cell'], call['ending']], {'run': call['run']}, call['id']
    current.update(call)
    signature = app.signature(task, args, kwargs, task_id=task_id)
    follower = app.signature('echo', task_id=f'{task_id}:next')
    entry = ScheduleEntry(task, task, args=args, kwargs=kwargs, options={'task_id': task_id}, schedule=60, app=app)
    ways = {
        'delay': signature.delay,
        'send_task': lambda: app.send_task(task, args, kwargs, task_id=task_id),
        'countdown': lambda: signature.apply_async(countdown=2),
        'eta': lambda: signature.apply_async(eta=datetime.now(timezone.utc) + timedelta(seconds=2)),
        'chain': lambda: (signature | follower).delay(),
        'chord': lambda: chord([signature, app.signature('echo', ['beside'])], follower).delay(),
        'beat': lambda: Scheduler(app, lazy=True).apply_async(entry),
    }
    ways[call['way']]()


def outcome(task_id):
    meta = app.backend.get_task_meta(task_id, cache=False)
    result = meta['result']
    return [meta['status'], str(result) if isinstance(result, Exception) else result]


for line in sys.stdin:
    name, items = json.loads(line)
    answer = app.control.revoke(items) if name == 'revoke' else [globals()[name](item) for item in items]
    print(json.dumps(answer), flush=True)
