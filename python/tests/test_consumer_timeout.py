"""Gives py-amqp's channel the two frames by which RabbitMQ 4.3 reports a `consumer_timeout`. Neither names it."""

import time
from typing import Callable
from unittest.mock import MagicMock

import pytest
from amqp import Channel
from amqp.exceptions import RecoverableConnectionError

from arpeggio_launcher.on_rabbitmq.keyed_intake import KeyedIntake
from arpeggio_launcher.on_rabbitmq.replacements import RabbitReplacements

CLOSED = 'PRECONDITION_FAILED - delivery acknowledgement on channel 1 timed out. Timeout value used: -1 ms.'


def patched(intake: KeyedIntake, method: str) -> Callable[..., None]:
    """The channel's method with the launcher's patch, so that a missing patch fails the test."""
    replacements = RabbitReplacements('amqp://rabbitmq', MagicMock(), MagicMock(), intake, MagicMock())
    patches = {each.target: each.make for each in replacements}
    return patches[f'kombu.transport.pyamqp:Channel.{method}'](getattr(Channel, method))


def cancel(intake: KeyedIntake, channel: Channel) -> None:
    patched(intake, '_on_basic_cancel')(channel, 'tag')


def close(intake: KeyedIntake, channel: Channel) -> None:
    patched(intake, '_on_close')(channel, 406, CLOSED, 0, 0)


@pytest.mark.parametrize('frame', [cancel, close])
@pytest.mark.parametrize(
    ('age', 'state', 'hold_seconds'),
    [
        (120, 'held', 60),
        (59, 'held', 29.5),
        (5, 'held', 600),
        (120, 'acknowledged', 600),
        (120, 'released', 600),
        (120, 'of an earlier connection', 600),
    ],
)
def test_a_worker_reconnects_and_estimates_rabbitmqs_consumer_timeout(monkeypatch, frame, age, state, hold_seconds):
    monkeypatch.setattr('arpeggio_launcher.on_rabbitmq.intake.RabbitRecord', MagicMock())
    monkeypatch.setattr('arpeggio_launcher.on_rabbitmq.keyed_intake.KeyedMessages', MagicMock())
    pod = MagicMock(options={}, queues=['celery'])
    intake = KeyedIntake(pod, MagicMock(), MagicMock(), MagicMock(), MagicMock(), '')
    channel = Channel(MagicMock(channels={}), 1)
    channel.arpeggio_delivers_tasks = True

    def request_of(age):
        return MagicMock(acknowledged=False, message=MagicMock(channel=channel, entered_at=time.monotonic() - age))

    oldest = request_of(age)
    oldest.acknowledged = state == 'acknowledged'
    if state == 'released':
        intake._released.add(oldest)
    if state == 'of an earlier connection':
        oldest.message.channel = object()
    requests = [request_of(1), oldest]
    intake._in_work = lambda: requests

    with pytest.raises(RecoverableConnectionError):
        frame(intake, channel)
    assert intake.consumer_timeout.hold_seconds == pytest.approx(hold_seconds, abs=2)
