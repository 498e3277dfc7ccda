"""Delivers a batched call that RabbitMQ sent before the intake had cancelled its subscriptions."""

from unittest.mock import MagicMock

from arpeggio_launcher.consuming import running_tasks
from arpeggio_launcher.consuming.message_origin import ORIGIN
from arpeggio_launcher.on_rabbitmq.intake import RabbitIntake


def test_a_celery_batches_call_from_rabbitmq_waits_until_a_pool_process_has_started(monkeypatch):
    monkeypatch.setattr(running_tasks, 'batched_tasks', {'embed'})
    monkeypatch.setattr('arpeggio_launcher.on_rabbitmq.intake.RabbitRecord', MagicMock())
    pod = MagicMock(options={}, queues=['celery'], slots=1, prefetch=2)
    intake = RabbitIntake(pod, MagicMock(), MagicMock(), MagicMock(waiting=[]), '')
    dispatched = []
    intake._enter, intake._dispatch = lambda *_: True, dispatched.append
    message = MagicMock(spec=['channel', 'headers', 'properties'], headers={}, properties={})
    message.delivery_info = {ORIGIN: 'celery'}
    request = MagicMock(acknowledged=False, message=message)
    request.task.name = 'embed'

    intake.slots = lambda: 0
    intake._take(request)
    assert dispatched == []

    intake.slots = lambda: 1
    intake._retry_waiting()
    assert dispatched == [request]
