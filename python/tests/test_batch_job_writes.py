"""Gives batches to a real prefork pool, whose loop the test drives."""

import time
from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from celery.concurrency.asynpool import AsynPool
from kombu.asynchronous import Hub

from arpeggio_launcher.batching import batcher as batcher_module
from arpeggio_launcher.batching.batcher import Batcher


@pytest.fixture
def loop(monkeypatch):
    hub, pool = Hub(), AsynPool(1, threads=False, synack=False, semaphore=None)
    pool.register_with_event_loop(hub)
    batcher = Batcher(*[Mock()] * 5)
    batcher._worker = SimpleNamespace(consumer=SimpleNamespace(hub=hub, timer=hub.timer, event_dispatcher=None))
    monkeypatch.setattr(batcher, '_apply_marks', Mock())
    monkeypatch.setattr(batcher, '_take', lambda: [Mock(revoked=bool), Mock(revoked=bool)])

    def start_batch(size):
        """The job of this batch returns the length of its argument."""
        jobs = []
        batch = Mock(submit=lambda *_, **__: jobs.append(pool.apply_async(len, ('x' * size,))))
        monkeypatch.setattr(batcher_module, 'RunningBatch', lambda *_: batch)
        batcher.execute_using_pool(SimpleNamespace(_pool=pool, uses_semaphore=True))
        return jobs[0]

    def run_until(condition):
        deadline = time.monotonic() + 60
        while not condition():
            assert time.monotonic() < deadline
            hub.run_once()

    try:
        run_until(lambda: pool._all_inqueues)
        yield SimpleNamespace(pool=pool, start_batch=start_batch, run_until=run_until)
    finally:
        pool.terminate()
        hub.close()


def test_an_idle_process_gets_its_batch_at_once(loop):
    job = loop.start_batch(3)

    assert not loop.pool.outbound_buffer
    loop.run_until(job.ready)
    assert job.get() == 3


def test_batches_arrive_whole_if_they_exceed_the_pipe_or_the_process_is_busy(loop):
    sizes = [1_000_000, 1, 70_000]
    jobs = [loop.start_batch(size) for size in sizes]

    loop.run_until(lambda: all(job.ready() for job in jobs))

    assert [job.get() for job in jobs] == sizes
