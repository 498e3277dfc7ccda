"""A worker knows the queue of a message whose routing key is not that queue's name."""

import json
from unittest.mock import MagicMock, Mock

import pytest
from celery import Celery
from celery.worker import state
from celery.worker.request import Request
from kombu import Connection, Consumer, Exchange, Queue

from arpeggio_launcher.admission import requests
from arpeggio_launcher.attempts.observer import AttemptObserver
from arpeggio_launcher.consuming.message_origin import record_origin
from arpeggio_launcher.endings.conclusion import Conclusion
from arpeggio_launcher.eta_schedule.entries import EntriesOnRedis
from arpeggio_launcher.liveness.lease import Lease
from arpeggio_launcher.liveness.work_done import WorkDone
from arpeggio_launcher.on_redis.intake import RedisIntake

POD = Mock(worker_pool='pool', slots=1, queues=['audio', 'video'], keeps_result_store=False)


@pytest.fixture
def call(monkeypatch):
    """A call that a topic exchange has routed to the queue `video`."""
    consume = Queue.consume
    monkeypatch.setattr(Queue, 'consume', lambda *args, **options: record_origin(consume, *args, **options))
    app, received = Celery(set_as_current=False), []
    task = app.tasks['celery.accumulate']
    queue = Queue('video', Exchange('media', 'topic'), 'media.*')
    with Connection('memory://') as connection, Consumer(connection, [queue], on_message=received.append):
        headers = {'id': 'call', 'task': task.name}
        connection.Producer().publish([[], {}, {}], exchange='media', routing_key='media.video', headers=headers)
        connection.drain_events(timeout=5)
        yield Request(received[0], app=app, task=task)
        received[0].ack()


@pytest.fixture
def intake(monkeypatch):
    monkeypatch.setattr('arpeggio_launcher.on_redis.intake.HeldMessages', Mock())
    return RedisIntake(POD, MagicMock(), Mock(queue_rules={'video': b'0 1'}), Mock(), Mock(), Mock())


def test_the_rules_of_its_queue_apply_to_a_call(call, intake):
    assert intake.is_limited(call)


def test_a_poison_message_becomes_a_dead_letter_of_its_queue(call, intake, monkeypatch):
    keep = Mock()
    monkeypatch.setattr(requests, 'keep_dead_letter', keep)
    admission = Mock(intake=intake, in_flight=Mock(entry_of=lambda _: b'[{}, "media", "media.video"]'))
    requests.Admission._keep_dead_letter(admission, call, ValueError('killed its worker'))
    assert keep.call_args[0][1] == 'video'


def test_a_task_that_is_acknowledged_early_keeps_counting_for_its_queue(call, intake):
    conclusion = Mock(intake=intake)
    call.time_start = 1.0
    Conclusion.expect_settlement(conclusion, call, returns=False)
    assert conclusion.early.mark_acknowledged.call_args[0][1] == 'video'


def test_an_attempt_event_names_the_queue(call):
    observer = Mock(_first_event=lambda _id, _task, queue, _fields: {'queue': queue})
    assert AttemptObserver._attempt_of(observer, call).event['queue'] == 'video'


def test_the_lease_names_the_queue_of_a_task_that_was_acknowledged_early(call, intake, monkeypatch):
    call.acknowledged = True
    monkeypatch.setattr(state, 'active_requests', {call})
    instructions, isolation = Mock(is_cordoned=bool, down_server=None), Mock(room=lambda: None)
    lease = Lease(POD, Mock(), instructions, intake, isolation, WorkDone(), Mock(report=dict))
    assert json.loads(lease._report())['early'] == ['video']


def test_a_delayed_message_is_scheduled_for_its_queue_unless_that_is_a_broadcast_queue(call):
    channel = call.message.channel = Mock(_fanout_queues={}, _q_for_pri=lambda queue, _: f'{queue}:3')
    entries = EntriesOnRedis(POD.queues, 'shop:')
    assert entries.entry_for(call)[:2] == ('video', 'shop:video:3')
    channel._fanout_queues['video'] = ('media', '')
    assert entries.entry_for(call) is None
