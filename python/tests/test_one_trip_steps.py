"""Checks which steps end in one round trip, by the cases that the TypeScript worker has too."""

import functools
import json
from pathlib import Path
from types import SimpleNamespace

import pytest
from celery import Celery
from celery.app.task import Context
from celery.backends.redis import RedisBackend

from arpeggio_launcher.connections.servers import Servers
from arpeggio_launcher.replacing import wrapping
from arpeggio_launcher.results.one_trip_results import OneTripResults
from arpeggio_launcher.worker_driven_runs.one_trip_steps import OneTripSteps

CASES = json.loads((Path(__file__).parents[2] / 'test/support/fixtures/one-trip-steps.json').read_text())
RESULTS = 'redis://127.0.0.1:1/1'
NEXT = {'task': 'add', 'options': {'arpeggio_prepared': True}}


@pytest.fixture
def can_end(pod_with):
    def decide(broker='redis://127.0.0.1:1/0', outcome='Succeeded', size=0, settings=None, **request):
        servers = Servers(pod_with(broker=broker, results=RESULTS), {})
        steps = OneTripSteps(servers, servers.connect_to_in_flight_store(), OneTripResults(RESULTS, {}))
        app = Celery(set_as_current=False, backend=RESULTS)
        app.conf.update(settings or {})
        request = Context({'id': 'a', 'chain': [NEXT], **request})
        return steps.can_end(SimpleNamespace(backend=app.backend), request, outcome, size)

    return decide


@pytest.mark.parametrize('case', CASES, ids=lambda case: case['title'])
def test_python_and_typescript_workers_agree_on_which_chain_steps_finish_in_one_redis_round_trip(can_end, case):
    facts = case['facts']
    hooks = {'arpeggio_original': {}} if facts['hasHooks'] else {}
    assert case['endsInOneTrip'] == can_end(
        broker='redis://127.0.0.1:1/0' if facts['sharesServer'] else 'amqp://127.0.0.1:1/',
        outcome=facts['outcome'],
        size=facts['resultBytes'],
        settings={} if facts['storesPlainResult'] else {'result_compression': 'zlib'},
        chord=NEXT if facts['hasChord'] else None,
        chain=[{**NEXT, 'options': {**NEXT['options'], **hooks}}],
    )


@pytest.mark.parametrize(
    'given',
    [
        {'broker': 'redis://127.0.0.1:2/1'},
        {'broker': 'redis://other:secret@127.0.0.1:1/1'},
        {'settings': {'result_serializer': 'pickle'}},
        {'callbacks': [NEXT, NEXT]},
        {'chain': [{'task': 'celery.chord', 'subtask_type': 'chord', 'options': {}}]},
        {'arpeggio_values_above': 1},
    ],
    ids=str,
)
def test_a_chain_step_that_needs_more_than_one_redis_script_call_does_not_finish_in_one_round_trip(can_end, given):
    assert not can_end(**given)


def test_a_step_does_not_finish_in_one_redis_round_trip_if_the_app_has_patched_store_result(can_end, monkeypatch):
    own, in_launcher = RedisBackend.store_result, wrapping(lambda call, *args: call(*args))
    monkeypatch.setattr(RedisBackend, 'store_result', in_launcher(own))
    assert can_end()
    monkeypatch.setattr(RedisBackend, 'store_result', in_launcher(functools.wraps(own)(lambda *args: own(*args))))
    assert not can_end()
