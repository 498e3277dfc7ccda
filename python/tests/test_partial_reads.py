"""Ends Celery's loop while its result handler is in the middle of a message from a pool process."""

import os
import pickle
import struct
from unittest.mock import MagicMock

import pytest
from billiard.connection import Pipe
from celery.concurrency.asynpool import ResultHandler
from kombu.asynchronous import Hub

from arpeggio_launcher.endings.partial_reads import finish_partial_read, resume_partial_read
from arpeggio_launcher.replacing import replace_all, wrap


@pytest.fixture
def handler():
    owner = 'celery.concurrency.asynpool:ResultHandler'
    undo = replace_all(
        [wrap(f'{owner}._recv_message', resume_partial_read), wrap(f'{owner}._flush_outqueue', finish_partial_read)]
    )
    yield object.__new__(ResultHandler)
    undo()


@pytest.mark.parametrize('cause', ['shutdown', 'lost connection'])
def test_a_worker_finishes_reading_a_half_read_message_from_a_pool_process_after_its_loop_restarts(handler, cause):
    hub, (reader, writer) = Hub(), Pipe(duplex=False, rnonblock=True)
    fd, messages, dropped = reader.fileno(), [], []
    handler.fileno_to_outq = {fd: MagicMock(outq=MagicMock(_reader=reader))}
    handler.on_state_change = messages.append

    def read():
        if cause == 'shutdown':
            handler._flush_outqueue(fd, dropped.append, handler.fileno_to_outq, messages.append)
        else:
            handler.handle_event(fd)

    with reader, writer:
        body = pickle.dumps('first')
        os.write(writer.fileno(), struct.pack('!i', len(body)))
        handler.register_with_event_loop(hub)
        handler.handle_event(fd)
        hub.reset()
        read()
        os.write(writer.fileno(), body)
        read()
        writer.send('second')
        read()
        hub.close()
    assert (messages, dropped) == (['first', 'second'], [])


def test_a_worker_does_not_read_from_a_killed_pool_process_whose_file_descriptor_another_pipe_has_reused(handler):
    hub, (reader, writer) = Hub(), Pipe(duplex=False, rnonblock=True)
    other_reader, other_writer = Pipe(duplex=False, rnonblock=True)
    fd, dropped = reader.fileno(), []
    handler.fileno_to_outq = {fd: MagicMock(outq=MagicMock(_reader=reader))}
    handler.on_state_change = MagicMock()

    with reader, writer:
        os.write(writer.fileno(), struct.pack('!i', 1000))
        handler.register_with_event_loop(hub)
        handler.handle_event(fd)
        hub.remove(fd)
    with other_reader, other_writer, open(os.dup2(other_reader.fileno(), fd), 'rb', buffering=0) as reused:
        os.write(other_writer.fileno(), b'unrelated')
        handler._flush_outqueue(fd, dropped.append, handler.fileno_to_outq, handler.on_state_change)
        assert (reused.read(100), dropped) == (b'unrelated', [fd])
    hub.close()
