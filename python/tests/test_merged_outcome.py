import json

import pytest
from celery import Celery
from kombu.exceptions import DecodeError

from arpeggio_launcher.shared_with_operator import MAX_MERGED_RESULT_BYTES
from arpeggio_launcher.unique.outcome import NotShared, Outcome, Unencodable, outcome_in, primary_of, text_of

PICKLES = {'result_serializer': 'pickle', 'accept_content': ['json', 'pickle']}
PICKLES_ONLY_RESULTS = {'result_serializer': 'pickle', 'result_accept_content': ['pickle']}


class NeedsTwo(Exception):
    def __init__(self, item, count):
        super().__init__(f'{count} of {item}')


class Rewords(Exception):
    def __init__(self, item):
        super().__init__(f'no {item}')


def work():
    return None


def task_with(**settings):
    app = Celery(set_as_current=False)
    app.conf.update(settings)
    return app.task(name='work', shared=False, lazy=False)(work)


def sent(value, task, status='SUCCESS', **options):
    return text_of(Outcome('one', status, value), task, **options)


@pytest.mark.parametrize(
    ('settings', 'value'),
    [({}, {'long': 2**70, 'text': 'é"'}), ({}, b'\xff'), (PICKLES, (1, {2})), (PICKLES_ONLY_RESULTS, [1])],
)
def test_a_deduplicated_call_gets_the_result_of_the_equal_call_that_ran(settings, value):
    task = task_with(**settings)
    assert outcome_in(sent(value, task), task) == Outcome('one', 'SUCCESS', value)


def test_a_result_that_is_too_large_or_would_change_in_serialization_is_not_shared_with_deduplicated_calls():
    for value in ((1, 2), {1}):
        with pytest.raises(NotShared, match='accept_content'):
            sent(value, task_with(**PICKLES_ONLY_RESULTS))
    with pytest.raises(NotShared, match='8 MiB'):
        sent('x' * MAX_MERGED_RESULT_BYTES, task_with())


def test_a_shared_bytearray_result_reaches_a_deduplicated_binary_step_unchanged_and_a_plain_call_as_bytes():
    task = task_with()
    text = sent([bytearray(b'\xff')], task, is_binary_step=True)
    values = [outcome_in(text, task, is_binary_step).result for is_binary_step in (True, False)]
    assert [(value, type(value)) for (value,) in values] == [(b'\xff', bytearray), (b'\xff', bytes)]


def test_a_result_that_json_refuses_reaches_a_deduplicated_step_that_encodes_arrays():
    task = task_with()
    assert outcome_in(sent([bytearray(b'a')], task), task, encodes_arrays=True).result == [bytearray(b'a')]


def test_a_deduplicated_call_gets_a_placeholder_for_a_result_that_cannot_be_serialized():
    task = task_with()
    assert isinstance(outcome_in(sent(object(), task), task).result, Unencodable)


def test_a_deduplicated_call_reads_a_pickled_result_only_if_the_app_accepts_pickle_from_its_broker():
    with pytest.raises(DecodeError, match='ContentDisallowed'):
        outcome_in(sent({1}, task_with(**PICKLES)), task_with(**PICKLES_ONLY_RESULTS))


@pytest.mark.parametrize('raised', [NeedsTwo('tea', 2), Rewords('tea')])
@pytest.mark.parametrize('settings', [{}, PICKLES])
def test_a_deduplicated_call_gets_an_exception_of_the_original_type_whatever_its_constructor_takes(settings, raised):
    task = task_with(**settings)
    error = outcome_in(sent(raised, task, 'FAILURE'), task).result
    assert (type(error), error.args) == (type(raised), raised.args)


@pytest.mark.parametrize(('module', 'name'), [('elsewhere', 'RangeError'), ('builtins', 'dict')])
def test_a_deduplicated_call_stores_an_exception_of_an_unknown_class_under_its_original_name(module, name):
    task, stored = task_with(), {'exc_type': name, 'exc_message': ('far',), 'exc_module': module}
    error = outcome_in(json.dumps({'into': 'one', 'status': 'FAILURE', 'result': stored}), task).result
    assert task.backend.prepare_exception(error) == stored


@pytest.mark.parametrize('text', ['', '[]', 7, '{"into":"one","status":"LATER"}', '{"into":"one","status":"FAILURE"}'])
def test_an_unreadable_result_for_a_deduplicated_call_raises_an_error_that_names_the_message_header(text):
    with pytest.raises(DecodeError, match='arpeggio_merged'):
        outcome_in(text, task_with())
    assert primary_of({'arpeggio_merged': text}) in (None, 'one')
