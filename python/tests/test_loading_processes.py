from unittest.mock import Mock

import pytest

from arpeggio_launcher.startup import loading_processes
from arpeggio_launcher.startup.cuda_start import CudaStart


def create(pool, _index):
    process = Mock(pid=1, exitcode=-9, _controlled_termination=False)
    pool._waiting_to_start.add(process)
    return process


@pytest.mark.parametrize(
    ('setting', 'first_load', 'limit'), [(4, 0, 4), (4, 2, 120), (4, 500, 1000), (10, 1, 10), (10, 30, 60)]
)
def test_only_the_first_try_to_replace_a_pool_process_can_time_out(pod_with, monkeypatch, setting, first_load, limit):
    monkeypatch.setattr(loading_processes, 'time', Mock(time=Mock(side_effect=[0, *[first_load] * 3])))
    pool = Mock(_proc_alive_timeout=setting, _waiting_to_start=set(), _processes=1)
    processes = loading_processes.LoadingProcesses(pod_with(), CudaStart(pod_with()))
    processes.watch(Mock())

    first = processes.start_process(create, pool, 0)
    processes.on_process_alive(Mock(), pool, first.pid)
    replacement = processes.start_process(create, pool, 0)
    processes.start_process(create, pool, 0)

    assert (pool._waiting_to_start, pool._proc_alive_timeout) == ({replacement}, limit)


@pytest.mark.parametrize(('has_shrunk', 'deaths'), [(False, 1), (True, 0)])
def test_a_process_that_the_autoscaler_ends_while_it_loads_has_not_died(pod_with, has_shrunk, deaths):
    pool = Mock(_waiting_to_start=set(), _processes=2)
    processes = loading_processes.LoadingProcesses(pod_with(), CudaStart(pod_with()))
    processes.watch(Mock())

    processes.start_process(create, pool, 0)._controlled_termination = has_shrunk
    processes.start_process(create, pool, 0)

    assert len(processes.errors) == deaths
