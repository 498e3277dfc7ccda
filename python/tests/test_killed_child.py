from __future__ import annotations

import pytest
from billiard.einfo import ExceptionInfo
from billiard.exceptions import WorkerLostError

from arpeggio_launcher.cgroup import Cgroup
from arpeggio_launcher.endings.killed_child import MemoryKills

VERSION_1 = ('4:memory:/pods/c\n0::/\n', 'memory/memory.oom_control', 'memory/memory.limit_in_bytes')
VERSION_2 = ('0::/\n', 'memory.events', 'memory.max')


class Container:
    def __init__(self, version: tuple[str, str, str], limit: str) -> None:
        own, self._events, limit_file = version
        self._files = {'/proc/self/cgroup': own, f'/sys/fs/cgroup/{limit_file}': limit}
        self.count(3)
        self.kills = MemoryKills(Cgroup(lambda path: self._files.get(path, '')))

    def count(self, kills: int) -> None:
        self._files[f'/sys/fs/cgroup/{self._events}'] = f'oom_kill_disable 0\noom_kill {kills}\n'

    def death(self, how: str, before: int) -> str:
        error = WorkerLostError(how)
        try:
            raise error
        except WorkerLostError:
            info = ExceptionInfo()
        self.kills.explain(info, error, before)
        assert str(error) in info.traceback
        return str(error)


@pytest.mark.parametrize(
    ('version', 'limit', 'says'),
    [
        (VERSION_1, '268435456\n', 'limit 256Mi'),
        (VERSION_2, '2147483648\n', 'limit 2Gi'),
        (VERSION_1, '9223372036854771712\n', 'no limit is set'),
        (VERSION_2, 'max\n', 'no limit is set'),
    ],
)
def test_a_pool_process_that_the_oom_killer_ended_is_reported_as_out_of_memory_with_the_limit(
    version: tuple[str, str, str], limit: str, says: str
) -> None:
    container = Container(version, limit)
    before = container.kills.so_far()
    container.count(4)
    assert container.death('signal 9 (SIGKILL)', before) == f'out of memory ({says}), signal 9 (SIGKILL)'


def test_one_oom_kill_is_blamed_for_only_one_killed_process_and_never_for_a_task_that_started_later() -> None:
    container = Container(VERSION_2, 'max')
    before = container.kills.so_far()
    assert container.death('signal 9 (SIGKILL)', before) == 'signal 9 (SIGKILL)'
    container.count(4)
    assert container.death('signal 11 (SIGSEGV)', before) == 'signal 11 (SIGSEGV)'
    assert ['memory' in container.death('signal 9 (SIGKILL)', before) for _ in range(2)] == [True, False]
