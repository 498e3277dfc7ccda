import json
import sys

import pytest
from celery import Celery, Task
from kombu import Exchange, Queue

from arpeggio_launcher.app_reports.app_description import _load, describe, sample_call_of


def test_the_description_of_a_celery_app_has_the_arguments_of_its_queues_and_no_password():
    app = Celery(set_as_current=False, broker='amqp://shop:hunter2@rabbit.invalid', backend='db+mysql://u:hunter2@db')
    mail = Queue('mail', Exchange('post'), max_priority=5, message_ttl=1.5, queue_arguments={'x-overflow': 'drop-head'})
    app.conf.update(task_queues=[mail], worker_pool='threads')
    reported = describe(app)
    assert [queue['name'] for queue in reported['queues']] == ['celery', 'mail']
    assert reported['queues'][1] == {
        'name': 'mail',
        'arguments': {'x-max-priority': 5, 'x-message-ttl': 1500, 'x-overflow': 'drop-head'},
        'exchanges': ['post'],
        'isTransient': False,
    }
    assert (reported['broker'], reported['resultStore'], reported['pool']) == ('amqp', 'db+mysql', 'threads')
    assert 'hunter2' not in json.dumps(reported)


def test_the_description_of_a_celery_app_reports_a_beat_schedule_from_settings_a_signal_or_a_custom_scheduler():
    def schedule_of(app):
        app.finalize()
        reported = describe(app)
        return reported['hasSchedule'], reported['beatScheduler']

    plain, listed, added, own = (Celery(set_as_current=False) for _ in range(4))
    listed.conf.beat_schedule = {'nightly': {'task': 'work', 'schedule': 60}}
    added.on_after_configure.connect(
        lambda sender, **_: sender.add_periodic_task(60, sender.signature('work')), weak=False
    )
    own.conf.beat_scheduler = 'shop.beat:Scheduler'
    found = [schedule_of(app) for app in (plain, listed, added, own)]
    assert found == [(False, None), (True, None), (True, None), (True, 'shop.beat:Scheduler')]


def test_the_description_of_a_celery_app_lists_celery_once_and_celery_singleton_tasks_with_their_parameters():
    once = type('QueueOnce', (Task,), {'__module__': 'celery_once.tasks', 'once': {}, 'get_key': lambda self: ''})
    singleton = type('Singleton', (Task,), {'__module__': 'celery_singleton.singleton', 'unique_on': None})
    own = type('Own', (once,), {'get_key': lambda self: 'own'})
    app = Celery(set_as_current=False)
    options = {
        'bound': {'base': once, 'bind': True, 'autoretry_for': (OSError,), 'once': {'keys': ('b',)}},
        'early': {'base': once, 'once': {'keys': [], 'unlock_before_run': True}},
        'own': {'base': own},
        'all': {'base': singleton, 'unique_on': [], 'serializer': 'pickle'},
        'one': {'base': singleton, 'unique_on': 'b', 'compression': 'gzip'},
        'namesake': {'base': type('Singleton', (Task,), {})},
    }

    def work(a, b, *, c=1):
        pass

    for name, each in options.items():
        app.task(name=name, shared=False, **each)(work)
    locks = describe(app)['locks']
    fields = ('library', 'keys', 'hasOwnKey', 'endsBeforeRun', 'isReadable')
    assert {name: tuple(lock[field] for field in fields) for name, lock in locks.items()} == {
        'bound': ('celery-once', ['b'], False, False, True),
        'early': ('celery-once', [], False, True, True),
        'own': ('celery-once', None, True, False, True),
        'all': ('celery-singleton', None, False, False, False),
        'one': ('celery-singleton', ['b'], False, False, False),
    }
    assert locks['bound']['parameters'] == [
        {'name': 'b', 'kind': 'POSITIONAL_OR_KEYWORD', 'hasDefault': False},
        {'name': 'c', 'kind': 'KEYWORD_ONLY', 'hasDefault': True},
    ]


