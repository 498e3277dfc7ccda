import asyncio
import logging
import os
import sys
import threading
from datetime import date, datetime, timedelta, timezone
from unittest.mock import Mock

import pytest
from celery import VERSION, Celery, Task, _state, chord, current_task, group
from celery.backends.cache import CacheBackend
from celery.exceptions import Reject

from arpeggio_cli.testing import WorkflowError

HOUR = timedelta(hours=1)
START = datetime(2026, 1, 1, tzinfo=timezone.utc)
PRICE = 1

app = Celery('shop', broker='memory://', backend='cache+memory://', set_as_current=False)

# Python 3.11 cannot print the tracebacks that Celery 5.2 logs, and pytest would raise that error.
logging.getLogger('celery').setLevel(logging.CRITICAL if VERSION < (5, 3) else logging.NOTSET)


def task(**options):
    return lambda function: app.task(name=function.__name__, shared=False, lazy=False, **options)(function)


@task()
def echo(value=None):
    return value


@task()
def add(x, y):
    return x + y


@task()
def where():
    logging.getLogger('shop').warning('at work')
    return [os.getpid(), threading.get_ident(), PRICE, current_task.name, add(1, 2)]


@task(bind=True, max_retries=2)
def patient(self):
    if self.request.retries < 2:
        raise self.retry(exc=OSError('not yet'), countdown=3600)
    return 'done'


@task(autoretry_for=(OSError,), default_retry_delay=3600)
def fetch():
    return 'real'


@task(bind=True)
def spread(self):
    return self.replace(chord([add.s(1, 1), add.s(2, 2)], echo.s()))


@task()
def sends():
    echo.delay('now')
    echo.apply_async(['later'], countdown=7200)


@task(acks_late=True)
def never_ready():
    raise Reject('not yet', requeue=True)


@task(bind=True, max_retries=None)
def poll(self, countdown):
    raise self.retry(countdown=countdown)


@task(bind=True)
def count(self):
    self.calls = getattr(self, 'calls', 0) + 1
    return self.calls


@task(backend=CacheBackend(app=app, backend='memory'))
def stores_apart():
    return current_task.request.id


@task()
def on_error(request, exc, traceback):
    pass


def test_the_pytest_fixture_runs_tasks_in_the_thread_of_the_test_with_its_patches(arpeggio, monkeypatch, caplog):
    monkeypatch.setitem(globals(), 'PRICE', 7)
    run = arpeggio.run({'task': 'where'}, app)
    assert run.result == [os.getpid(), threading.get_ident(), 7, 'where', 3]
    assert 'at work' in caplog.messages
    assert [call.task for call in run.calls] == ['where']


def test_the_pytest_fixture_records_the_workflow_path_queue_arguments_and_result_of_each_task_call(arpeggio):
    spec = {'chain': [{'task': 'echo', 'args': [[1, 2]]}, {'map': {'task': 'add', 'kwargs': {'y': 1}, 'queue': 'q'}}]}
    calls = arpeggio.run(spec, app).calls_of(add)
    assert [(each.path, each.item, each.queue, each.args, each.kwargs, each.result) for each in calls] == [
        ('spec.chain[1].map', 0, 'q', (1,), {'y': 1}, 2),
        ('spec.chain[1].map', 1, 'q', (2,), {'y': 1}, 3),
    ]


def test_the_pytest_fixture_passes_binary_data_that_json_refuses_to_the_next_step(arpeggio):
    spec = {'chain': [{'task': 'where'}, {'task': 'echo'}]}
    run = arpeggio.run(spec, app, tasks={where: lambda: {'data': bytearray(b'a')}, echo: repr})
    assert run.result == "{'data': bytearray(b'a')}"


def test_the_pytest_fixture_records_one_call_for_each_item_of_a_chunked_map(arpeggio):
    run = arpeggio.run({'map': {'task': 'echo', 'range': 3, 'chunk': 2}}, app, tasks={echo: lambda x: -x})
    assert (run.result, [call.item for call in run.calls]) == ([0, -1, -2], [0, 0, 1])


@pytest.mark.parametrize('is_eager', [False, True])
def test_the_pytest_fixture_runs_the_celery_retries_of_a_task_on_its_virtual_clock(arpeggio, monkeypatch, is_eager):
    monkeypatch.setitem(app.conf.changes, 'task_always_eager', is_eager)
    run = arpeggio.run({'task': 'patient'}, app)
    assert [call.outcome for call in run.calls] == ['Retried', 'Retried', 'Succeeded']
    assert [round((call.at - START) / HOUR, 1) for call in run.calls] == [0, 1, 2]
    assert isinstance(run.calls[0].error, OSError)
    assert app.conf.task_always_eager == is_eager


