import contextlib
import pickle
from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from celery.exceptions import Reject

from arpeggio_launcher.batching.outcomes import Outcomes
from arpeggio_launcher.ending import ending_by


@pytest.mark.parametrize(('deadline', 'expected'), [('soon', 'Requeued'), (None, None)])
def test_a_celery_batches_task_that_raises_reject_requeues_unfinished_calls_only_in_a_stopping_pod(deadline, expected):
    def run(*_):
        task.backend.store_result('done', 1, 'SUCCESS')
        raise Reject(requeue=True)

    def trace():
        with contextlib.suppress(Reject):  # The library only logs it.
            of_task.follow_calls(run, task, None, (requests,), {})

    task = SimpleNamespace(name='embed', backend=Mock())
    requests = [SimpleNamespace(id=each, args=(), kwargs={}, request_dict={'id': each}) for each in ('done', 'open')]
    of_task = Outcomes(Mock(deadline=lambda: deadline), Mock(), Mock(), Mock(), task)
    outcomes = pickle.loads(pickle.dumps(of_task.observe(requests, trace)))

    assert [failure and ending_by(failure, was_traced=True).state for _, failure in outcomes] == [None, expected]
