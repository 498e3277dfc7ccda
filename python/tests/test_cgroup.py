import pytest

from arpeggio_launcher.cgroup import Cgroup

VERSION_1 = {
    '/proc/self/cgroup': '4:memory:/pods/c\n0::/\n',
    '/sys/fs/cgroup/memory/memory.oom_control': 'oom_kill 0\n',
    '/sys/fs/cgroup/memory/memory.limit_in_bytes': '1000\n',
    '/sys/fs/cgroup/memory/memory.stat': 'shmem 20\ntotal_cache 600\ntotal_rss 300\ntotal_rss_huge 9\ntotal_shmem 20\n',
}
VERSION_2 = {
    '/proc/self/cgroup': '0::/\n',
    '/sys/fs/cgroup/memory.events': 'oom_kill 0\n',
    '/sys/fs/cgroup/memory.max': '1000\n',
    '/sys/fs/cgroup/memory.stat': 'anon 300\nfile 600\nshmem 20\nanon_thp 9\ninactive_anon 7\n',
}


@pytest.mark.parametrize(
    ('files', 'memory'),
    [
        (VERSION_1, {'usedBytes': 320, 'limitBytes': 1000}),
        (VERSION_2, {'usedBytes': 320, 'limitBytes': 1000}),
        ({**VERSION_2, '/sys/fs/cgroup/memory.max': 'max\n'}, None),
        ({**VERSION_2, '/sys/fs/cgroup/memory.stat': ''}, None),
        ({}, None),
    ],
)
def test_the_memory_use_of_a_container_with_a_memory_limit_excludes_the_file_cache(files, memory):
    assert Cgroup(lambda path: files.get(path, '')).memory() == memory
