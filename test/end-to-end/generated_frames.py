"""Generated frames and arrays go through the launcher's encoding. `generated-frames.test.ts` runs this file."""

import random
import unittest
import warnings
from datetime import date, datetime, time, timedelta, timezone
from decimal import Decimal

import numpy
import pandas
import pyarrow
from kombu.exceptions import EncodeError

from arpeggio_launcher.large_values import binary

TOKYO = timezone(timedelta(hours=9))
NAN = float('nan')
MISSING = [None, NAN, pandas.NaT, pandas.NA]
# Values of one family can share a column.
FAMILIES = [
    [0, -3, 2**62 + 1],
    [1, 2.5, float('inf')],
    [True, False],
    ['', 'ä', 'nan'],
    [b'', b'\xff'],
    [date(2026, 1, 1), date(1, 1, 1)],
    [datetime(2026, 1, 2, 17, 45), datetime(2026, 1, 1, 0, 0, 0, 1)],
    [datetime(2026, 1, 2, 8, tzinfo=TOKYO)],
    [time(8, 30)],
    [timedelta(days=1, microseconds=1)],
    [Decimal('1.10'), Decimal(-7)],
]
ODD = [2**70, {1}, time(8, tzinfo=TOKYO), datetime(2026, 1, 1, tzinfo=timezone.utc), pandas.Timestamp(1), 1j, {}]
OFFSETS = [
    *('MS', 'ME', '-2D', '15min', 'W-WED', 'QE-FEB', 'B', 'SMS'),
    pandas.DateOffset(months=1),
    pandas.offsets.CustomBusinessDay(holidays=['2026-01-02'], weekmask='Mon Tue Fri'),
    pandas.offsets.BusinessHour(start='10:30', end='12:30'),
]


def passed(value):
    return binary.decode_stored(binary.encode_result(value, is_refused=True)[0])


def objects(*cells):
    return pandas.Series(list(cells), dtype=object)


def plain(value):
    """Equal for equal values, and for a list and its array. It shares no code with the launcher's comparison."""
    if isinstance(value, dict):
        return {key: plain(each) for key, each in value.items()}
    if isinstance(value, (list, tuple, numpy.ndarray, pandas.Index, pandas.Series)):
        return [plain(each) for each in value]
    if isinstance(value, set):
        return value
    if pandas.isna(value):
        return ('missing', str(value))
    if isinstance(value, numpy.generic):
        value = value.item()
    return (type(value) is date, value.isoformat()) if isinstance(value, (date, time)) else value


def cell_maker(chance, is_regular, depth=0):
    """Regular cells have one structure and one family of values, so nothing excuses a refusal."""
    shape = chance.choice(['value', 'value', 'list', 'dict'] if depth < 2 else ['value'])
    if shape == 'value':
        family = chance.choice([each for each in FAMILIES if not (is_regular and depth and each is FAMILIES[7])])
        values = family if is_regular else family + chance.choice([[chance.choice(ODD)], *FAMILIES])
        return lambda: chance.choice(MISSING if chance.random() < 0.25 else values)
    first, second = (cell_maker(chance, is_regular, depth + 1) for _ in range(2))
    if shape == 'list':
        return lambda: None if chance.random() < 0.1 else [first() for _ in range(chance.randrange(3))]
    return lambda: {'b': first(), **({'a': second()} if is_regular or chance.random() < 0.8 else {})}


def generated_frame(chance, is_regular):
    rows = chance.randrange(5)
    make = cell_maker(chance, is_regular)
    frame = pandas.DataFrame({'number': numpy.arange(rows) / 2, 'cells': objects(*(make() for _ in range(rows)))})
    kind = chance.choice(['range', 'times', 'durations', 'objects', 'levels'])
    if kind == 'times':
        zone = chance.choice([None, 'Europe/Paris'])
        frame.index = pandas.date_range('2026-01-01', periods=rows, freq=chance.choice(OFFSETS), tz=zone)
    elif kind == 'durations':
        frame.index = pandas.timedelta_range(0, periods=rows, freq='2h')
    elif kind == 'objects':
        label = cell_maker(chance, is_regular, depth=2)
        frame.index = pandas.Index([label() for _ in range(rows)], dtype=object, name='cells')
    elif kind == 'levels':
        frame.index = pandas.MultiIndex.from_arrays([range(rows), [date(2026, 1, 1)] * rows], names=['n', 'day'])
    return frame


