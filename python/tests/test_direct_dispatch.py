"""Gives jobs to a real prefork pool, whose loop the test drives."""

import time

import pytest
from celery.concurrency.asynpool import AsynPool
from kombu.asynchronous import Hub

from arpeggio_launcher.consuming.direct_dispatch import write_without_polling
from arpeggio_launcher.replacing import replace_all, wrap


@pytest.fixture
def loop():
    undo = replace_all([wrap('celery.concurrency.asynpool:AsynPool._create_write_handlers', write_without_polling)])
    hub, pool = Hub(), AsynPool(2, threads=False, synack=False, semaphore=None)
    pool.register_with_event_loop(hub)

    def run_until(condition):
        deadline = time.monotonic() + 60
        while not condition():
            assert time.monotonic() < deadline
            hub.run_once()

    run_until(lambda: len(pool._all_inqueues) == 2)
    yield hub, pool, run_until
    pool.terminate()
    hub.close()
    undo()


def test_an_idle_process_gets_its_job_before_the_loop_polls(loop):
    hub, pool, run_until = loop
    job = pool.apply_async(len, ('abc',))

    pool.on_poll_start()

    assert not pool.outbound_buffer
    assert not hub.writers
    run_until(job.ready)
    assert job.get() == 3


def test_jobs_of_any_size_arrive_whole_when_there_are_more_than_processes(loop):
    hub, pool, run_until = loop
    sizes = [0, 1_000_000, *range(3_950, 4_110, 8), 70_000, 1]
    jobs = [pool.apply_async(len, ('x' * size,)) for size in sizes]

    run_until(lambda: all(job.ready() for job in jobs))

    assert [job.get() for job in jobs] == sizes
    pool.on_poll_start()
    assert not hub.writers
