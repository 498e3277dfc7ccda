"""The app of `driven.py`, with tasks that count the round trips from their return until their result is stored."""

import base64
import json
import re
import socket
from unittest.mock import patch

from celery import current_task, signals
from celery.backends.redis import RedisBackend
from celery.exceptions import SoftTimeLimitExceeded
from driven import app, drain, notes, until

send, receive = socket.socket.send, socket.socket.recv


def record_key_of(uid):
    return 'arp:canvas:' + uid[:13].replace('-', '')


def counting():
    return current_task and current_task.request.get('counting')


def send_and_note(sock, *args, **kwargs):
    if counting():
        counting()['has_asked'] = True
    return send(sock, *args, **kwargs)


def receive_and_count(sock, *args):
    reply, count = receive(sock, *args), counting()
    if count and count.pop('has_asked', False):
        count['trips'] += 1
        if count['key'].startswith('lost reply') and count['trips'] == 1:
            if count['key'] == 'lost reply and record':  # As when other workers have finished the run meanwhile.
                notes.delete(record_key_of(current_task.request.arpeggio_canvas['uid']))
            raise ConnectionResetError
        if count['key'] == 'time limit' and count['trips'] == 1:
            raise SoftTimeLimitExceeded
    return reply


socket.socket.send, socket.socket.recv = send_and_note, receive_and_count


@app.task(name='counted', bind=True)
def counted(self, value, key):
    if key == 'lost reply without record':
        notes.delete(record_key_of(self.request.arpeggio_canvas['uid']))
    self.request.counting = {'key': key, 'trips': 0}
    return 'x' * 100_000 if key == 'large' else value


@app.task(name='tracked', bind=True, track_started=True)
def tracked(self, value, key):
    self.request.counting = {'key': key, 'trips': 0}
    return value


@signals.task_postrun.connect
def report(task, **_):
    count = vars(task.request).pop('counting', None)
    if count:
        notes.rpush(f'trips:{count["key"]}', count['trips'])


store_result = RedisBackend.store_result
redaction = patch.object(RedisBackend, 'store_result', lambda own, id, _, *a, **k: store_result(own, id, '*', *a, **k))


@app.task(name='redact')
def redact(is_on):
    redaction.start() if is_on else redaction.stop()


def trips_of(key, result):
    result.get(timeout=100)
    drain()
    return [int(each) for each in notes.lrange(f'trips:{key}', 0, -1)]


def written_by(queue):
    """The message and the results that a worker of this queue writes for a step, without their ids and times."""
    first = app.signature('echo', ({'größe': [1.5, None]},), queue=queue)
    parked = app.signature('echo', queue='parked', priority=4, countdown=5, headers={'own': 1})
    result = (first | parked | parked.clone())()
    broker = app.connection().default_channel.client
    until(lambda: result.parent.parent.ready())
    [key] = broker.keys('parked*')
    message = broker.rpop(key).decode()
    body = json.loads(message)['body']
    copy_id = json.loads(message)['headers']['arpeggio_step_id'][0][:13] + '-8000-8000-040000000000'
    stored = notes.mget([f'celery-task-meta-{each}' for each in (result.parent.parent.id, copy_id)])
    texts = [key.decode(), message.replace(body, base64.b64decode(body).decode()), *stored]
    return [re.sub(r'[\da-f-]{36}|\d{4}-[\dT:.+-]{20,}|gen\d+@', '', each) for each in texts]