def test_the_pytest_fixture_retries_a_mocked_task_like_the_real_one_and_can_mock_a_task_of_another_app(arpeggio):
    retry = {'backoff': '10h', 'maxBackoff': '10h', 'jitter': False}
    tasks = {fetch: Mock(side_effect=[OSError, 'fake']), 'other.store': Mock(side_effect=[KeyError, 'stored'])}
    run = arpeggio.run({'chain': [{'task': 'fetch'}, {'task': 'other.store', 'retry': retry}]}, app, tasks=tasks)
    assert (run.result, round(run.clock.elapsed / HOUR)) == ('stored', 11)
    assert [(call.outcome, call.attempt) for call in run.calls] == [
        ('Retried', 0),
        ('Succeeded', 0),
        ('Failed', 0),
        ('Succeeded', 1),
    ]
    tasks['other.store'].assert_called_with('fake')


def test_the_pytest_fixture_runs_a_task_that_replaces_itself_with_a_chord(arpeggio):
    run = arpeggio.run({'chain': [{'task': 'spread'}, {'task': 'echo'}]}, app)
    assert (run.result, run.calls[0].outcome) == ([2, 4], 'Replaced')
    assert {call.path for call in run.calls_of(add)} == {'spec.chain[0]'}


def test_the_pytest_fixture_runs_tasks_sent_by_another_task_when_they_are_due(arpeggio):
    run = arpeggio.run({'task': 'sends'}, app)
    assert [(call.path, call.args) for call in run.calls_of(echo)] == [('', ('now',))]
    run.clock.advance(3 * HOUR)
    assert run.calls[-1].args == ('later',)


def test_the_pytest_fixture_passes_an_errback_the_request_and_error_as_a_real_worker_does(arpeggio):
    run = arpeggio.run({'task': 'add', 'args': [1, 'a'], 'linkError': [{'task': 'on_error'}]}, app)
    request, error, _ = run.calls_of(on_error)[0].args
    assert (request.task, type(error).__name__, 'TypeError' in str(error)) == ('add', 'ChordError', True)
    assert [(each.kind, each.state) for each in run.handlers] == [('LinkError', 'Succeeded')]
    assert repr(run).startswith('<Run Failed; add at spec: TypeError: unsupported operand')


@pytest.mark.parametrize(
    ('limits', 'failures', 'hours'),
    [
        ({'waitLimit': '5m', 'expires': '5m'}, [], 3),
        ({'timeLimit': '1h'}, ['TimeLimitExceeded'], 1),
        ({'softTimeLimit': '1h', 'timeLimit': '2h'}, ['SoftTimeLimitExceeded'], 1),
    ],
)
def test_the_pytest_fixture_overlaps_simulated_durations_and_applies_time_limits(arpeggio, limits, failures, hours):
    spec = {'group': [{'task': 'echo', **limits}, {'task': 'fetch'}]}
    run = arpeggio.run(spec, app, durations={echo: '3h', 'fetch': HOUR / 2})
    assert ([each.type for each in run.failures], round(run.clock.elapsed / HOUR, 2)) == (failures, hours)


def test_the_pytest_fixture_can_cancel_a_run_during_a_slow_task_and_then_retry_the_run(arpeggio):
    run = arpeggio.start({'task': 'fetch'}, app, durations={fetch: '1h'})
    run.cancel()
    run.finish()
    assert (run.state, run.calls) == ('Cancelled', [])
    run.retry_failed()
    run.finish()
    assert run.result == 'real'


def test_the_pytest_fixture_interleaves_two_runs_and_honours_a_patch_made_while_one_is_suspended(arpeggio, monkeypatch):
    first, second = (arpeggio.start({'task': 'echo', 'args': [n], 'countdown': '1h'}, app) for n in (1, 2))
    first.suspend()
    first.clock.advance('2h')
    second.finish()
    monkeypatch.setitem(vars(echo), 'run', lambda value: 'patched')
    assert (first.calls, first.clock.now, second.result) == ([], START + 2 * HOUR, 2)
    first.resume()
    assert first.result == 'patched'


