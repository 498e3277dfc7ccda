import os
import pickle
import sys
import threading
from contextlib import ExitStack, closing, suppress
from contextvars import ContextVar
from copy import deepcopy
from tempfile import TemporaryDirectory
from types import SimpleNamespace
from unittest.mock import Mock
from uuid import UUID

import pytest
from celery import Celery, _state, current_task, signals
from celery.exceptions import Ignore, ImproperlyConfigured, MaxRetriesExceededError, Retry

from arpeggio_celery import BatchTask
from arpeggio_launcher.app_reports.app_description import describe, sample_call_of
from arpeggio_launcher.batching import batch_job, call_variables
from arpeggio_launcher.batching.batch_keys import batch_key_of
from arpeggio_launcher.batching.calls import defer_postrun, skip_repeated_prerun
from arpeggio_launcher.batching.journal import Journal
from arpeggio_launcher.large_values.arguments import LargeArguments
from arpeggio_launcher.replacing import replace_all, wrap
from arpeggio_launcher.shared_with_operator import BATCH_HEADER, GIVEN_VALUES_HEADER, ON_LOST_HEADER
from arpeggio_launcher.task_layers import TaskLayers
from arpeggio_launcher.user_app.batched_tasks import own_call_classes

OPEN = 'open'
session = threading.local()


def task_of(function, **options):
    app = Celery('batches', broker='memory://', backend='cache+memory://', set_as_current=False)
    app.backend.client.cache.clear()
    function.__name__ = 'model'  # Celery makes no task of a lambda.
    options = {'base': BatchTask, 'batch_size': 64, **options}
    return app.task(name='model', shared=False, lazy=False, **options)(function)


class FakeStore(LargeArguments):
    """A tuple stands for the reference to a large value."""

    def resolve(self, request, args, kwargs):
        return [resolved(each) for each in args], kwargs


def resolved(value):
    if isinstance(value, list):
        return [resolved(each) for each in value]
    return value[0] if isinstance(value, tuple) else value


def run_batch(function, items, further=(), limit=None, on_journal=lambda _: None, has_begun=False, **options):
    """Returns the result or the error's name of each call (OPEN if it is undecided), and the function's lists."""
    seen = []

    def model(items, *further):
        seen.append(list(items))
        return function(items, *further)

    task = task_of(model, **options)
    TaskLayers(FakeStore(None, None), None).apply_to(task, task.app)
    messages = [({'id': f'id-{at}', 'args': [x, *deepcopy(further)], 'kwargs': {}}, None) for at, x in enumerate(items)]
    for fields, _ in messages:
        fields.update({'tenant': 'a', 'arpeggio_key': fields['id'], 'root_id': 'root', 'retries': 0})
        if isinstance(fields['args'][0], tuple):
            fields[GIVEN_VALUES_HEADER] = ['mark']
    signals_of_pool = [
        wrap('celery.app.trace:send_prerun', skip_repeated_prerun),
        wrap('celery.app.trace:send_postrun', defer_postrun),
    ]
    with ExitStack() as undo:
        undo.callback(replace_all(signals_of_pool))
        undo.callback(_state._set_current_app, _state._tls.current_app)
        task.app.set_current()
        path = os.path.join(undo.enter_context(TemporaryDirectory()), 'journal')
        journal = undo.enter_context(closing(Journal(path)))
        on_journal(journal)
        batch_job.run_batch('model', '', batch_job.Order(messages, has_begun, path, limit, False, False))
        journal.read()
    ends = {index: end for each in journal.ends for index, end, *_ in pickle.loads(each)}

    def outcome_of(at):
        if at not in ends:
            return OPEN
        result = task.backend.get_result(f'id-{at}')
        return type(result).__name__ if ends[at][0] else result

    return list(map(outcome_of, range(len(messages)))), seen


@pytest.fixture
def events():
    """Lists each `task_prerun` and `task_postrun` with its task id."""
    listed = []

    def note(signal, task_id, **_):
        listed.append((signal.name, task_id))

    for signal in (signals.task_prerun, signals.task_postrun):
        signal.connect(note)
    yield listed
    for signal in (signals.task_prerun, signals.task_postrun):
        signal.disconnect(note)


