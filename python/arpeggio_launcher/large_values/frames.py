"""Converts pandas frames to Arrow IPC streams and back, for `binary.py`.

A frame arrives equal, or is refused. Arrow infers one type for a column of Python objects and converts the values to
it, so each such column is read back and compared. Arrow has one kind of null, no frequencies and only strings as
names. What it lacks is noted in the schema's metadata, which other readers ignore.
"""

from __future__ import annotations

import contextlib
import itertools
import json
import sys
from datetime import time, timedelta
from typing import Any

from .frame_cells import is_same, with_missing
from .libraries import required

EXTRAS_KEY = b'arpeggio'


def bytes_of_frame(value: Any) -> bytes:
    """A Series becomes a frame with one column."""
    pandas, pyarrow = sys.modules['pandas'], required('pyarrow', 'a pandas frame in a result')
    if type(value) not in (pandas.DataFrame, pandas.Series):
        raise TypeError(
            f'a {type(value).__name__} would lose its extra attributes; return them beside a plain DataFrame or Series'
        )
    frame = value.to_frame('values') if isinstance(value, pandas.Series) else value
    try:
        table = pyarrow.Table.from_pandas(frame)
        read = table.slice(0, 1).to_pandas()
    except Exception as error:
        raise _explained(error, value) from None
    if not read.columns.equals(frame.columns):
        raise TypeError('pyarrow would change the column names of this frame; return its rename(columns=str)')
    extras = {
        'missing': _checked_objects(value, frame, table),
        'frequencies': [_frequency_of(labels) for labels in _labels_of(frame)],
        'names': frame.index.names if read.index.names != frame.index.names else None,
    }
    sink, text = pyarrow.BufferOutputStream(), json.dumps(extras, default=_plain_name)
    with pyarrow.ipc.new_stream(
        sink, table.schema.with_metadata({**table.schema.metadata, EXTRAS_KEY: text})
    ) as writer:
        writer.write_table(table)
    data = bytes(sink.getvalue())
    _check_labels(value, frame, data)
    return data


def frame_in(data: bytes | bytearray | memoryview, fields: dict[str, Any]) -> Any:
    what = 'a pandas frame in an argument'
    required('pandas', what)
    table = required('pyarrow', what).ipc.open_stream(bytes(data)).read_all()
    frame = table.to_pandas(integer_object_nulls=True).copy()  # Columns that share Arrow's memory are read-only.
    extras = json.loads(table.schema.metadata.get(EXTRAS_KEY, '{}'))  # Frames that 0.11.0 has stored have none.
    for at, kinds in extras.get('missing', {}).items():
        _restore_objects(frame, int(at), _objects_in(table.column(int(at))), kinds)
    if extras.get('names'):
        frame.index.names = list(map(_name_of, extras['names']))
    for labels, frequency in zip(_labels_of(frame), extras.get('frequencies', ())):
        if frequency:
            with contextlib.suppress(ValueError):  # A level arrives without its unused labels, and so may have gaps.
                labels.freq = _offset_of(frequency)
    return frame['values'].rename(_name_of(fields['series'])) if 'series' in fields else frame


def _name_of(stored: Any) -> Any:
    return tuple(stored) if isinstance(stored, list) else stored


def _plain_name(name: Any) -> int:
    if isinstance(name, sys.modules['numpy'].integer):
        return int(name)
    raise TypeError(f'pyarrow would change the name {name!r:.80} of the index; give it a string with rename_axis()')


def _labels_of(frame: Any) -> list[Any]:
    return [level for axis in frame.axes for level in getattr(axis, 'levels', [axis])]


def _values_at(frame: Any, at: int) -> Any:
    """`at` counts the columns, and then the levels of the index."""
    width = len(frame.columns)
    return frame.iloc[:, at] if at < width else frame.index.get_level_values(at - width)


def _objects_in(column: Any) -> Any:
    return column.to_pandas(integer_object_nulls=True).to_numpy(dtype=object, copy=True)


def _checked_objects(value: Any, frame: Any, table: Any) -> dict[int, str]:
    """Compares what Arrow has made of Python objects. Returns the kinds of the missing values in each such column."""
    width, levels = len(frame.columns), getattr(frame.index, 'levels', [frame.index])
    missing = {}
    for at, dtype in enumerate([*frame.dtypes, *(level.dtype for level in levels)]):
        categories = getattr(dtype, 'categories', None)
        if (dtype if categories is None else categories.dtype).name != 'object':
            continue
        kinds: list[str] = []
        try:
            column = table.column(at if at < width else table.schema.pandas_metadata['index_columns'][at - width])
            column = column if categories is None else column.chunk(0).dictionary
            sent = (_values_at(frame, at) if categories is None else categories).to_numpy(dtype=object)
            is_equal = all(map(is_same, sent, _objects_in(column), itertools.repeat(kinds)))
        except Exception as error:
            raise _refusal(value, at, f'cannot be stored by pyarrow ({error})') from None
        if not is_equal:
            raise _refusal(value, at, f'has values that would change, because pyarrow stores them as {column.type}')
        if categories is None and (at < width or len(levels) == 1):
            missing[at] = kinds[0] if len(set(kinds)) == 1 else ''.join(kinds)
    return missing


