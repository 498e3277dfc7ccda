"""Tasks that return bytes and arrays, and tasks that take lists item by item. `array-tasks/` has their twins."""

from collections.abc import Iterator
from datetime import datetime, timezone

from celery import Celery, chord

try:
    import numpy
except ImportError:
    numpy = None

app = Celery('arrays')


def samples():
    numbers = ['bool', 'u1', 'i1', 'u2', 'i2', 'f2', 'u4', 'i4', 'f4', 'u8', 'i8', 'f8', '>f4', 'c16', 'M8[s]', 'U3']
    record = numpy.dtype([('id', 'i1'), ('at', 'f8', (2,)), ('inner', [('name', 'S2')])], align=True)
    return {
        **{name: numpy.arange(6).reshape(2, 3).astype(name) for name in numbers},
        'record': numpy.ones(3, record),
        'transposed': numpy.arange(24.0).reshape(2, 3, 4).T[::2],
        'empty': numpy.zeros((0, 4)),
        'no dimension': numpy.array(1.5),
        'not finite': numpy.array([numpy.nan, numpy.inf]),
        'bytes': b'\x00\xff',
        'bytearray': bytearray(b'a'),
        'date': datetime(2027, 1, 2, tzinfo=timezone.utc),
        'lookalike': {'$tensor': '0'},
    }


@app.task(name='all_kinds')
def all_kinds():
    return samples()


@app.task(name='differences')
def differences(got):
    def facts(value):
        if not isinstance(value, numpy.ndarray):
            return type(value), value
        return value.dtype, value.shape, repr(value.tolist())

    changed = [name for name, value in samples().items() if facts(value) != facts(got[name])]
    return changed + [name for name, value in got.items() if hasattr(value, 'flags') and not value.flags.writeable]


@app.task(name='make')
def make(kind):
    return {
        'shared': lambda: {
            'matrix': numpy.array([[1, 2], [3, 4]], 'f4'),
            'ids': numpy.array([7], 'u2'),
            'mask': numpy.array([True, False]),
            'raw': b'\x00\xff',
            'score': numpy.float32(0.5),
        },
        'number': lambda: [numpy.float32(0.5), numpy.int64(2)],
        'dates': lambda: numpy.zeros(1, 'M8[s]'),
        'objects': lambda: numpy.array([{}], object),
        'masked': lambda: numpy.ma.array([1], mask=[True]),
    }[kind]()


@app.task(name='embed')
def embed(items):
    rows = [[item, item + 0.5] for item in items]
    return numpy.array(rows, 'f4') if numpy else [bytes([item]) for item in items]


@app.task(name='too_few')
def too_few(items):
    return embed(items[1:])


@app.task(name='raw')
def raw(item):
    return bytes([item])


@app.task(name='pad')
def pad(item):
    return f'{item:<400}'


@app.task(name='pad_all')
def pad_all(items):
    return [pad(item) for item in items]


@app.task(name='handed_over', bind=True)
def handed_over(self, item):
    return self.replace(raw.s(item).set(queue=self.request.delivery_info['routing_key']))


def shown(value):
    if isinstance(value, Iterator):
        return {'iterator': [shown(each) for each in value]}
    if isinstance(value, list):
        return [shown(each) for each in value]
    if isinstance(value, dict):
        return {key: shown(each) for key, each in value.items()}
    if isinstance(value, bytes):
        return f'bytes {value.hex()}'
    if isinstance(value, str):
        return value.strip()
    return f'{value.dtype} {value.tolist()}'.replace('.0', '').replace(', ', ',') if hasattr(value, 'dtype') else value


@app.task(name='show')
def show(*args, **kwargs):
    return shown([*args, kwargs] if kwargs else list(args))


@app.task(name='show_again', bind=True)
def show_again(self, items):
    if self.request.retries == 0:
        next(items)
        raise self.retry(countdown=0.1, headers={'own': 1})
    return show(items)


@app.task(name='pass_on', bind=True)
def pass_on(self, items, how, queue=None):
    if how == 'show':
        return show(items)
    next(items)
    there = {'queue': queue or self.request.delivery_info['routing_key']}
    if how == 'retry':
        raise self.retry(args=(items, 'show'), kwargs={}, countdown=0.1)
    if how == 'retry by name':
        raise self.retry(args=(), kwargs={'items': items, 'how': 'show'}, countdown=0.1)
    if how == 'replace':
        return self.replace(show.s(items).set(**there))
    if how == 'replace by a chain':
        return self.replace(show.s(items).set(**there) | show.s(items).set(**there))
    if how == 'replace by a chord':
        return self.replace(chord([show.s(0, items).set(**there)], show.s(items).set(**there)))
    return items


@app.task(name='trained')
def trained(accuracy):
    model, accuracy = (numpy.array([1, 2], 'f4'), numpy.float32(accuracy)) if numpy else (b'weights', accuracy)
    return {'model': model, 'accuracy': accuracy, 'losses': [0.5] * 2000}
