"""Lets a test call the launcher's code for RabbitMQ's books: a JSON line in, one out."""

import base64
import json
import sys
import time

from kombu.message import Message
from redis import Redis

from arpeggio_launcher.connections.redis_errors import REDIS_ERRORS
from arpeggio_launcher.consuming.in_flight_record import InFlightRecord
from arpeggio_launcher.consuming.record_entries import tag_of
from arpeggio_launcher.on_rabbitmq.held_messages import HeldMessages
from arpeggio_launcher.on_rabbitmq.rabbit_record import Batching, RabbitRecord, Verdict
from arpeggio_launcher.pod import Pod


def delivered(text, queue, is_again):
    envelope = json.loads(text)
    route = envelope['properties'].get('delivery_info', {})
    return Message(
        base64.b64decode(envelope['body']),
        content_type=envelope['content-type'],
        content_encoding=envelope['content-encoding'],
        headers=envelope['headers'],
        delivery_info={**route, 'redelivered': is_again, 'arpeggio_queue': queue},
    )


def books_of(kind, url, pod_uid, prefix):
    client = Redis.from_url(url)
    start = client.incr(f'{prefix}arp:i:{pod_uid}')
    books = kind(client, prefix, Pod({'ARPEGGIO_POD_UID': pod_uid}), start, json.dumps({'broker': 'RabbitMQ'}))
    client.hset(*books.enlisting)
    return books


class Current:
    def __init__(self, url, pod_uid, prefix):
        self.books = books_of(InFlightRecord, url, pod_uid, prefix)
        batching = Batching(['work', 'audit'], permit_seconds=600)
        self.record = RabbitRecord(self.books, pod_uid, 'celery-task-meta-', batching)

    def take(self, text, queue, is_again, is_channel_dead):
        message = delivered(text, queue, is_again)
        answer = self.record.enter(message, queue)
        if answer.verdict is Verdict.UNSURE:
            if is_channel_dead:
                return 'Ended'
            answer = self.record.enter(message, queue, answer.copies)
        return answer.verdict.value

    def finish(self, text, seconds, queue):
        self.record.finish(self.record.tag_for(delivered(text, queue, False), queue), seconds)

    def release(self, text):
        self.record.release(tag_of(delivered(text, '', False)))

    def compare(self):
        self.books.client.hsetnx(*self.books.enlisting)  # As the report before it does.
        self.record.compare()


class Channel:
    """Answers a probe at once, unless its connection has broken unnoticed."""

    connection = 'open'
    is_dead = False

    def __init__(self):
        self.callbacks = {}

    def send_method(self, *_):
        if not self.is_dead:
            self.callbacks.clear()


class Busy(Current):
    """A worker to which messages come in quick succession. Its permit changes only with a batch."""

    def __init__(self, url, pod_uid, prefix):
        super().__init__(url, pod_uid, prefix)
        self.held, self.channel, self.messages = HeldMessages(self.record, 10), Channel(), {}
        self.held._batcher._last_delivery_at = time.monotonic()

    def take(self, text, queue, is_again, is_channel_dead):
        message = self.messages[queue, text] = delivered(text, queue, is_again)
        message.channel, self.channel.is_dead = self.channel, is_channel_dead
        return self.held.enter(message, queue, may_batch=True).verdict.value

    def finish(self, text, seconds, queue):
        if seconds:
            self.held.acknowledge(lambda *_: None, self.messages[queue, text])
        else:
            self.held.reject(lambda *_: None, self.messages[queue, text], requeue=True)

    def release(self, text):
        self.held.release(self.messages['work', text])


workers = {}
for line in sys.stdin:
    name, method, *values = json.loads(line)
    try:
        if method in ('Current', 'Busy'):
            workers[name] = globals()[method](*values)
            answer = {'value': workers[name].books.messages_key}
        else:
            answer = {'value': getattr(workers[name], method)(*values)}
    except REDIS_ERRORS as error:
        answer = {'error': str(error)}
    print(json.dumps(answer), flush=True)
