from types import SimpleNamespace

import pytest
from kombu.message import Message

from arpeggio_launcher.on_rabbitmq.held_messages import HeldMessages


class InFlightRecord:
    """Keeps what it is told to prolong."""

    prolonged = None

    def call_under(self, tag):
        return tag + '#digest'

    def release(self, tag):
        pass

    def finish_batched(self, tag, seconds):
        return False

    def finish(self, tag, seconds):
        pass

    def prolong(self, ended, seconds):
        self.prolonged = [tag for tag, _ in ended]


@pytest.mark.parametrize(('done_seconds', 'over'), [(10, ['long.0']), (0, [])])
def test_a_lost_rabbitmq_connection_does_not_mark_a_long_task_that_was_handed_on_as_finished(done_seconds, over):
    in_flight = InFlightRecord()
    held = HeldMessages(in_flight, 10)
    message = Message(b'', channel=SimpleNamespace(no_ack_consumers=None, basic_ack=lambda *_, **__: None))
    message.record_tag = 'long.0'
    held.release(message)
    held.remove(message, done_seconds)
    held.mark_acks_unconfirmed()
    assert in_flight.prolonged == over


@pytest.mark.parametrize(
    ('is_shutdown', 'connection', 'acks'), [(True, 'open', 1), (True, None, 0), (False, 'open', 0)]
)
def test_a_worker_sends_a_pending_ack_to_rabbitmq_only_while_it_shuts_down(is_shutdown, connection, acks):
    held = HeldMessages(InFlightRecord(), 10)
    message = Message(b'', channel=SimpleNamespace(connection=connection))
    message.record_tag = 'short.0'
    held.expect(SimpleNamespace(message=message), returns=False)
    held.settle_expected(is_shutdown)
    sent = []
    held.acknowledge(lambda *args: sent.append(args), message)
    assert len(sent) == acks
