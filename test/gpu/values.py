"""Tasks that return what ML code returns, and tasks that describe what they get."""

import dataclasses
import gc
import os
import pathlib
import sys
import weakref

import numpy
import torch
from celery import Celery, signals
from kombu.utils.json import register_type

try:
    import pandas
except ImportError:  # The environment with PyTorch for the CPU has none.
    pandas = None

DEVICE = os.environ.get('VALUES_DEVICE', 'cuda')

app = Celery('values')


@dataclasses.dataclass
class Trial:
    score: float
    weights: object = None


register_type(Trial, 'trial', vars, lambda fields: Trial(**fields))


def matrix(dtype, rows=2, columns=3):
    return torch.arange(rows * columns, dtype=dtype, device=DEVICE).view((rows, columns))


def frame():
    days = pandas.date_range('2027-01-01', periods=2, tz='UTC', name='day')
    return pandas.DataFrame({'score': [0.5, None], 'team': pandas.Categorical(['a', 'b']), 'text': ['x', 'y']}, days)


def optimizer_state():
    return {'state': {1: {'step': matrix(torch.float32, 1, 1)}, 0: {}}}


def samples():
    return {
        'tensor': matrix(torch.float32).requires_grad_().T,
        'bfloat16': matrix(torch.bfloat16),
        'nested': ({'ids': [numpy.array([7], 'u2')]}, numpy.float32(0.5)),
        'day': numpy.datetime64('2027-01-02'),
        'frame': frame(),
        'series': frame()['score'],
        'trial': Trial(0.5, numpy.ones(2, 'f2')),
        'bytes': b'\xff',
        'optimizer': optimizer_state(),
        'keys': [{numpy.int64(2): {0.5: 'a', None: 'b', '3': 'c'}}, Trial(0.5, {1: 2})],
    }


def kinds_of_pytorch():
    names = ['bool', 'uint8', 'int8', 'int32', 'int64', 'uint16', 'float16', 'float64', 'complex64', 'float8_e4m3fn']
    return {
        **{name: matrix(torch.float32).to(getattr(torch, name)) for name in names},
        'no dimension': matrix(torch.float32).requires_grad_().sum(),
        'empty': matrix(torch.float32, 0),
        'expanded': matrix(torch.float32, 1).expand(2, 3),
        'conjugate': (matrix(torch.float32) * 1j).conj(),
        **torch.nn.LayerNorm(2, device=DEVICE).state_dict(keep_vars=True),
    }


@app.task(name='make')
def make(kind, padding=0):
    value = {
        'samples': samples,
        'kinds of PyTorch': kinds_of_pytorch,
        'for TypeScript': lambda: [matrix(torch.float32), matrix(torch.bfloat16, 1), Trial(1, numpy.ones(1, 'i2'))],
        'tensor': lambda: matrix(torch.float32),
        'tensors': lambda: [matrix(torch.float32, 1), matrix(torch.bfloat16, 1)],
        'frame': frame,
        'optimizer': optimizer_state,
        'scores': lambda: {0: numpy.float32(0.5)},
        'NaT': lambda: [pandas.NaT],
        'trial': lambda: Trial(0.5),
        'path': lambda: [numpy.ones(1), pathlib.Path('model.pt')],
        'sparse': lambda: matrix(torch.float32).to_sparse(),
        'mixed columns': lambda: pandas.DataFrame({0: [1], 'a': [2]}),
        'boolean columns': lambda: pandas.crosstab([1, 2], [True, False]),
        'unequal dicts': lambda: pandas.DataFrame({'cells': [{'a': 1}, {'b': 2}]}),
        'lookalike': lambda: [numpy.ones(1), {'arpeggio.dev/inline': ''}],
    }[kind]()
    padded = numpy.zeros(padding, 'u1')
    return {'value': value, 'accuracy': numpy.float32(0.75), 'padding': padded, 'call': make.request.id}


@app.task(name='frame_without_pyarrow')
def frame_without_pyarrow():
    value, pyarrow = frame(), sys.modules['pyarrow']
    sys.modules['pyarrow'] = None
    signals.task_postrun.connect(lambda **_: sys.modules.update(pyarrow=pyarrow), weak=False)
    return value


@app.task(name='embed')
def embed(items):
    return matrix(torch.float32, len(items), 2)


@app.task(name='embed_two_at_most')
def embed_two_at_most(items):
    if len(items) > 2:
        raise torch.cuda.OutOfMemoryError('CUDA out of memory.')
    return embed(items)


@app.task(name='by_position')
def by_position(items):
    return [{item: matrix(torch.float32, 1)} for item in items]


@app.task(name='keys_of')
def keys_of(value):
    return list(value)


@app.task(name='same')
def same(value):
    return value


returned = weakref.WeakValueDictionary()


@app.task(name='watched')
def watched():
    gc.disable()
    tensor = returned['tensor'] = matrix(torch.float32)
    return {'tensor': tensor}


@app.task(name='is_freed')
def is_freed(*_):
    is_gone = not returned
    gc.enable()
    return is_gone


@app.task(name='indirectly', bind=True)
def indirectly(self):
    if self.request.retries == 0:
        raise self.retry(countdown=0, headers={'own': 1})
    return self.replace(embed.s([0]).set(queue=self.request.delivery_info['routing_key']))


def facts(value):
    """Writes to a frame, which fails if it is read-only."""
    if isinstance(value, torch.Tensor):
        return f'{value.dtype} {value.tolist()}'
    if isinstance(value, (numpy.ndarray, numpy.generic)):
        return f'{type(value).__name__} {value.dtype} {value.tolist()} {value.flags.writeable}'
    if pandas and isinstance(value, (pandas.DataFrame, pandas.Series)):
        value.iloc[0] = value.iloc[0]
        return f'{value!r} {value.dtypes} {value.index.dtype}'.replace('Freq: D, ', '')
    if isinstance(value, (list, tuple)):
        return [facts(each) for each in value]
    if isinstance(value, Trial):
        return {'Trial': facts(vars(value))}
    return {key: facts(each) for key, each in value.items()} if isinstance(value, dict) else value


@app.task(name='describe')
def describe(value):
    return facts(value)


@app.task(name='differences')
def differences(got, kind):
    want = {**make(kind)['value'], 'nested': [{'ids': [numpy.array([7], 'u2')]}, 0.5]}
    changed = [name for name, value in got.items() if facts(value) != facts(want[name])]
    tensors = {name: value for name, value in got.items() if isinstance(value, torch.Tensor)}
    attached = [name for name, each in tensors.items() if str(each.device) != 'cpu' or each.requires_grad]
    return [*changed, *attached, *(set(want) - set(got) - {'nested'})]
