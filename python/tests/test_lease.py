import json
import time
from unittest.mock import Mock

import pytest
from celery.worker import state

from arpeggio_launcher.consuming.batch_load import BatchLoad
from arpeggio_launcher.consuming.call_state import state_of
from arpeggio_launcher.consuming.message_origin import ORIGIN
from arpeggio_launcher.ending import Ending
from arpeggio_launcher.endings.conclusion import Conclusion
from arpeggio_launcher.liveness.lease import Lease
from arpeggio_launcher.liveness.reachability import Reachability
from arpeggio_launcher.liveness.work_done import WorkDone


@pytest.mark.parametrize(('acknowledged', 'early'), [(True, ['q']), (False, [])])
def test_a_worker_reports_a_terminated_task_as_running_until_its_code_has_stopped(acknowledged, early):
    work, pod = WorkDone(), Mock(worker_pool='pool', slots=1, queues=['q'], keeps_result_store=False)
    lease = Lease(
        pod, Mock(), Mock(is_cordoned=bool, down_server=None), Mock(), Mock(room=lambda: None), work, Mock(report=dict)
    )
    conclusion = Conclusion(Mock(), Mock(), Mock(), Mock(), work)
    ending = Ending('Stopped', {}, is_early=True)
    request = Mock(acknowledged=acknowledged, message=Mock(delivery_info={ORIGIN: 'q'}), request_dict={})
    state_of(request).runs_code = True
    state_of(request).end(ending)

    def reported():
        report = json.loads(lease._report())
        return report['busy'], report['early'], report['running']

    conclusion.begin(request, ending)
    conclusion.complete_when_stopped(request)
    assert reported() == (len(early), early, 1)
    conclusion.on_code_stopped(request)
    assert reported() == (0, [], 0)


def test_a_worker_reports_a_batch_of_single_calls_as_one_running_task_and_the_time_that_they_share(monkeypatch):
    requests = [Mock(request_dict={}, time_start=98.0) for _ in range(4)]
    for index, request in enumerate(requests):
        state_of(request).batch_key = 'key'
        state_of(request).join_batch(index, 4)
    monkeypatch.setattr(time, 'time', lambda: 100.0)
    monkeypatch.setattr(state, 'active_requests', set(requests))
    work = WorkDone()
    assert work.totals() == {'ended': 0, 'workedMs': 2000, 'running': 1}
    for request in requests:
        work.count_end(request)
        state.active_requests.remove(request)
    assert work.totals() == {'ended': 4, 'workedMs': 2000, 'running': 0, 'sharedMs': 6000}


def test_a_worker_reports_a_batch_size_only_while_it_gets_batched_calls(monkeypatch):
    load, pod = BatchLoad(), Mock(worker_pool='pool', slots=1, queues=['q'], keeps_result_store=False)
    monkeypatch.setattr('arpeggio_launcher.liveness.lease.batch_load', load)
    lease = Lease(
        pod,
        Mock(),
        Mock(is_cordoned=bool, down_server=None),
        Mock(),
        Mock(room=lambda: None),
        WorkDone(),
        Mock(report=dict),
    )
    task = Mock(batch_size=8)
    task.name = 'model'
    for key, sizes in (('key', {'model': 8}), (None, None), ('key', {'model': 8})):
        request = Mock(task=task)
        state_of(request).batch_key = key
        load.see(request)
        assert json.loads(lease._report()).get('batchSizes') == sizes


def test_a_worker_reports_rabbitmq_as_unreachable_while_its_connection_is_silent_or_closed():
    reachability, connection = Reachability(), Mock(connected=True, bytes_recv=7, arpeggio_silent_after=7)
    reachability.rabbit_consumer = Mock(connection=Mock(_connection=connection))
    assert reachability.lacks_broker()
    connection.bytes_recv += 1  # A task of the pool solo may now keep the mark from being removed.
    assert not reachability.lacks_broker()
    reachability.rabbit_consumer.connection = None
    assert reachability.lacks_broker()
