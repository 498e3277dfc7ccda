"""The thread that publishes events and replies to RabbitMQ."""

import threading

from kombu import Connection, Producer

from arpeggio_launcher.on_rabbitmq import background_publisher
from arpeggio_launcher.on_rabbitmq.background_publisher import BackgroundPublisher


def test_the_event_publisher_logs_a_refused_connection_once_and_sends_its_messages_later(monkeypatch):
    lines, sent, is_done = [], [], threading.Event()
    errors = [OSError('connection limit is reached')] * 5

    def publish_batch(publisher):
        if errors:
            raise errors.pop()
        sent.extend(each.body for each in publisher._batch)
        is_done.set()

    monkeypatch.setattr(background_publisher, 'RETRY_SECONDS', 0)
    monkeypatch.setattr(background_publisher, 'log', lines.append)
    monkeypatch.setattr(BackgroundPublisher, '_publish_batch', publish_batch)
    publisher = BackgroundPublisher(Connection('memory://localhost'))
    publisher.publish(1, 'json', exchange='events')
    assert is_done.wait(30)
    publisher.close(30)
    assert sent == ['1']
    assert len(lines) == 1
    assert 'connection limit is reached' in lines[0]


def test_the_event_publisher_logs_and_drops_a_message_that_cannot_be_sent_and_sends_later_ones(monkeypatch):
    lines, is_sent = [], threading.Event()

    def publish(_producer, _body, exchange, **_):
        if exchange == 'bad':
            raise ValueError('the routing key is too long')
        is_sent.set()

    monkeypatch.setattr(background_publisher, 'RETRY_SECONDS', 0.01)
    monkeypatch.setattr(background_publisher, 'log', lines.append)
    monkeypatch.setattr(Producer, 'publish', publish)
    publisher = BackgroundPublisher(Connection('memory://localhost'))
    publisher.publish(1, 'json', exchange='bad')
    publisher.publish(2, 'json', exchange='good')
    assert is_sent.wait(30)
    publisher.close(30)
    assert 'are dropped: ValueError' in lines[-1]


def test_the_event_publisher_logs_only_once_that_its_full_buffer_drops_the_oldest_messages(monkeypatch):
    lines = []
    monkeypatch.setattr(background_publisher, 'MAX_WAITING_BYTES', 1)
    monkeypatch.setattr(background_publisher, 'log', lines.append)
    monkeypatch.setattr(BackgroundPublisher, '_publish_until_closed', lambda _: None)
    publisher = BackgroundPublisher(Connection('memory://localhost'))
    for _ in range(5):
        publisher.publish(1, 'json', exchange='events')
    assert len(lines) == 1
    assert 'the oldest are dropped' in lines[0]
