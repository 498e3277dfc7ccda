"""Ends Celery's loop while its result handler is in the middle of a report from a pool process."""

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
def test_the_worker_reads_the_rest_of_a_report_and_then_the_next(handler, cause):
    hub, (reader, writer) = Hub(), Pipe(duplex=False, rnonblock=True)
    fd, reports, dropped = reader.fileno(), [], []
    handler.fileno_to_outq = {fd: MagicMock(outq=MagicMock(_reader=reader))}
    handler.on_state_change = reports.append

    def read():
        if cause == 'shutdown':
            handler._flush_outqueue(fd, dropped.append, handler.fileno_to_outq, reports.append)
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
    assert (reports, dropped) == (['first', 'second'], [])
