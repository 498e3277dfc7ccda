"""Lets a test call the launcher's code for taking messages from Redis: one JSON line in, one out."""

import json
import sys

from arpeggio_launcher.connections.redis_errors import REDIS_ERRORS
from arpeggio_launcher.connections.servers import Servers
from arpeggio_launcher.consuming.in_flight_record import open_in_flight_record
from arpeggio_launcher.on_redis.held_messages import HeldMessages
from arpeggio_launcher.pod import Pod
from arpeggio_launcher.shared_with_operator import TAKE_FROM_REDIS_LUA

STEPS = ['', '\x06\x163', '\x06\x166', '\x06\x169']
workers = {}


class Worker:
    def __init__(self, url, pod_uid, queues):
        env = {'ARPEGGIO_POD_UID': pod_uid, 'ARPEGGIO_QUEUES': ','.join(queues), 'CELERY_BROKER_URL': url}
        pod = Pod(env)
        self.in_flight = open_in_flight_record(pod, Servers(pod, env))
        self.held = HeldMessages(self.in_flight)
        self.queues = queues

    def claim(self, most, at_work, ended=()):
        self.held.compare_record(list_of)
        self.in_flight.to_remove.update(ended)
        inputs = self.held.build_request(self.queues, STEPS, most, at_work, False, ended)
        pool = self.in_flight.client.connection_pool
        connection = pool.get_connection()
        try:
            connection.send_command('EVAL', TAKE_FROM_REDIS_LUA, *inputs)
            messages, facts = self.held.read(self.held.request, connection.read_response())
        except REDIS_ERRORS:
            self.held.abandon_request()
            raise
        finally:
            pool.release(connection)
        return {'facts': facts, 'taken': [{**each._asdict(), 'text': each.text.decode()} for each in messages]}

    def end_and_claim(self, ended, most):
        return {**self.claim(most, 0, ended), 'unconfirmed': sorted(self.in_flight.to_remove)}

    def end(self, tags):
        for tag in tags:
            self.in_flight.forget(tag)

    def hand_back(self, tags):
        self.held.abandon(tags)
        self.held.compare_record(list_of)

    def close(self):
        self.in_flight.client.connection_pool.disconnect()


def list_of(queue, text):
    priority = json.loads(text).get('properties', {}).get('priority', 0) if text.startswith(b'{') else 0
    return queue + STEPS[priority // 3]


def answer(call):
    if call['do'] == 'open':
        worker = workers[call['worker']] = Worker(*call['with'])
        return {'incarnation': worker.in_flight.incarnation, 'book': worker.in_flight.messages_key}
    return getattr(workers[call['worker']], call['do'])(*call['with'])


for line in sys.stdin:
    try:
        print(json.dumps({'value': answer(json.loads(line))}), flush=True)
    except REDIS_ERRORS as error:
        print(json.dumps({'error': str(error)}), flush=True)
