from copy import deepcopy
from types import SimpleNamespace

import pytest
from celery import Celery, current_task, uuid
from celery.app import trace
from celery.exceptions import Ignore, ImproperlyConfigured, MaxRetriesExceededError

from arpeggio_celery import BatchTask
from arpeggio_launcher.app_reports.app_description import describe
from arpeggio_launcher.batching.batch_keys import batch_key_of
from arpeggio_launcher.batching.shared_runs import Call
from arpeggio_launcher.large_values.arguments import LargeArguments
from arpeggio_launcher.shared_with_operator import BATCH_HEADER, GIVEN_VALUES_HEADER, ON_LOST_HEADER
from arpeggio_launcher.task_layers import TaskLayers
from arpeggio_launcher.user_app.sample_call import sample_call_of


def task_of(function, **options):
    app = Celery('batches', broker='memory://', backend='cache+memory://', set_as_current=False)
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


def run_batch(function, items, further=(), **options):
    """Returns the result or the error's name of each call, and the lists that the function got."""
    seen = []

    def model(items, *further):
        seen.append(list(items))
        return function(items, *further)

    task = task_of(model, **options)
    TaskLayers(FakeStore(None, None), None).apply_around_run(task, task.app)
    tracer = trace.build_tracer('model', task, app=task.app)
    calls = [Call({'id': uuid(), 'args': [each, *deepcopy(further)], 'kwargs': {}}, None) for each in items]
    for call in calls:
        if isinstance(call.args[0], tuple):
            call.fields[GIVEN_VALUES_HEADER] = ['mark']
    ends = {}

    def trace_call(_name, task_id, fields, body, *_):
        ends[task_id] = tracer(task_id, body[0], body[1], fields)
        return ends[task_id]

    task.arpeggio_shared_runs.run(calls, trace_call, wants_reprs=False)
    outcomes = [ends[call.fields['id']] for call in calls]
    return [type(end.info.retval).__name__ if end.info else end.retval for end in outcomes], seen


def test_in_an_outage_the_splitting_stops_after_three_single_calls():
    def down(items):
        raise ConnectionError('refused')

    results, seen = run_batch(down, range(64))
    assert results == ['ConnectionError'] * 64
    assert [each for each in seen if len(each) == 1] == [[0], [32], [16]]


def test_bad_calls_in_a_row_are_not_taken_for_an_outage():
    results, _ = run_batch(lambda items: [1 // each for each in items], [0] * 8 + [1] * 24)
    assert results == ['ZeroDivisionError'] * 8 + [1] * 24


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


def test_an_item_that_the_apps_own_call_converts_shares_no_list_with_unconverted_ones():
    class Converting(BatchTask):
        def __call__(self, item):
            return self.run(str(item))

    assert run_batch(lambda items: items, [1, 2], base=Converting) == (['1', '2'], [['1'], ['2']])


class Wrapping(BatchTask):
    def __call__(self, item):
        return self.run(item if isinstance(item, list) else [item])


def test_the_apps_own_call_converts_each_item_also_if_the_first_is_a_large_value():
    assert run_batch(lambda items: items, [(1,), 2, (3,)], base=Wrapping) == ([[1], [2], [3]], [[[1]], [[2]], [[3]]])


def test_the_apps_own_call_converts_an_item_also_if_it_leaves_the_first_as_it_is():
    assert run_batch(lambda items: items, [[1], 2, [3]], base=Wrapping)[0] == [[1], [2], [3]]


def test_large_values_share_a_batch_if_the_apps_own_call_leaves_them_as_they_are():
    class Passing(BatchTask):
        def __call__(self, item):
            return self.run(item)

    assert run_batch(lambda items: items, [(1,), 2, (3,)], base=Passing) == ([1, 2, 3], [[1, 2, 3]])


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