def manifest(kind, spec):
    return f'apiVersion: arpeggio.dev/v1alpha1\nkind: {kind}\nmetadata: {{name: one}}\nspec: {spec}'


def test_the_pytest_fixture_gives_a_workflow_template_its_parameters_and_a_cron_workflow_its_time(arpeggio):
    template = '{parameters: [{name: x, type: number}], task: echo, args: [{$parameter: x}]}'
    assert arpeggio.run(manifest('WorkflowTemplate', template), app, parameters={'x': 1.5}).result == 1.5
    schedule = manifest('CronWorkflow', '{cron: ["30 2 * * *"], workflow: {task: echo, args: [{$schedule: time}]}}')
    assert arpeggio.run(schedule, app, at=date(2027, 1, 31)).result == '2027-01-31T02:30:00Z'
    assert arpeggio.run(schedule, app, start_at=START + 3 * HOUR).result == '2026-01-01T02:30:00Z'


def test_the_pytest_fixture_shares_cached_results_only_between_runs_that_are_given_the_same_cache(arpeggio):
    spec, cache = {'task': 'fetch', 'cache': {'ttl': '1h'}}, arpeggio.new_cache()
    runs = [arpeggio.run(spec, app, cache=each) for each in (cache, cache, None)]
    assert [(run.result, len(run.calls)) for run in runs] == [('real', 1), ('real', 0), ('real', 1)]


@pytest.mark.parametrize(
    ('workflow', 'options', 'said'),
    [
        ({'task': 'ecco'}, {}, 'neither the app nor the option "tasks" has this task; did you mean echo'),
        ({'task': 'echo'}, {'tasks': {'ecco': print}}, 'the option "tasks" names ecco, .* did you mean echo'),
        ({'task': 'echo'}, {'durations': {'ecco': '1h'}}, 'the option "durations" names ecco'),
        ({'task': 'echo'}, {'durations': {'echo': 'long'}}, 'long is not a valid duration'),
        ({'task': 'echo', 'suspend': True}, {}, 'cannot finish'),
        ({'task': 'never_ready'}, {}, 'requeued 100 times'),
        ({'task': 'poll', 'args': [0]}, {'most_sent': 5}, 'more than 5 tasks, most often poll'),
        ({'task': 'poll', 'args': [1]}, {'most_sent': 5}, 'more than 5 tasks, most often poll'),
        ('nowhere.yaml', {}, 'there is no file .*nowhere.yaml'),
    ],
)
def test_the_pytest_fixture_explains_a_wrong_workflow_or_option_in_its_error(arpeggio, workflow, options, said):
    with pytest.raises(WorkflowError, match=said):
        arpeggio.run(workflow, app, **options)


@pytest.mark.parametrize('sent', [echo.s(), group(echo.s(), echo.s())])
def test_the_pytest_fixture_fails_the_test_if_a_task_waits_for_the_result_of_another_task(arpeggio, sent):
    with pytest.raises(pytest.fail.Exception, match='is waiting for the result of another'):
        arpeggio.run({'task': 'fetch'}, app, tasks={fetch: lambda: sent.delay().get(disable_sync_subtasks=False)})


@pytest.mark.parametrize(
    ('setting', 'failure'),
    [('task_time_limit', 'TimeLimitExceeded'), ('task_soft_time_limit', 'SoftTimeLimitExceeded')],
)
def test_the_pytest_fixture_enforces_the_time_limits_in_the_celery_settings(arpeggio, monkeypatch, setting, failure):
    monkeypatch.setitem(app.conf.changes, setting, 60)
    assert [each.type for each in arpeggio.run({'task': 'echo'}, app, durations={echo: '1h'}).failures] == [failure]


def test_the_pytest_fixture_enforces_the_rate_limit_of_a_task_on_its_virtual_clock(arpeggio, monkeypatch):
    monkeypatch.setitem(vars(echo), 'rate_limit', '1/h')
    run = arpeggio.run({'map': {'task': 'echo', 'range': 3}}, app)
    assert [call.at - START for call in run.calls] == [0 * HOUR, HOUR, 2 * HOUR]


def test_the_pytest_fixture_keeps_state_stored_on_a_task_instance_between_calls(arpeggio):
    run = arpeggio.start({'chain': [{'task': 'count'}, {'task': 'count', 'immutable': True, 'countdown': '1h'}]}, app)
    run.finish()
    assert run.result == 2


