import os

import pytest

from worker_queues import lacks_memory, modules_of, queues_by_node

V2 = ('memory.max', 'memory.stat', 'anon')
V1 = ('memory/memory.limit_in_bytes', 'memory/memory.stat', 'rss')


@pytest.mark.skipif(not os.path.exists('/proc/self/status'), reason='needs Linux')
@pytest.mark.parametrize('files', [V1, V2])
@pytest.mark.parametrize(('limit', 'lacks'), [('max', False), (2**40, False), (2**30 + 2**20, True)])
def test_the_app_is_loaded_a_second_time_only_if_the_container_has_enough_memory(tmp_path, files, limit, lacks):
    limit_file, usage_file, label = files
    (tmp_path / 'memory').mkdir()
    (tmp_path / limit_file).write_text(f'{limit}\n')
    (tmp_path / usage_file).write_text(f'{label}_huge 0\n{label} {2**30}\n')
    assert lacks_memory('self', str(tmp_path)) is lacks


def test_workers_that_share_a_node_name_are_reported_once_with_all_their_queues():
    replies = [{'celery@pod': [{'name': name}, {'name': 'both'}]} for name in 'ab'] + [{'old@pod': {'error': 'no'}}]
    found = {node: [queue['name'] for queue in queues] for node, queues in queues_by_node(replies).items()}
    assert found == {'celery@pod': ['a', 'both', 'b']}


@pytest.mark.parametrize(
    ('source', 'modules'),
    [
        ('from shop.tasks import app\nif __name__ == "__main__":\n    app.start()', {'run', 'shop.tasks', 'shop'}),
        ('import shop; shop.migrate(); shop.app.start()', {'shop'}),
    ],
)
def test_a_program_is_searched_for_its_app_only_if_importing_it_does_not_run_it(tmp_path, source, modules):
    (tmp_path / 'run.py').write_text(source)
    assert set(modules_of(['python', '-u', str(tmp_path / 'run.py'), 'worker'])) == modules
