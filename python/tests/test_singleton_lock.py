import pytest
from celery import Celery, Task
from celery.app.task import Context

from arpeggio_launcher.user_app.app_locks import release_singleton_lock


def work(number):
    return number


@pytest.mark.parametrize(('holder', 'left'), [('merged', {}), ('survivor', {'work[7]': 'survivor'})])
def test_a_deduplicated_call_releases_a_celery_singleton_lock_only_if_it_holds_that_lock(holder, left):
    locks = {'work[7]': holder}
    methods = {
        '__module__': 'celery_singleton.singleton',
        'generate_lock': lambda _self, name, args, _kwargs: f'{name}{args}',
        'get_existing_task_id': lambda _self, lock: locks.get(lock),
        'unlock': lambda _self, lock: locks.pop(lock),
    }
    app = Celery(set_as_current=False)
    app.task(name='work', shared=False, base=type('Singleton', (Task,), methods))(work)
    release_singleton_lock(app.tasks['work'], Context(id='merged', args=[7], kwargs={}))
    assert locks == left