def test_the_pytest_fixture_warns_about_a_task_with_its_own_backend_and_writes_nothing_to_that_backend(arpeggio):
    own = stores_apart.backend
    with pytest.warns(UserWarning, match='stores_apart has its own backend'):
        run = arpeggio.run({'task': 'stores_apart'}, app)
    assert (run.state, own.get_state(run.result), stores_apart.backend) == ('Succeeded', 'PENDING', own)


def test_a_celery_app_created_inside_a_task_uses_its_own_broker_and_backend_after_the_fixture_run_ends(arpeggio):
    made = []

    def make():
        made.append(Celery(broker='memory://', backend='cache+memory://'))
        made[0].send_task('echo').forget()

    assert arpeggio.run({'task': 'fetch'}, app, tasks={fetch: make}).calls_of(echo)
    assert made[0].send_task('echo', queue='late').state == 'PENDING'


def state_of_celery():
    owners = [Task, Celery, type(app.backend), *app.tasks.values(), *map(type, app.tasks.values())]
    of_app = [app.backend, app.pool, app.producer_pool, dict(app.tasks), dict(app.conf.changes)]
    of_process = [_state.get_current_app(), _state.default_app, list(sys.path), os.environ.get('ARPEGGIO_LOCAL_SOCKET')]
    return [[dict(vars(owner)) for owner in owners], of_app, of_process]


def test_the_pytest_fixture_accepts_the_module_of_a_celery_app_in_place_of_the_app(arpeggio):
    assert arpeggio.run({'task': 'echo', 'args': [7]}, sys.modules[__name__]).result == 7


def test_the_pytest_fixture_restores_the_celery_app_and_writes_nothing_to_its_real_broker_or_backend(arpeggio):
    own = echo.delay('before')
    before = state_of_celery()
    sent = []
    tasks = {'other.task': lambda: sent.append(echo.delay('sent').id)}
    assert arpeggio.run({'task': 'other.task'}, app, tasks=tasks).calls_of(echo)[0].result == 'sent'
    with pytest.raises(pytest.fail.Exception, match='stop'):
        arpeggio.run({'task': 'echo'}, app, tasks={echo: lambda: pytest.fail('stop')})
    assert state_of_celery() == before
    assert app.AsyncResult(sent[0]).state == 'PENDING'
    with app.connection() as connection:
        queue = connection.SimpleQueue('celery')
        assert (queue.qsize(), queue.get(timeout=1).headers['id']) == (1, own.id)
    assert arpeggio.run({'task': 'fetch'}, app).result == 'real'


@task(autoretry_for=(OSError,), bind=True)
async def doubled(self, number):
    await asyncio.sleep(0)
    if not self.request.retries:
        raise OSError('once')
    return 2 * number


def test_the_pytest_fixture_awaits_async_tasks_and_async_mocks_even_inside_a_running_event_loop(arpeggio):
    async def shout(value):
        return f'{value}!'

    async def within_a_loop():
        return arpeggio.run(spec, app=app, tasks={'echo': shout})

    spec, before = {'chain': [{'task': 'doubled', 'args': [2]}, {'task': 'echo'}]}, dict(vars(doubled))
    for run in (arpeggio.run(spec, app=app, tasks={'echo': shout}), asyncio.run(within_a_loop())):
        assert [(call.outcome, call.result) for call in run.calls] == [
            ('Retried', None),
            ('Succeeded', 4),
            ('Succeeded', '4!'),
        ]
    assert vars(doubled).keys() - before.keys() <= {'_exec_options', '_default_request'}
    assert doubled._orig_run == before['_orig_run']


def test_the_pytest_fixture_delivers_signals_to_a_wait_step_and_enforces_their_type_and_the_wait_limit(arpeggio):
    spec = {'chain': [{'wait': 'amount', 'type': 'integer', 'waitLimit': '48h'}, {'task': 'add', 'args': [1]}]}
    assert arpeggio.run(spec, app, signals={'amount': 2}).result == 3
    assert [each.type for each in arpeggio.run(spec, app).failures] == ['WaitLimitExceeded']
    run = arpeggio.start(spec, app)
    run.clock.advance('47h')
    with pytest.raises(WorkflowError, match='must be an integer'):
        run.signal('amount', 'many')
    assert run.state == 'WaitingForSignal'
    run.signal('amount', 4, note='counted')
    assert (run.state, run.result) == ('Succeeded', 5)
