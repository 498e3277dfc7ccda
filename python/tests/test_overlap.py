import gc
import os
import weakref
from types import SimpleNamespace
from unittest.mock import MagicMock, Mock

import pytest
from celery import Celery
from celery.worker import state

from arpeggio_launcher.batching.overlap import Overlap
from arpeggio_launcher.consuming.call_state import state_of
from arpeggio_launcher.large_values.memory_files import OUTPUT
from arpeggio_launcher.shared_with_operator import BATCH_HEADER, ON_LOST_HEADER


class Batch:
    def __init__(self, task, headers):
        self.task, self.request_dict, self.delivery_info = task, {BATCH_HEADER: task.name, **headers}, {}

    def on_accepted(self):
        state_of(self).overlap.on_start(self)

    def on_success(self, outcome):
        state_of(self).overlap.defers_end(self, outcome)


@pytest.fixture
def worker():
    """A worker whose latest batch was short. `pass_time` runs its timers once."""
    timers, pod = [], SimpleNamespace(slots=1, keeps_result_store=False)
    overlap, celery_worker = Overlap(pod, MagicMock(), Mock(), Mock(), Mock()), Mock()
    celery_worker.consumer.timer.call_after = lambda _, call, args: timers.append((call, args))

    app = Celery(set_as_current=False)

    @app.task(name='infer', acks_late=True, shared=False, lazy=False)
    def infer():
        pass

    def start(**headers):
        batch = Batch(infer, headers)
        state.reserved_requests.add(batch)
        overlap.watch_batch(lambda *_: None, celery_worker, batch)
        batch.on_accepted()
        return batch

    def pass_time():
        for _ in range(len(timers)):
            call, args = timers.pop(0)
            call(*args)

    start().on_success((0, None, 0.05))
    yield SimpleNamespace(start=start, pass_time=pass_time)
    state.reserved_requests.clear()


def test_the_file_of_a_batch_that_never_returns_is_freed_without_a_further_batch(worker):
    batch = worker.start()
    path, inode = batch.delivery_info[OUTPUT]
    worker.pass_time()
    assert os.stat(path).st_ino == inode
    state.reserved_requests.remove(batch)  # As after a time limit.
    worker.pass_time()
    assert not os.path.exists(path)


def test_a_batch_that_must_not_run_twice_stores_its_result_before_another_can_kill_the_pod(worker):
    assert OUTPUT not in worker.start(**{ON_LOST_HEADER: 'Fail'}).delivery_info


def test_an_ended_batch_is_freed_without_the_cycle_collector(worker):
    gc.disable()
    try:
        batch = worker.start()
        batch.on_success((0, None, 0.05))
        state.reserved_requests.remove(batch)
        worker.pass_time()
        batch = weakref.ref(batch)
        assert batch() is None
    finally:
        gc.enable()