def dividing(items):
    return [1 // each for each in items]


def test_if_all_calls_fail_each_fails_in_its_own_run_after_a_quarter_as_many_shared_runs():
    results, seen = run_batch(dividing, [0] * 64)
    assert results == ['ZeroDivisionError'] * 64
    assert [sum(len(each) == 1 for each in seen), len(seen)] == [64, 80]


@pytest.mark.parametrize('at', [0, 21, 63])
def test_one_bad_item_among_64_takes_13_runs(at):
    results, seen = run_batch(dividing, [int(each != at) for each in range(64)])
    assert (results.count(1), results[at], len(seen)) == (63, 'ZeroDivisionError', 13)


def test_equal_bad_items_fail_no_good_call():
    items = [int(at not in (0, 4, 8)) for at in range(16)]
    assert run_batch(dividing, items)[0] == [each or 'ZeroDivisionError' for each in items]


def test_each_call_gets_one_pair_of_signals_around_all_its_runs_and_each_run_its_own(events):
    run_batch(lambda items: events.append(items) or dividing(items), [1, 0])
    pre, post, new_id = ('task_prerun', None), ('task_postrun', None), events[5][1]
    assert UUID(new_id)
    assert events == [
        *[('task_prerun', 'id-0'), ('task_prerun', 'id-1')],
        *[pre, [1, 0], post, ('task_prerun', new_id), ('task_postrun', new_id)],
        *[pre, [1], post, ('task_postrun', 'id-0')],
        *[pre, [0], post, ('task_postrun', 'id-1')],
    ]


def test_a_call_that_before_start_refuses_is_left_out_and_the_hook_runs_once_for_each_call():
    asked = []

    class Checking(BatchTask):
        def before_start(self, task_id, args, kwargs):
            asked.append(task_id)
            if args[0] == 7:
                raise PermissionError

    results, seen = run_batch(dividing, [1, 7, 0], base=Checking)
    assert (results, seen[0]) == ([1, 'PermissionError', 'ZeroDivisionError'], [1, 0])
    assert asked == ['id-0', 'id-1', 'id-2']


def test_the_hooks_of_a_call_keep_its_context_variables_and_the_attributes_of_its_request():
    owner, seen = ContextVar('owner'), []

    class Remembering(BatchTask):
        def before_start(self, task_id, args, kwargs):
            owner.set(task_id)
            self.request.user = args[0]

        def on_success(self, *_):
            seen.append((owner.get(), self.request.user))

    results, _ = run_batch(lambda _: [each.user for each in current_task.batch_requests], [5, 6], base=Remembering)
    assert (results, seen) == ([5, 6], [('id-0', 5), ('id-1', 6)])


def test_a_later_job_repeats_before_start_only_for_a_call_whose_request_it_has_changed():
    journals = []

    class Remembering(BatchTask):
        def before_start(self, task_id, args, kwargs):
            if args[0] == 5:
                self.request.user = 'ada'

    run_batch(lambda items: items, [5, 6], on_journal=journals.append, base=Remembering)
    assert journals[0].begun == {1}


def test_a_run_sees_the_variables_on_which_its_calls_agree_although_another_calls_hook_has_cleared_them():
    tenant = ContextVar('tenant')

    class OfTenant(BatchTask):
        def before_start(self, task_id, args, kwargs):
            tenant.set(self.request.tenant)
            session.tenant = UUID(int=len(self.request.tenant))

        def after_return(self, *_):
            vars(session).clear()

    def answering(items):
        return [[tenant.get(), session.tenant.int] for _ in dividing(items)]

    results, seen = run_batch(answering, [1, 0, 1, 1], base=OfTenant, batch_cleans_up=True)
    assert (results, seen[-1]) == ([['a', 1], 'ZeroDivisionError', ['a', 1], ['a', 1]], [1, 1])


def test_calls_whose_before_start_sets_different_variables_share_no_run():
    owner = ContextVar('owner', default=None)

    class OfOwner(BatchTask):
        def before_start(self, task_id, args, kwargs):
            owner.set([args[0] % 2])

    assert run_batch(lambda items: owner.get() * len(items), [1, 2, 3], base=OfOwner) == ([1, 0, 1], [[1, 3], [2]])


def test_a_call_keeps_its_thread_local_tenant_if_an_earlier_task_had_left_the_same_one(monkeypatch):
    monkeypatch.setattr(call_variables, '_attributes', {})
    monkeypatch.setattr(session, 'tenant_id', 1, raising=False)

    class OfTenant(BatchTask):
        def before_start(self, task_id, args, kwargs):
            session.tenant_id = args[0]

    results, _ = run_batch(lambda items: [session.tenant_id] * len(items), [1, 1, 2, 2], base=OfTenant)
    assert results == [1, 1, 2, 2]


def test_a_run_has_what_task_prerun_sets_also_if_the_receiver_skips_the_runs_own_signal():
    def enter(task_id, task, **_):
        if task_id:
            session.shop = task.request.tenant

    def leave(task_id, **_):
        if task_id:
            session.shop = None

    with ExitStack() as undo:
        for signal, receiver in ((signals.task_prerun, enter), (signals.task_postrun, leave)):
            signal.connect(receiver)
            undo.callback(signal.disconnect, receiver)
        results, _ = run_batch(lambda items: [session.shop for _ in dividing(items)], [1, 0, 1, 1])
    assert results == ['a', 'ZeroDivisionError', 'a', 'a']


def test_a_receiver_that_skips_signals_without_an_id_rolls_back_a_failed_run_before_the_next():
    uncommitted, committed = [], []

    def roll_back(task_id, **_):
        if task_id:
            uncommitted.clear()

    def saving(items):
        uncommitted.extend(items)
        dividing(items)
        committed.extend(uncommitted)
        uncommitted.clear()

    with ExitStack() as undo:
        signals.task_postrun.connect(roll_back)
        undo.callback(signals.task_postrun.disconnect, roll_back)
        run_batch(saving, [1, 2, 0, 4])
    assert committed == [1, 2, 4]


def test_after_an_interrupted_job_a_call_gets_task_prerun_again_and_not_before_start(events):
    class Locking(BatchTask):
        def before_start(self, *_):
            events.append('before_start')

    run_batch(events.append, [1], has_begun=True, base=Locking)
    assert events == [('task_prerun', 'id-0'), [1], ('task_postrun', 'id-0')]


def test_calls_whose_hook_gives_them_different_arguments_share_no_run():
    class Scaling(BatchTask):
        def before_start(self, task_id, args, kwargs):
            args.append(args[0] % 2)

    results, seen = run_batch(lambda items, odd: [odd] * len(items), [1, 2, 3], base=Scaling)
    assert (results, seen) == ([1, 0, 1], [[1, 3], [2]])


def test_a_shared_run_has_only_the_fields_that_its_calls_share_and_the_request_of_each_item():
    def describing(items):
        request = current_task.request
        shared = [request.id, request.root_id, request.get('arpeggio_key'), request.get('tenant'), request.retries]
        return [[*shared, each.id] for each in current_task.batch_requests]

    assert run_batch(describing, [1, 2])[0] == [[None, None, None, 'a', 0, f'id-{at}'] for at in (0, 1)]
    assert run_batch(describing, [1])[0] == [['id-0', 'root', 'id-0', 'a', 0, 'id-0']]


def test_a_shared_run_that_returns_after_its_time_limit_decides_nothing(monkeypatch):
    clock = [1.0]
    monkeypatch.setattr(batch_job, 'time', SimpleNamespace(monotonic=lambda: clock[0]))

    def slow(items):
        clock[0] += 0.6 * len(items)
        return dividing(items)

    assert run_batch(slow, [1, 1], limit=1) == ([OPEN, OPEN], [[1, 1]])
    assert run_batch(slow, [1, 0], limit=1.5)[0] == [1, 'ZeroDivisionError']


def test_a_terminate_voids_the_shared_run_of_its_call_and_only_removes_a_call_that_waits():
    journals = []

    def terminating_last(items):
        if len(items) == size:
            journals[-1].add('terminate', 3)
        return dividing(items)

    size = 4
    assert run_batch(terminating_last, [1, 1, 1, 1], on_journal=journals.append)[0] == [OPEN] * 4
    size = 2
    assert run_batch(terminating_last, [1, 1, 0, 1], on_journal=journals.append)[0] == [1, 1, 'ZeroDivisionError', OPEN]


def test_a_retry_reaches_only_the_call_that_asks_for_it_alone_even_if_the_function_catches_it():
    sent = []

    def retrying(items):
        if not all(items):
            with suppress(Retry):
                current_task.retry(exc=KeyError())
            return ['caught'] * len(items)
        return items

    results, _ = run_batch(retrying, [1, 0, 2], apply_async=lambda _task, args, *_, **__: sent.append(list(args)))
    assert (results, sent) == ([1, 'caught', 2], [[0]])


def test_a_list_of_another_length_is_never_matched_to_the_calls():
    results, _ = run_batch(lambda items: [each for each in items if each], [1, 0, 2])
    assert results == [1, 'BatchMismatch', 2]


@pytest.mark.parametrize('value', [{'saved': 2}, (['cat', 'dog'], [0.9, 0.8])])
def test_a_value_that_is_no_list_fails_all_calls_and_the_function_does_not_run_again(value):
    assert run_batch(lambda _: value, [1, 2]) == (['BatchMismatch'] * 2, [[1, 2]])


@pytest.mark.parametrize('sent', [lambda item: item, lambda item: (item,)], ids=['inline', 'large'])
def test_after_a_split_the_function_gets_the_arguments_as_they_were_sent(sent):
    def changing(rows, options):
        scale = options.pop('scale', 1)
        numbers = [row.pop() for row in rows]
        return [scale // each for each in numbers]

    results, _ = run_batch(changing, [sent([3, each]) for each in (1, 2, 0, 5)], [{'scale': 10}])
    assert results == [10, 5, 'ZeroDivisionError', 2]


def test_a_retry_with_new_arguments_gives_no_call_the_item_of_another():
    sent = []

    def falling_back(items):
        raise current_task.retry(args=[items[0], 'small'])

    run_batch(falling_back, [1, 2], apply_async=lambda _task, args, *_, **__: sent.append(list(args)))
    assert sent == [[1, 'small'], [2, 'small']]


@pytest.mark.parametrize(('cause', 'outcome'), [(KeyError(), 'KeyError'), (None, 'default')])
def test_a_retry_with_none_left_raises_in_the_function_and_only_for_the_bad_call(cause, outcome):
    def retrying(items):
        try:
            return items if all(items) else current_task.retry(exc=cause)
        except MaxRetriesExceededError:
            return ['default'] * len(items)

    assert run_batch(retrying, [1, 0, 2], max_retries=0)[0] == [1, outcome, 2]


def test_a_final_state_that_the_function_stores_for_a_bad_item_reaches_no_other_call():
    failed = set()

    class Watched(BatchTask):
        def update_state(self, *_, **__):
            failed.add(self.request.args[0])

    def failing(items):
        if all(items):
            return items
        current_task.update_state(state='FAILURE')
        raise Ignore

    run_batch(failing, [1, 0, 2], base=Watched)
    assert failed == {0}


def test_no_call_gets_a_column_of_a_table_as_its_result():
    class Table:
        columns = ('label', 'score')

        def __init__(self, items):
            self.shape = len(items), 2

        def __len__(self):
            return self.shape[0]

        def __iter__(self):
            return iter(self.columns)

    assert run_batch(Table, [1, 2])[0] == ['BatchMismatch'] * 2


class InContext(BatchTask):
    entered = 0

    def __call__(self, *args, **kwargs):
        InContext.entered += 1
        try:
            return self.run(*args, **kwargs)
        finally:
            InContext.entered -= 1


def test_a_class_with_its_own_call_is_named_as_the_reason_for_single_calls():
    task = task_of(lambda items: items, base=InContext)
    TaskLayers(FakeStore(None, None), None).apply_to(task, task.app)
    assert own_call_classes.pop('model') == 'InContext'


@pytest.mark.parametrize('hook', ['on_failure', 'after_return'])
@pytest.mark.parametrize(('cleans_up', 'named'), [(False, 'RollingBack'), (True, None)])
def test_a_class_that_may_roll_back_in_a_hook_gets_batches_only_with_batch_cleans_up(hook, cleans_up, named):
    own_call_classes.clear()
    task = task_of(
        lambda items: items, base=type('RollingBack', (BatchTask,), {hook: print}), batch_cleans_up=cleans_up
    )
    TaskLayers(FakeStore(None, None), None).apply_to(task, task.app)
    assert own_call_classes.pop('model', None) == named


def test_with_batch_through_call_the_classs_own_call_surrounds_each_run():
    def within(items):
        return [InContext.entered // each for each in items]

    results, seen = run_batch(within, [1, (1,), 0, 1], base=InContext, batch_through_call=True)
    assert (results, seen[:2]) == ([1, 1, 'ZeroDivisionError', 1], [[1, 1, 0, 1], [1, 1]])


def test_a_function_that_returns_nothing_gives_each_item_of_a_map_none():
    task = task_of(lambda _: None)
    task.push_request({BATCH_HEADER: 'model'})
    assert task.run([1, 2]) == [None, None]


def test_the_batch_of_a_map_is_passed_whole_and_fails_with_the_error_of_an_item():
    task = task_of(lambda items: [each or KeyError(each) for each in items])
    task.push_request({BATCH_HEADER: 'model'})
    assert task.run([1, 2]) == [1, 2]
    with pytest.raises(KeyError):
        task.run([1, 0])


@pytest.mark.parametrize(('name', 'value'), [('batch_size', 0), ('batch_wait', '1s'), ('batch_across', 'tenant')])
def test_a_wrong_option_is_named_with_its_task(name, value):
    with pytest.raises(ImproperlyConfigured, match=f'{name} of the task model is {value!r}: set it to'):
        task_of(lambda items: items, **{name: value})


def test_arpeggio_init_gets_no_reason_to_set_prefetch_or_tasks_per_slot():
    described = describe(task_of(lambda items: items).app)
    assert 'model' in described['tasks']
    assert described['batchSizes'] == {}
    assert 'OwnStrategy' not in described['settings']


def test_arpeggio_init_suggests_a_call_with_one_item():
    def model(texts: list[str], labels: list[str]):
        return texts

    assert sample_call_of(task_of(model))['args'] == ['text', []]


def key_of(args=(1,), kwargs=None, **headers):
    task = task_of(lambda items, **_: items, batch_across=['X-Region'])
    about = {'delivery_info': {'routing_key': 'celery'}, 'time_limits': (None, None)}
    return batch_key_of(SimpleNamespace(task=task, args=args, kwargs=kwargs or {}, request_dict=headers, **about))


@pytest.mark.parametrize(
    'call',
    [
        {'args': (2,), 'retries': 0},
        {'args': (), 'kwargs': {'items': 2}},
        {'traceparent': 'a', 'stamps': {}, 'tenant': None, 'x_region': 'eu'},
        {'baggage': 'sentry-trace_id=1', 'headers': {'sentry-trace': 'a'}},
    ],
)
def test_items_and_tracing_do_not_keep_calls_apart(call):
    assert key_of(**call) == key_of() is not None


@pytest.mark.parametrize(
    ('one', 'other'),
    [
        ({'args': (1, 1)}, {'args': (1, True)}),
        ({'args': (1, {'add': 1, 'times': 2})}, {'args': (1, {'times': 2, 'add': 1})}),
        ({'kwargs': {'steps': {'add': 1, 'times': 2}}}, {'kwargs': {'steps': {'times': 2, 'add': 1}}}),
        ({'retries': 0}, {'retries': 1}),
        ({'tenant': 'a'}, {'tenant': 'b'}),
        ({'stamps': {'group': 'a'}}, {}),
        ({'baggage': 'sentry-trace_id=1,user.id=7'}, {'baggage': 'sentry-trace_id=1,user.id=8'}),
    ],
)
def test_further_arguments_and_the_apps_headers_keep_calls_apart(one, other):
    assert key_of(**one) != key_of(**other)


@pytest.mark.parametrize('call', [{ON_LOST_HEADER: 'Fail'}, {BATCH_HEADER: 'model'}, {'args': ()}])
def test_some_calls_run_alone(call):
    assert key_of(**call) is None


def test_a_job_ends_the_time_limit_of_gevent_before_its_calls_are_concluded(monkeypatch):
    limit = Mock()
    greenlet = SimpleNamespace(arpeggio_time_limit=limit)
    monkeypatch.setitem(sys.modules, 'gevent', SimpleNamespace(getcurrent=lambda: greenlet))
    run_batch(dividing, [1, 1])
    assert (limit.close.called, greenlet.arpeggio_time_limit) == (True, None)
