from unittest.mock import Mock

from arpeggio_launcher import shared_with_operator as shared
from arpeggio_launcher.attempts.batches import Batches
from arpeggio_launcher.consuming.attempt import Attempt
from arpeggio_launcher.pod import Pod

LATER_MS = 2**50


def attempt(task_id, state='Begun', **more):
    made = Attempt({'attempt': state, 'id': task_id, 'task': 't', **more}, None, None)
    made.traceback = 'in t'
    return made


def test_a_worker_reports_a_finished_task_to_the_operator_once_and_not_also_as_running():
    batches, ended, running = Batches(Pod({})), attempt('a', 'Returned'), attempt('b')
    [first] = batches.make([ended], [ended, running], LATER_MS)
    [second] = batches.make([ended], [], LATER_MS)
    assert (first['notes'], first['running'], second['notes']) == ([ended.event], [running.event], [])
    assert (first['serial'], second['serial']) == (1, 2)


def test_an_idle_worker_sends_the_operator_a_task_report_only_to_say_that_events_were_lost():
    batches = Batches(Pod({}))
    assert batches.make([], [], LATER_MS) == []
    batches.record_loss(5)
    [batch] = batches.make([], [], LATER_MS)
    assert (batch['lostSinceMs'], batch['running']) == (5, [])
    assert batches.make([], [], 2 * LATER_MS) == []


def test_a_workers_report_keeps_the_traceback_of_a_rare_error_among_a_hundred_failures_of_another_kind():
    storm = [attempt(str(at), 'Raised', error=f'E({at})') for at in range(100)]
    [batch] = Batches(Pod({})).make([*storm, attempt('rare', 'Raised', error='F()')], [], LATER_MS)
    assert len(batch['tracebacks']) == shared.MAX_TRACEBACKS_OF_KIND + 1
    assert 'rare' in batch['tracebacks']


def test_a_worker_reads_its_memory_use_only_when_it_reports_tasks_and_skips_reports_in_quick_succession():
    cgroup = Mock(**{'memory.return_value': {'usedBytes': 1, 'limitBytes': 2}})
    batches = Batches(Pod({}), cgroup)
    assert batches.make([], [], LATER_MS - 1000) == []
    made = [batches.make([attempt('a', 'Returned')], [], LATER_MS + ms)[0] for ms in (0, 1, 250)]
    assert (['memory' in batch for batch in made], cgroup.memory.call_count) == ([True, False, True], 2)
