import time
from unittest.mock import MagicMock

from arpeggio_launcher.attempts.record import Record
from arpeggio_launcher.consuming.attempt import Attempt
from arpeggio_launcher.pod import Pod
from arpeggio_launcher.shared_with_operator import PART_RAN_SUFFIX


def test_terminating_one_task_of_a_replacement_canvas_also_records_a_sibling_that_has_just_started():
    client = MagicMock()
    record = Record(client, '', Pod({}))
    event = {'attempt': 'Begun', 'task': 't', 'beganAtMs': time.time() * 1000}
    first, second = (Attempt({**event, 'id': name}, None, 'step') for name in ('first', 'second'))
    record.began(first)
    record.began(second)
    record.report_running(first)
    fields = {call.args[1] for call in client.pipeline().__enter__().hset.call_args_list}
    assert fields == {'first' + PART_RAN_SUFFIX, 'second' + PART_RAN_SUFFIX}
