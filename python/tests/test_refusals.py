import contextlib
from types import SimpleNamespace
from unittest.mock import MagicMock

import pytest
from redis import exceptions
from redis.connection import DefaultParser

from arpeggio_launcher.connections.redis_errors import is_refusal, is_temporary_refusal
from arpeggio_launcher.connections.refused_writes import RefusedWrites
from arpeggio_launcher.consuming import refused_consumer
from arpeggio_launcher.context_state import edit_state
from arpeggio_launcher.results import refused_results
from arpeggio_launcher.results.refused_results import repeat_chord_command
from arpeggio_launcher.results.step_claims import GRANTED, SUCCEEDED, CanvasStep, Claims
from arpeggio_launcher.shared_with_operator import UNIQUE_HEADER
from arpeggio_launcher.unique.primary_calls import PrimaryCalls

IN_SCRIPT = 'ERR Error running script (call to f_50b0): @user_script:1: @user_script: 1: -'
NO_REPLICAS = 'NOREPLICAS Not enough good replicas to write.'


def parsed(reply):
    """The exception that redis-py makes of a reply. It removes the codes that it knows."""
    return DefaultParser(1).parse_error(reply)


@pytest.mark.parametrize(
    'reply',
    [
        NO_REPLICAS,
        IN_SCRIPT + NO_REPLICAS,
        f'EXECABORT Transaction discarded because of: {NO_REPLICAS}',
        'MISCONF Errors writing to the AOF file: No space left on device',
        'BUSY Valkey is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.',
        'LOADING Valkey is loading the dataset in memory',
        "READONLY You can't write against a read only slave.",
        'READONLY Can not run script with write flag on readonly replica',
        "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.",
        'TRYAGAIN Multiple keys request during rehashing of slot',
        'CLUSTERDOWN The cluster is down',
    ],
)
def test_a_redis_error_that_asks_to_retry_later_is_treated_as_temporary(reply):
    assert is_temporary_refusal(parsed(reply))
    assert is_refusal(parsed(reply))


@pytest.mark.parametrize(
    ('reply', 'is_awaited'),
    [
        ('NOPERM No permissions to access a key', True),
        ('ERR something new', True),
        ('BUSYKEY Target key name already exists.', True),
        ('Command # 1 (SET key {"status": "LOADING"}) of pipeline caused error: WRONGTYPE Operation', True),
        ("OOM command not allowed when used memory > 'maxmemory'.", False),
        ('WRONGPASS invalid username-password pair or user is disabled.', False),
        ('NOSCRIPT No matching script. Please use EVAL.', False),
        ('ERR Protocol error: invalid bulk length', False),
        ('ERR max request size exceeded. Limit: 1048576 bytes', False),
    ],
)
def test_other_redis_errors_are_treated_as_persistent_unless_they_are_handled_elsewhere_like_oom(reply, is_awaited):
    assert (is_temporary_refusal(parsed(reply)), is_refusal(parsed(reply))) == (False, is_awaited)


def test_a_write_that_redis_rejects_is_retried_with_backoff_and_reported_without_its_arguments(capsys):
    writes, pauses = RefusedWrites(), []
    writes.sleep = pauses.append
    error = parsed("ERR unknown command 'setex', with args beginning with: 'secret'")
    assert writes.report() == {}
    assert writes.repeat(MagicMock(side_effect=[*[error] * 7, 'stored'])) == 'stored'
    assert pauses == [0.1, 0.2, 0.4, 0.8, 1.6, 2, 2]
    assert writes.report() == {'refusedWrite': "unknown command 'setex'"}
    assert capsys.readouterr().err.count("unknown command 'setex'\n") == 1


def test_a_command_that_the_redis_backend_rejects_is_retried_for_the_keys_of_a_chord_but_not_for_those_of_the_app():
    def execute(key):
        return repeat_chord_command(MagicMock(side_effect=[parsed(NO_REPLICAS), 1]), MagicMock(), 'DEL', key)

    assert execute(b'results:celery-taskset-meta-1.s') == 1
    with pytest.raises(exceptions.ResponseError):
        execute(b'lock-of-the-app')


@pytest.mark.parametrize(
    ('reply', 'has_returned', 'waits'),
    [(NO_REPLICAS, False, True), ('WRONGTYPE Operation', False, False), ('WRONGTYPE Operation', True, True)],
)
def test_a_running_task_that_reads_a_result_gets_only_persistent_redis_errors(monkeypatch, reply, has_returned, waits):
    task = SimpleNamespace(request=SimpleNamespace())
    edit_state(task.request).has_returned = has_returned
    monkeypatch.setattr(refused_results, 'current_task', task, raising=False)
    get, backend = MagicMock(side_effect=[parsed(reply), 'state']), SimpleNamespace(task_keyprefix=b'meta-')
    with contextlib.nullcontext() if waits else pytest.raises(exceptions.ResponseError):
        assert refused_results.repeat_read_of_state(get, backend, b'meta-1') == 'state'


def test_a_worker_retries_recording_the_end_of_a_canvas_step_after_a_temporary_redis_error():
    client = MagicMock()
    client.register_script().side_effect = [parsed(NO_REPLICAS), [b'Granted']]
    step = CanvasStep({'uid': 'run'}, '00000000-0000-8000-8000-000000000000')
    assert Claims(client, '').claim(step, SUCCEEDED, is_chord_member=False) == GRANTED


def test_a_worker_retries_reporting_the_outcome_of_a_unique_task_after_a_temporary_redis_error():
    in_flight = MagicMock()
    script = in_flight.client.register_script()
    script.side_effect = [parsed(NO_REPLICAS), b'Done']
    PrimaryCalls(in_flight).report_dropped({'id': 'task', UNIQUE_HEADER: 'digest queue'})
    assert script.call_count == 2


@pytest.mark.parametrize(
    ('reply', 'has_task', 'raised'),
    [
        (NO_REPLICAS, False, ConnectionError),
        ('NOPERM No permissions to access a channel', True, ConnectionError),
        ('NOPERM No permissions to access a channel', False, exceptions.ResponseError),
    ],
)
def test_a_worker_reconnects_on_a_redis_error_unless_it_persists_and_no_task_runs(monkeypatch, reply, has_task, raised):
    monkeypatch.setattr(refused_consumer, 'RECONNECT_SECONDS', 0)
    monkeypatch.setattr(refused_consumer, 'has_task', lambda: has_task)
    with pytest.raises(raised):
        refused_consumer.reconnect_if_refused(MagicMock(side_effect=parsed(reply)))