def test_the_description_of_a_celery_app_says_which_celery_once_locks_are_blocking():
    once = type('QueueOnce', (Task,), {'__module__': 'celery_once.tasks', 'once': {}})
    app = Celery(set_as_current=False)

    def work():
        pass

    for name, settings in {'blocking': {'blocking': True}, 'plain': {}}.items():
        app.task(name=name, shared=False, base=once, once_config={'settings': settings})(work)
    locks = describe(app)['locks']
    assert {name: lock.get('isBlocking') for name, lock in locks.items()} == {'blocking': True, 'plain': None}


def test_a_celery_singleton_task_can_be_described_although_an_annotation_is_imported_only_for_type_checkers():
    singleton = type('Singleton', (Task,), {'__module__': 'celery_singleton.singleton'})
    # Before 3.14, Python evaluates an annotation at once, unless it is in quotes.
    annotation = 'Order' if sys.version_info >= (3, 14) else "'Order'"
    module = {'__name__': 'shop'}
    exec(f'def ship(order: {annotation}) -> {annotation}: pass', module)
    app = Celery(set_as_current=False)
    app.task(name='ship', shared=False, base=singleton, autoretry_for=(OSError,))(module['ship'])
    assert [each['name'] for each in describe(app)['locks']['ship']['parameters']] == ['order']


def test_the_example_call_generated_for_a_task_has_a_value_for_each_required_parameter():
    app = Celery(set_as_current=False)

    @app.task(name='add', bind=True, autoretry_for=(OSError,), shared=False)
    def add(self, x, to: str, rows: 'list[int]', y=2, *more, flag: bool, **named):
        pass

    app.finalize()
    assert sample_call_of(add) == {
        'task': 'add',
        'parameters': ['x', 'to', 'rows', 'flag'],
        'args': [1, 'text', []],
        'kwargs': {'flag': True},
    }
    assert not describe(app)['sampleCall']['task'].startswith('celery.')


def test_an_app_that_fails_to_import_for_a_missing_env_var_gets_no_workerpool_advice(tmp_path, monkeypatch, capfd):
    (tmp_path / 'needy.py').write_text("import os\nos.environ['NEEDY_SECRET']\n")
    monkeypatch.syspath_prepend(tmp_path)
    with pytest.raises(SystemExit):
        _load('needy')
    said = capfd.readouterr().err
    assert "cannot be imported: KeyError: 'NEEDY_SECRET'" in said
    assert 'spec.celery' not in said


def test_the_description_of_a_celery_app_keeps_the_order_of_its_queues_if_queue_order_strategy_is_priority():
    app = Celery(set_as_current=False, broker_transport_options={'queue_order_strategy': 'priority', 'sep': ':'})
    app.conf.update(task_queues=[Queue(name) for name in ('high', 'default', 'apply')], task_default_queue='default')
    reported = describe(app)
    assert [queue['name'] for queue in reported['queues']] == ['high', 'default', 'apply']
    assert (reported['wireFormat']['separator'], reported['wireFormat']['steps']) == (':', [0, 3, 6, 9])


def test_the_description_of_a_celery_app_lists_the_rate_limits_that_a_worker_would_enforce():
    def work():
        pass

    def limits_with(**settings):
        app = Celery(set_as_current=False)
        app.conf.update(settings)
        for name, options in {'own': {'rate_limit': '12/m'}, 'zero': {'rate_limit': '0/s'}, 'plain': {}}.items():
            app.task(name=name, shared=False, **options)(work)
        app.finalize()
        return {name: rate for name, rate in describe(app)['rateLimits'].items() if name in ('own', 'zero', 'plain')}

    assert limits_with() == {'own': '12/m'}
    assert limits_with(task_default_rate_limit=5) == {'own': '12/m', 'plain': '5'}
    assert limits_with(task_annotations={'plain': {'rate_limit': '1/h'}}) == {'own': '12/m', 'plain': '1/h'}
    assert limits_with(worker_disable_rate_limits=True) == {}
