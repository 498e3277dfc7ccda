"""A worker outlasts a RabbitMQ queue that exists but is unavailable."""

from unittest.mock import MagicMock

import pytest
from amqp.exceptions import NotFound
from celery.worker.pidbox import Pidbox
from kombu.transport.pyamqp import Transport

from arpeggio_launcher.on_rabbitmq import unavailable_queues
from arpeggio_launcher.on_rabbitmq.control_queues import listen_under_any_name
from arpeggio_launcher.sending.retrying_publisher import RetryingPublisher

QUEUE = "queue 'jobs' in vhost 'shop'"
STOPPED = f'{QUEUE} process is stopped by supervisor'
UNAVAILABLE = [
    STOPPED,
    f"home node 'rabbit@two' of durable {QUEUE} is down or inaccessible",
    f'{QUEUE} has crashed and failed to restart',
    f'failed to perform operation on {QUEUE} due to timeout',
]


def not_found(text):
    return NotFound(f'NOT_FOUND - {text}', (50, 10), reply_code=404)


@pytest.mark.parametrize('text', UNAVAILABLE)
def test_a_worker_reconnects_while_a_rabbitmq_queue_exists_but_is_unavailable(monkeypatch, text):
    monkeypatch.setattr(unavailable_queues, 'RECONNECT_SECONDS', 0)
    with pytest.raises(Transport.connection_errors, match=text):
        unavailable_queues.reconnect_if_unavailable(MagicMock(side_effect=not_found(text)))


def publish_after(error):
    producer = MagicMock(**{'publish.side_effect': [error, 'sent']})
    return RetryingPublisher(MagicMock(), 'amqp://rabbit.invalid/shop', None).publish(producer, '', {})


@pytest.mark.parametrize('text', UNAVAILABLE)
def test_a_publish_is_retried_while_its_queue_exists_but_is_unavailable(text):
    assert publish_after(not_found(text)) == 'sent'


def test_a_publish_to_an_exchange_that_does_not_exist_fails():
    with pytest.raises(NotFound):
        publish_after(not_found("no exchange 'media' in vhost 'shop'"))


def test_a_rabbitmq_queue_that_does_not_exist_ends_the_worker_with_not_found():
    with pytest.raises(NotFound):
        unavailable_queues.reconnect_if_unavailable(MagicMock(side_effect=not_found(f'no {QUEUE}')))


def test_a_worker_listens_for_control_commands_under_another_name_while_its_pidbox_queue_is_stopped():
    pidbox, names = Pidbox(MagicMock()), []
    pidbox.node.hostname = 'celery@pod'

    def listen(node, *_):
        names.append(node.hostname)
        if node.hostname == 'celery@pod':
            raise not_found(STOPPED)

    listen_under_any_name(listen, pidbox.node, None, pidbox.on_message)
    assert names[1].startswith('celery@pod.')
    assert pidbox.node.hostname == 'celery@pod'
