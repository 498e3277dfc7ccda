import json

import pytest

from arpeggio_launcher.large_values.reader import NoSuchField, ValueReader
from arpeggio_launcher.large_values.sources import ValueUnavailable

MARK = {'arpeggio.dev/mark': 'm'}


class Values:
    """Objects and kept texts by their names."""

    def __init__(self, values):
        self._values = values
        self.asked = []

    def stored(self, reference):
        return json.dumps(self._get(reference['arpeggio.dev/value'])).encode()

    def results(self, fields):
        return [self._get(field) for field in fields]

    def _get(self, name):
        self.asked.append(name)
        if name not in self._values:
            raise ValueUnavailable(name)
        return self._values[name]


def stored(url, **fields):
    return {**MARK, 'arpeggio.dev/value': url, 'bytes': 9, **fields}


def part(url, start, count):
    return stored(url, **{'from': start, 'count': count, 'of': 3})


def kept(member, start, count):
    return {**MARK, 'arpeggio.dev/kept': [1, member, 1, 0, 0], 'flat': True, 'from': start, 'count': count}


def test_loading_stored_task_arguments_fetches_each_stored_value_once_even_if_their_items_are_interleaved():
    whole = '{\t"arpeggio.dev/value":"a","bytes":9,"from":0,"count":3,"of":3}'
    values = Values({'1:0': f'[0, {whole}]', '1:1': '[7, 8]', 'a': [1, 2, 3], 'b': [4, 5, 6]})
    given = [kept(0, 0, 2), part('b', 2, 1), kept(1, 1, 1), kept(0, 2, 2), 9, part('b', 0, 2), kept(1, 0, 1)]
    assert ValueReader('m', values).whole(given) == [0, 1, 6, 8, 2, 3, 9, 4, 5, 7]
    assert sorted(values.asked) == ['1:0', '1:1', 'a', 'b']


def test_a_stored_item_that_task_arguments_reference_twice_is_loaded_as_two_separate_objects():
    values = Values({'a': [{}, {}, {}], 'b': {}, '1:0': '[{}]'})
    items = ValueReader('m', values).whole([part('a', 0, 1), stored('b'), kept(0, 0, 1)] * 2)
    assert len(set(map(id, items))) == 6


def test_a_streamed_task_argument_is_fetched_only_a_little_ahead_and_raises_when_it_reaches_a_missing_part():
    values = Values({'a': 1, 'b': 2, 'c': 3, 'd': 4})
    items = ValueReader('m', values).streamed([stored(url, bytes=8 * 1024**2) for url in 'abcde'])
    assert [(next(items), len(values.asked)) for _ in range(4)] == [(1, 2), (2, 2), (3, 4), (4, 4)]
    with pytest.raises(ValueUnavailable):
        next(items)


def test_a_field_of_a_stored_large_value_can_be_streamed_and_a_missing_field_raises():
    reader = ValueReader('m', Values({'a': {'rows': [1, 2]}}))
    assert next(reader.streamed(stored('a', field=['rows']))) == 1
    with pytest.raises(NoSuchField, match='has no field size'):
        reader.whole(stored('a', field=['rows', 'size']))