class Frames(unittest.TestCase):
    def assert_arrives_equal(self, frame):
        got = passed(frame)
        self.assertEqual([plain(got[name]) for name in got], [plain(frame[name]) for name in frame])
        self.assertEqual((plain(got.index), got.index.names), (plain(frame.index), frame.index.names))
        self.assertEqual(list(got.dtypes), list(frame.dtypes))
        self.assertEqual(getattr(got.index, 'freq', None), getattr(frame.index, 'freq', None))

    def test_a_frame_whose_columns_have_one_type_each_arrives_equal(self):
        for seed in range(250):
            with self.subTest(seed=seed):
                self.assert_arrives_equal(generated_frame(random.Random(seed), is_regular=True))

    def test_any_other_frame_arrives_equal_or_its_error_names_the_column(self):
        for seed in range(350):
            with self.subTest(seed=seed):
                try:
                    self.assert_arrives_equal(generated_frame(random.Random(seed), is_regular=False))
                except EncodeError as error:
                    self.assertRegex(str(error), '^the (column|index) cells ')

    def test_a_value_that_would_change_is_refused_wherever_it_is(self):
        mixed = [date(2026, 1, 1), datetime(2026, 1, 2, 17, 45)]
        zones = objects(datetime(2026, 1, 1, tzinfo=timezone.utc), datetime(2026, 1, 1, tzinfo=TOKYO))
        levels = pandas.MultiIndex.from_arrays([[1, 2], objects(*mixed)], names=['n', 'due'])
        for value, says in [
            (pandas.DataFrame({'due': mixed}), 'the column due .* tolist'),
            (pandas.DataFrame({'seen': zones}), 'the column seen '),
            (pandas.DataFrame({'found': [[{'a': 1}], [{'b': 2}]]}), 'the column found '),
            (pandas.DataFrame({'due': pandas.Categorical(mixed)}), 'the column due .* rename_categories'),
            (pandas.DataFrame({'n': [1, 2]}, index=levels), 'the index due '),
            (objects(*mixed).rename('due'), 'the Series due '),
        ]:
            with self.subTest(says), self.assertRaisesRegex(EncodeError, says):
                passed(value)

    def test_the_list_that_a_refusal_advises_arrives_unchanged(self):
        cells = [date(2026, 1, 1), datetime(2026, 1, 2, 8, tzinfo=TOKYO), {'a': 1}, {'b': None}]
        got = passed([pandas.DataFrame({'n': [1]}), objects(*cells).tolist()])
        self.assertEqual(plain(got[1]), plain(cells))

    def test_a_series_and_the_columns_of_a_frame_keep_their_frequency(self):
        series = pandas.Series([3, 4], index=pandas.date_range('2026-01-01', periods=2, freq='MS'))
        self.assertEqual([passed(series).index.freqstr, passed(series.to_frame().T).columns.freqstr], ['MS', 'MS'])

    def test_a_level_keeps_its_frequency_and_a_name_that_is_no_string(self):
        index = pandas.MultiIndex.from_product([['a'], pandas.date_range('2026', periods=2, freq='MS')], names=[0, 1])
        got = passed(pandas.DataFrame({'n': [1, 2]}, index)).index
        self.assertEqual((got.names, got.levels[1].freqstr), ([0, 1], 'MS'))

    def test_categories_and_an_index_whose_extension_type_would_be_lost_are_refused(self):
        days = pandas.date_range('2026-03-28', periods=2)
        for categories in (days.tz_localize('Europe/Berlin'), days.to_period('D')):
            with self.assertRaisesRegex(EncodeError, 'the column day'):
                passed(pandas.DataFrame({'day': pandas.Categorical(categories)}))
        with self.assertRaisesRegex(EncodeError, 'the index id'):
            passed(pandas.DataFrame({'n': [1, 2]}, pandas.Index([2**60 + 1, None], dtype='Int64', name='id')))

    def test_a_frame_without_columns_keeps_its_rows(self):
        self.assert_arrives_equal(pandas.DataFrame(index=range(3)))

    def test_the_stream_is_plain_arrow_to_other_readers_and_frames_without_extras_open(self):
        frame = pandas.DataFrame({'n': [1, 2]}, index=pandas.date_range('2026-01-01', periods=2))
        self.assertTrue(pyarrow.ipc.open_stream(binary.bytes_of_frame(frame)).read_pandas().equals(frame))
        table, sink = pyarrow.Table.from_pandas(frame), pyarrow.BufferOutputStream()
        with pyarrow.ipc.new_stream(sink, table.schema) as writer:
            writer.write_table(table)
        self.assertTrue(binary.frame_in(sink.getvalue(), {}).equals(frame))


class Arrays(unittest.TestCase):
    def test_an_array_arrives_with_its_type_shape_and_bytes(self):
        types = ['?', 'u1', '>i4', 'i8', 'f2', '>f8', 'c8', 'M8[ns]', 'm8[D]', 'S3', [('a', 'u2'), ('b', 'f4', (2,))]]
        for seed in range(200):
            chance = random.Random(seed)
            dtype, shape = numpy.dtype(chance.choice(types)), [chance.randrange(4) for _ in range(chance.randrange(4))]
            whole = numpy.ndarray(shape, dtype, chance.randbytes(int(numpy.prod(shape)) * dtype.itemsize))
            array = chance.choice([whole, whole.T, whole[::-2] if shape else whole])
            got = passed([array])[0]
            self.assertEqual((got.dtype, got.shape, got.tobytes()), (dtype, array.shape, array.tobytes()), seed)

    def test_the_advice_for_a_masked_array_keeps_its_mask(self):
        readings = numpy.ma.masked_values([10.0, 20.0, -9999.0], -9999.0)
        with self.assertRaisesRegex(EncodeError, 'its data and numpy.ma.getmaskarray'):
            passed(readings)
        self.assertEqual(numpy.ma.array(**passed({'data': readings.data, 'mask': readings.mask})).mean(), 15)


if __name__ == '__main__':
    warnings.simplefilter('ignore')
    unittest.main(warnings=False)
