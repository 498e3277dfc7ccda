from types import SimpleNamespace

import pytest
from celery import Celery
from kombu import Connection

from arpeggio_launcher.sending.retrying_publisher import RetryingPublisher

OWN = 'amqp://rabbit.invalid/shop'


@pytest.mark.parametrize(
    ('url', 'app_retries', 'options', 'is_patient'),
    [
        (OWN, True, {}, True),
        (OWN, True, {'retry': False}, False),
        ('amqp://rabbit.invalid:5672/shop', True, {}, True),
        (OWN, False, {}, False),
        (OWN, False, {'retry': True}, True),
        ('amqp://rabbit.invalid/other', True, {}, False),
    ],
)
def test_a_publish_waits_for_the_workers_own_broker_only_if_retry_is_enabled(url, app_retries, options, is_patient):
    app = Celery(set_as_current=False)
    app.conf.task_publish_retry = app_retries
    sending = RetryingPublisher(None, OWN, None)
    sending.publish = lambda *_: 'retried'
    send = sending.make_sender(lambda _: lambda producer, **_options: producer.publish('body'), app.amqp)
    given = SimpleNamespace(connection=Connection(url), publish=lambda _: 'sent once')
    assert send(given, **options) == ('retried' if is_patient else 'sent once')


@pytest.mark.parametrize(
    ('own', 'url', 'is_patient'),
    [
        ('redis://redis.invalid/0', 'redis://redis.invalid/0', True),
        ('redis://redis.invalid/0', 'redis://other.invalid/0', False),
        ('redis://redis.invalid/0', OWN, False),
        ('sentinel://a.invalid:26379/0;sentinel://b.invalid:26379/0', 'sentinel://b.invalid:26379/0', True),
    ],
)
def test_a_worker_on_redis_does_not_keep_retrying_a_publish_to_a_different_broker(own, url, is_patient):
    amqp = Celery(set_as_current=False).amqp
    send = RetryingPublisher(None, own, None).make_sender(lambda _: lambda producer, **_options: producer, amqp)
    given = SimpleNamespace(connection=Connection(url))
    assert (send(given) is not given) == is_patient