def _check_labels(value: Any, frame: Any, data: bytes) -> None:
    """pyarrow restores no extension type of categories or of an index, such as a time zone or nullable integers."""
    width, arrived = len(frame.columns), None
    for at, dtype in enumerate([*frame.dtypes, *(x.dtype for x in getattr(frame.index, 'levels', [frame.index]))]):
        own = getattr(dtype, 'categories', dtype if at >= width and hasattr(dtype, 'numpy_dtype') else None)
        own = getattr(own, 'dtype', own)
        if own is None or isinstance(own, sys.modules['numpy'].dtype) or own.name in ('str', 'string'):
            continue
        try:
            arrived = frame_in(data, {}) if arrived is None else arrived
            sent, read = (_values_at(each, at).dropna().tolist() for each in (frame, arrived))
        except Exception as error:
            raise _refusal(value, at, f'cannot be stored by pyarrow ({error})') from None
        if sent != read:
            raise _refusal(value, at, f'has values that would change, because pyarrow does not restore {own}')


def _restore_objects(frame: Any, at: int, cells: Any, kinds: str) -> None:
    pandas, next_kinds = sys.modules['pandas'], itertools.cycle(kinds)
    for row, cell in enumerate(cells if kinds else ()):
        cells[row] = with_missing(cell, next_kinds)
    if at < len(frame.columns):
        frame[frame.columns[at]] = pandas.Series(cells, index=frame.index, dtype=object)
    else:  # A label must be hashable, so an array was a tuple.
        labels = [tuple(each) if getattr(each, 'ndim', 0) else each for each in cells]
        frame.index = pandas.Index(labels, dtype=object, name=frame.index.name, tupleize_cols=False)


def _explained(error: Exception, value: Any) -> Exception:
    """Not every error of pyarrow names its column."""
    pyarrow, frame = sys.modules['pyarrow'], value.to_frame() if value.ndim == 1 else value
    for at in range(len(frame.columns) + frame.index.nlevels):
        try:
            alone = _values_at(frame, at).to_frame(name='values').reset_index(drop=True)
            pyarrow.Table.from_pandas(alone).slice(0, 1).to_pandas()
        except Exception as own:
            return _refusal(value, at, f'cannot be stored by pyarrow ({own.args[0] if own.args else own})')
    return TypeError(f'pyarrow cannot store the column names of this frame ({error}); give them unique strings')


def _refusal(value: Any, at: int, problem: str) -> TypeError:
    width = 1 if value.ndim == 1 else len(value.columns)
    if at >= width:
        kind, name = 'index', value.index.names[at - width]
    else:
        kind, name = ('Series', value.name) if value.ndim == 1 else ('column', value.columns[at])
    what = f'the {kind}' if name is None else f'the {kind} {name}'
    is_categorical = hasattr(_values_at(value.to_frame() if value.ndim == 1 else value, at).dtype, 'categories')
    advice = 'use rename_categories(str)' if is_categorical else 'return its tolist() separately'
    return TypeError(f'{what} {problem:.300}; {advice}')


def _frequency_of(labels: Any) -> Any:
    """The offset's class and arguments. Its `freqstr` omits holidays, and differs between releases of pandas."""
    pandas = sys.modules['pandas']
    offset = labels.freq if isinstance(labels, (pandas.DatetimeIndex, pandas.TimedeltaIndex)) else None
    if offset is None:
        return None
    with contextlib.suppress(Exception):
        # The calendar follows from the weekmask and the holidays.
        options = {name: each for name, each in offset.kwds.items() if name != 'calendar' and each != timedelta(0)}
        options.update(n=offset.n, normalize=offset.normalize)
        frequency = json.loads(json.dumps([type(offset).__name__, options], default=_plain_option))
        if _offset_of(frequency) == offset:
            return frequency
    raise TypeError(
        f'the frequency {offset!r} of an index cannot be stored; set its freq to None, and pass that separately'
    )


def _plain_option(option: Any) -> str:
    return option.strftime('%H:%M') if isinstance(option, time) else str(option)


def _offset_of(frequency: Any) -> Any:
    offsets, (name, options) = sys.modules['pandas'].offsets, frequency
    kind = getattr(offsets, name)
    if not issubclass(kind, offsets.BaseOffset):
        raise TypeError(f'a stored frame has the unknown frequency {name}')
    return kind(**options)
