from unittest.mock import Mock

import pytest
from redis.exceptions import NoPermissionError, ResponseError

from arpeggio_launcher import shared_with_operator as shared
from arpeggio_launcher.kept_logs.sender import LogSender


class FullRedis:
    def __init__(self):
        self.is_full, self.ids = True, []

    def register_script(self, _):
        return self.write

    def info(self, _):
        return {'used_memory': 7}

    def write(self, keys, args):
        assert args[:2] == ['', 7]
        self.ids += [] if self.is_full else args[2::5]
        return not self.is_full


def log_of(task_id, state):
    return {'id': task_id, 'task': 't', 'beganAtMs': 1, 'state': state, 'text': 'a line'}


def test_a_full_buffer_of_task_logs_keeps_the_log_of_a_failed_task_over_those_of_other_tasks():
    redis = FullRedis()
    sender = LogSender(redis, '', 'shop')
    sender.add(log_of('bad', 'Failed'))
    for state in ('Unfinished', 'Succeeded'):
        for at in range(shared.MAX_WAITING_LOGS + 1):
            sender.add(log_of(f'{state}-{at}', state))
        assert not sender.send()
    redis.is_full = False
    assert sender.send()
    assert (len(redis.ids), redis.ids[0]) == (shared.MAX_WAITING_LOGS, 'bad')


@pytest.mark.parametrize(
    ('error', 'memory_of_writes'),
    [
        (NoPermissionError("this user has no permissions to run the 'info' command"), [['', '']]),
        (ResponseError("unknown command 'INFO'"), [['', '']]),
        (ResponseError('BUSY Redis is busy running a script'), []),
    ],
)
def test_task_logs_are_written_without_a_memory_check_only_if_redis_denies_or_lacks_info(error, memory_of_writes):
    redis = Mock(**{'info.side_effect': error})
    sender = LogSender(redis, '', 'shop')
    sender.add(log_of('bad', 'Failed'))
    assert sender.send() == bool(memory_of_writes)
    assert [call.kwargs['args'][:2] for call in redis.register_script.return_value.call_args_list] == memory_of_writes
