import pytest

from arpeggio_launcher.suspects.losses import why_not_run

POISON = '3 workers died while they ran this task and no other; it is not run again'
LOST = 'the worker that had it before was lost, and retry.onLost is Fail'


@pytest.mark.parametrize(
    ('headers', 'error'),
    [
        pytest.param({}, None, id='a new message runs'),
        pytest.param({'arpeggio_deliveries': [0, 2], 'arpeggio_deaths': [0, 2]}, None, id='two deaths are allowed'),
        pytest.param({'arpeggio_deliveries': [0, 3], 'arpeggio_deaths': [0, 3]}, POISON, id='three are not'),
        pytest.param({'arpeggio_deliveries': [0, 3]}, POISON, id='an older release counted only deliveries'),
        pytest.param({'arpeggio_deaths': [0, 3], 'retries': 1}, None, id='a retry begins anew'),
        pytest.param({'arpeggio_deaths': [], 'arpeggio_deliveries': 'x'}, None, id='odd headers count for nothing'),
        pytest.param({'arpeggio_on_lost': 'Fail', 'redelivered': True}, LOST, id='onLost after a redelivery'),
        pytest.param({'arpeggio_on_lost': 'Fail', 'arpeggio_deliveries': [0, 1]}, LOST, id='onLost after a loss'),
        pytest.param(
            {'arpeggio_on_lost': 'Fail', 'redelivered': True, 'arpeggio_deliveries': [0, 0]},
            None,
            id='a message that was only put back was not lost',
        ),
        pytest.param(
            {'arpeggio_deaths': [0, 1], 'arpeggio_most_deaths': 1},
            'a worker died while they ran this task and no other; it is tried again in the queue of retry.escalateTo',
            id='escalation has its own limit',
        ),
    ],
)
def test_a_task_whose_worker_died_runs_again_unless_on_lost_or_too_many_worker_deaths_forbid_it(headers, error):
    found = why_not_run(headers)
    assert (found and str(found)) == error
