"""What a worker on RabbitMQ waits for between two tasks. Redis is a stub that counts, delays and fails calls."""

import json
import threading
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace
from unittest.mock import MagicMock

import pytest
from celery.worker import state
from kombu.message import Message
from redis.exceptions import RedisError

from arpeggio_launcher import shared_with_operator as shared
from arpeggio_launcher.consuming.message_origin import ORIGIN
from arpeggio_launcher.on_rabbitmq.held_messages import HeldMessages
from arpeggio_launcher.on_rabbitmq.keyed_intake import KeyedIntake
from arpeggio_launcher.on_rabbitmq.paced_messages import PacedMessages
from arpeggio_launcher.on_rabbitmq.rabbit_record import Batching, RabbitRecord
from arpeggio_launcher.on_rabbitmq.record_batcher import RecordBatcher

REPLIES = {
    shared.RECORD_ON_RABBIT_LUA: ('begun', b'{"queues": ["work"], "withdrawn": [], "lastCopy": ""}'),
    shared.FINISH_ON_RABBIT_LUA: ('ended', 1),
    shared.TAKE_FROM_RABBIT_LUA: ('claim', b'[{"verdict": "Run"}]'),
}


class Redis:
    def __init__(self):
        self.calls, self.taken, self.before_reply = [], 0, []
        self.in_flight = MagicMock(client=self, prefix='', incarnation='pod.1')

    def register_script(self, script):
        def run(**call):
            (name, reply), request = REPLIES[script], json.loads(call['args'][1])
            if self.before_reply:
                self.before_reply.pop()()
            self.calls.append(' '.join([name, *(each['tag'][:-2] for each in request['messages'])]))
            self.taken += request.get('taken', {}).get('work', 0)
            return reply

        return run


class Worker:
    """Has a permit, and RabbitMQ has answered its probe."""

    def __init__(self):
        self.redis, self.messages = Redis(), {}
        self.record = RabbitRecord(self.redis.in_flight, 'pod', '', Batching(['work'], permit_seconds=600))
        self.held = HeldMessages(self.record, 10)
        self.channel = SimpleNamespace(connection='open', callbacks={}, send_method=lambda *_: None)
        self.record.renew_permit()
        self.begin('first')
        self.channel.callbacks.clear()
        self.redis.calls.clear()

    def begin(self, name):
        self.messages[name] = Message(b'', headers={'id': name}, channel=self.channel)
        assert self.held.enter(self.messages[name], 'work', may_batch=True).verdict.is_entered

    def end(self, name):
        self.held.acknowledge(lambda *_: None, self.messages[name])


@pytest.fixture
def worker(monkeypatch):
    monkeypatch.setattr(RecordBatcher, 'schedule_flush', lambda _: None)
    return Worker()


@pytest.mark.parametrize(('seconds', 'calls'), [(1, ['begun']), (61, ['begun', 'claim a'])])
def test_a_rabbitmq_worker_waits_for_redis_before_a_task_only_if_its_last_check_is_long_past(worker, seconds, calls):
    permit = worker.record.permit
    worker.record.permit = permit._replace(expires_at=permit.expires_at - 600 - seconds)
    worker.begin('a')
    assert worker.redis.calls == calls


def test_tasks_that_start_or_end_while_a_rabbitmq_worker_writes_to_redis_are_recorded_in_the_next_write(worker):
    def meanwhile():
        worker.end('b')
        worker.begin('b')
        worker.begin('c')

    worker.begin('a')
    worker.end('a')
    worker.begin('b')
    with ThreadPoolExecutor() as loop:
        worker.redis.before_reply.append(lambda: loop.submit(meanwhile).result(timeout=30))
        worker.record.flush_in_background()
    worker.record.flush()
    assert (worker.redis.calls, worker.redis.taken) == (['ended a', 'begun b', 'ended b', 'begun b c'], 4)


def test_a_rabbitmq_worker_records_the_requeue_of_a_task_in_redis_only_after_the_start_of_that_task(worker):
    is_waiting, wait = threading.Event(), worker.record._written.wait
    worker.record._written.wait = lambda *args: is_waiting.set() or wait(*args)
    worker.begin('a')
    with ThreadPoolExecutor() as loop:
        worker.redis.before_reply.append(lambda: loop.submit(worker.record.finish, 'a.0', 0) and is_waiting.wait(30))
        worker.record.flush_in_background()
    assert worker.redis.calls == ['begun a', 'ended a']


def test_a_rabbitmq_worker_repeats_a_failed_write_to_redis_before_it_starts_the_next_task(worker):
    worker.begin('a')
    worker.end('a')
    worker.begin('b')
    worker.redis.before_reply.append(MagicMock(side_effect=RedisError))
    with pytest.raises(RedisError):
        worker.record.flush_in_background()
    worker.begin('c')
    assert worker.redis.calls == ['ended a', 'begun b', 'claim c']


@pytest.mark.parametrize(('keyed_queues', 'expected'), [('none', 'ab'), ('empty', 'ab'), ('waiting', 'a')])
def test_the_oldest_prefetched_message_gets_a_free_worker_slot_unless_messages_wait_in_per_key_queues(
    pod_with, monkeypatch, keyed_queues, expected
):
    monkeypatch.setattr(state, 'reserved_requests', set())
    monkeypatch.setattr('arpeggio_launcher.on_rabbitmq.keyed_intake.keyed_queues_of', lambda *_: ['keyed'])
    monkeypatch.setattr('arpeggio_launcher.on_rabbitmq.keyed_intake.KeyedMessages', MagicMock())
    intake = KeyedIntake(pod_with(), Redis().in_flight, MagicMock(), MagicMock(), MagicMock(), '')
    consumer, begun = MagicMock(), []
    consumer.timer.call_after = lambda seconds, call, args: seconds or call(*args)
    intake._consumer, intake._subscriptions.consumer, intake._dispatch = consumer, consumer.task_consumer, begun.append
    intake.slots = lambda: 1
    intake._paced = PacedMessages(consumer.timer, intake._take)
    if keyed_queues != 'none':
        intake._fetcher = SimpleNamespace(is_idle=lambda: keyed_queues == 'empty')
    for name in 'abc':
        request = MagicMock(id=name, message=Message(b'', headers={'id': name}, channel=MagicMock()))
        request.acknowledged, request.message.delivery_info = False, {ORIGIN: 'work'}
        state.reserved_requests.add(request)
        intake._take(request)
    state.reserved_requests.remove(begun[0])
    intake.refill_after(intake.held.remove, begun[0].message)
    assert ''.join(each.id for each in begun) == expected
