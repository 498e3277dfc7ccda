import pickle
import threading
from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from celery.worker import state
from redis.exceptions import TimeoutError as RedisTimeout

from arpeggio_launcher.batching import call_marks
from arpeggio_launcher.batching.batcher import Batcher
from arpeggio_launcher.batching.journal import Journal
from arpeggio_launcher.batching.running_batch import RunningBatch
from arpeggio_launcher.consuming.batch_load import batch_load
from arpeggio_launcher.consuming.call_state import state_of
from arpeggio_launcher.user_app import time_limits


@pytest.fixture
def task():
    task = Mock(batch_size=64, time_limit=None, soft_time_limit=None)
    task.app.conf = SimpleNamespace(task_time_limit=None, task_soft_time_limit=None)
    yield task
    batch_load.sizes.pop(task.name, None)
    batch_load.reduced.pop(task.name, None)


def request_of(task):
    request = Mock(task=task, time_limits=(None, None), _payload=(0, 0, None))
    request.arpeggio_conclusion.final_hooks = None
    return request


@pytest.fixture
def job(monkeypatch, task, tmp_path):
    """A submitted batch of two calls, in a pool with the limits of `--time-limit 30 --soft-time-limit 20`."""
    requests, undecided = [request_of(task), request_of(task)], []
    batch = RunningBatch(requests, lambda _, calls: undecided.extend(each for each, _ in calls), str(tmp_path))
    monkeypatch.setattr(time_limits, '_of_worker', time_limits.TimeLimits(hard=30, soft=20))
    pool = Mock()
    batch.submit(pool, enforces_limits=True, wants_reprs=False)
    options = pool.apply_async.call_args[1]
    order = options['args'][2]
    journal = Journal(order.journal_path)
    yield SimpleNamespace(batch=batch, requests=requests, undecided=undecided, order=order, journal=journal, **options)
    journal.close()
    batch.close()


def test_each_run_has_the_whole_time_limit_of_the_workers_command_line(job):
    assert job.order.limit == 20


def test_a_call_does_not_run_again_if_its_job_ends_while_another_thread_collects_its_end(job):
    ending = threading.Thread(target=job.callback, args=(None,))

    def end_job(_):
        ending.start()
        ending.join(0.1)

    job.requests[0].on_success.side_effect = end_job
    job.journal.add('ends', pickle.dumps([(index, (0, None, 1.0), None, False) for index in (0, 1)]))
    job.batch.collect()
    ending.join()
    assert ([each.on_success.call_count for each in job.requests], job.undecided) == ([1, 1], [])


@pytest.mark.parametrize('cause', ['cancel', 'cold shutdown'])
def test_the_running_call_does_not_fail_if_the_worker_ends_the_job(job, cause, monkeypatch):
    job.journal.add('stage', [1], 0.0)
    if cause == 'cancel':
        state_of(job.requests[0]).stop_as('Requeued')
    else:
        monkeypatch.setattr(state, 'should_terminate', 1)
    job.error_callback(SimpleNamespace(exception=SystemExit()))
    job.requests[1].on_failure.assert_not_called()
    assert job.requests[1] in job.undecided


@pytest.mark.parametrize(('last', 'size'), [('Returned', 2), ('Raised', 64)])
def test_a_small_batch_that_times_out_reduces_the_size_only_if_its_calls_succeed_alone(task, last, size):
    batcher, requests = Batcher(*[Mock()] * 5), [request_of(task) for _ in range(4)]
    batcher._on_end(Mock(requests=requests, began_at=0.0, has_timed_out=True), [])
    for request, end in zip(requests, ['Returned'] * 3 + [last]):
        state_of(request).attempt = SimpleNamespace(event={'attempt': end})
    batcher._alone = requests
    batcher._judge_time_outs()
    batch_load.is_quick = True
    assert batch_load.size_of(task) == size


def test_a_silent_redis_blocks_the_loop_for_one_command_of_the_marks_and_is_asked_again_later(task, monkeypatch):
    clock, request, in_flight = [1.0], request_of(task), Mock()
    monkeypatch.setattr(call_marks, 'time', SimpleNamespace(monotonic=lambda: clock[0]))

    def time_out(*_):
        clock[0] += 5
        raise RedisTimeout

    in_flight.client.mget = in_flight.client.delete = in_flight.client.pipeline().execute = time_out
    marks = call_marks.CallMarks(in_flight)
    assert marks.read([request]) == []
    marks.write([(request, call_marks.ALONE)])
    marks.delete(request)
    assert clock == [6]
    clock[0], in_flight.client.mget = 60, lambda _: [call_marks.ALONE]
    assert marks.read([request]) == [(request, call_marks.ALONE)]
