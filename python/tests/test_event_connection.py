"""Runs one pass of the loop that Celery uses with gevent and eventlet, with the launcher's patches for RabbitMQ."""

import threading
from unittest.mock import MagicMock

import pytest
from celery import bootsteps
from celery.worker import loops
from celery.worker.consumer.tasks import Tasks

from arpeggio_launcher.celery_replacements import _on_rabbitmq
from arpeggio_launcher.replacing import replace_all


@pytest.fixture
def consumer():
    undo = replace_all([each for each in _on_rabbitmq(MagicMock()) if each.target.startswith('celery.')])
    consumer = MagicMock()
    consumer.event_dispatcher.mutex = threading.Lock()
    Tasks(consumer).start(consumer)
    yield consumer
    undo()


@pytest.mark.parametrize(('condition', 'reads'), [('idle', 1), ('publishing', 0), ('broken', 0)])
def test_the_loop_reads_the_event_connection_only_while_it_is_open_and_idle(consumer, condition, reads):
    events, blueprint = consumer.event_dispatcher, MagicMock(state=bootsteps.RUN)
    events.connection.connected = condition != 'broken'
    if condition == 'publishing':
        events.mutex.acquire()
    consumer.connection.drain_events = lambda **_: setattr(blueprint, 'state', bootsteps.CLOSE)
    loops.synloop(consumer, consumer.connection, MagicMock(), blueprint, None, MagicMock(), 30, None)
    assert events.connection.drain_events.call_count == reads


def test_the_task_connection_is_drained_while_an_event_is_published(consumer):
    with consumer.event_dispatcher.mutex:
        loops._quick_drain(consumer.connection)
    consumer.connection.drain_events.assert_called_once()
