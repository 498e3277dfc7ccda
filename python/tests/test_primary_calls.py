from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from billiard.exceptions import TimeLimitExceeded, WorkerLostError
from celery import Celery
from celery.app.task import Context
from redis import ConnectionError

from arpeggio_launcher.ending import Ending
from arpeggio_launcher.unique.primary_calls import PrimaryCalls

HEADERS = {'id': 'one', 'arpeggio_unique': 'abc celery'}


def primary_calls_with(script):
    return PrimaryCalls(SimpleNamespace(prefix='', client=SimpleNamespace(register_script=lambda _: script)))


def work():
    return 7


def task_with(**options):
    return Celery(set_as_current=False).task(name='work', shared=False, lazy=False, **options)(work)


def test_a_task_still_succeeds_if_its_result_cannot_be_reported_for_its_deduplicated_calls(capsys):
    def refuse(args):
        raise ConnectionError('away')

    assert primary_calls_with(refuse).call_and_report(lambda *_: 7, task_with(), Context(HEADERS), (), {}) == 7
    assert 'could not be reported' in capsys.readouterr().err


@pytest.mark.parametrize(
    ('options', 'ending', 'said'),
    [
        ({}, Ending('Raised', error=WorkerLostError()), ['Ended']),
        ({}, Ending('Stopped'), ['Gone']),
        ({}, Ending('Requeued'), []),
        ({}, Ending('Retrying'), []),
        ({}, Ending('Raised', error=ValueError(), was_traced=True), []),
        ({'reject_on_worker_lost': True}, Ending('Raised', error=WorkerLostError()), []),
        ({'acks_late': True}, Ending('Raised', error=TimeLimitExceeded()), ['Ended']),
        ({'acks_late': True, 'acks_on_failure_or_timeout': False}, Ending('Raised', error=TimeLimitExceeded()), []),
    ],
)
def test_a_workers_main_process_reports_only_the_final_outcome_of_a_unique_task_and_only_once(options, ending, said):
    calls = []
    primary_calls = primary_calls_with(lambda args: calls.append(args[3]))
    request = Mock(id='one', task=task_with(**options), request_dict=HEADERS, _context=Context(HEADERS))
    primary_calls.report_if_final(request, ending)
    primary_calls.report_if_final(request, ending)
    assert calls == said


@pytest.mark.parametrize(('state', 'watched'), [('Returned', 0), ('Raised', 0), ('Retrying', 1), ('Replaced', 1)])
def test_a_worker_stops_watching_a_unique_task_when_it_returns_or_raises_but_not_when_it_retries(state, watched):
    watcher = primary_calls_with(lambda args: '{"status": "Away"}').watcher
    request = Mock(task=task_with(), request_dict=HEADERS)
    watcher.on_start(request)
    watcher.on_end(request, Ending(state))
    assert len(watcher._watches) == watched
