"""The deadlines of waits for RabbitMQ. The server is one end of a socket pair."""

import socket
import threading
from types import SimpleNamespace

import pytest
from amqp import Connection, spec
from amqp.abstract_channel import AbstractChannel
from amqp.exceptions import RecoverableConnectionError
from amqp.method_framing import frame_handler
from amqp.transport import TCPTransport

from arpeggio_launcher.connections.addresses import addresses_of
from arpeggio_launcher.on_rabbitmq import deadlines
from arpeggio_launcher.sending import alarms

UNBLOCKED = bytes.fromhex('01 0000 00000004 000a003d ce')
URL = 'amqp://broker'


@pytest.fixture
def link(monkeypatch):
    monkeypatch.setattr(deadlines, 'SILENCE_SECONDS', 0.05)
    ours, server = socket.socketpair()
    connection = Connection()
    connection.heartbeat, connection.transport = 0, TCPTransport('broker')
    connection.transport.sock, connection.transport.connected = ours, True
    connection.transport._setup_transport()
    connection.on_inbound_frame = frame_handler(connection, connection.on_inbound_method)
    client = SimpleNamespace(hostname='broker', port=None, virtual_host='/', connect_timeout=None)
    deadlines.connect_with_deadline(addresses_of(URL), lambda _: connection, SimpleNamespace(client=client))
    with ours, server:
        yield connection, server
    alarms.report_alarm(is_on=False)


def wait(connection, **options):
    deadlines.wait_with_deadline(AbstractChannel.wait, connection, spec.Connection.Unblocked, **options)


def block(connection):
    deadlines.mark_blocked(True, lambda _: None, connection)


def test_a_wait_for_a_rabbitmq_that_does_not_reply_raises_and_closes_the_connection(link):
    connection, server = link
    with pytest.raises(RecoverableConnectionError, match='has not replied'):
        wait(connection)
    assert server.recv(1) == b''


def test_a_timeout_given_by_the_caller_replaces_the_default_timeout_for_a_rabbitmq_reply(link):
    with pytest.raises(socket.timeout):
        wait(link[0], timeout=0.01)


def test_a_wait_for_a_reply_does_not_time_out_while_rabbitmq_has_blocked_the_connection(link):
    connection, server = link
    block(connection)
    threading.Timer(0.3, server.send, [UNBLOCKED]).start()
    wait(connection)
    assert deadlines.has_alarm()


def test_a_wait_on_a_blocked_rabbitmq_connection_fails_once_heartbeats_are_missed(link):
    connection, _ = link
    block(connection)
    connection.heartbeat = 0.1
    with pytest.raises(RecoverableConnectionError):
        wait(connection)


def test_the_publisher_confirm_of_a_large_message_may_take_longer_than_the_usual_timeout(link):
    connection, server = link
    threading.Timer(0.3, server.send, [UNBLOCKED]).start()
    deadlines.allow_for_size(lambda channel, _: wait(channel), connection, SimpleNamespace(body=bytes(6_000_000)))


def test_drain_events_does_not_block_on_a_partly_received_amqp_frame(link):
    connection, server = link
    server.send(UNBLOCKED[:9])
    with pytest.raises(socket.timeout):
        connection.drain_events(timeout=0)
    server.send(UNBLOCKED[9:])
    wait(connection)


def test_a_resource_alarm_of_another_rabbitmq_is_not_reported_as_an_alarm_of_the_workers_own_broker():
    block(Connection())
    assert not alarms.is_alarm_reported()
