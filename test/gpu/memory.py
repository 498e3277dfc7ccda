"""Tasks that fill the GPU's memory. It must run on Python 3.7."""

import importlib.util

import torch
from celery import Celery, Task

app = Celery('memory')
seen_by_hook = []


def allocate(share, library='torch'):
    megabytes = int(torch.cuda.mem_get_info()[1] * share) >> 20
    if library == 'cupy':
        import cupy

        return cupy.empty(megabytes << 20, dtype='uint8')
    if library == 'jax':
        import jax.numpy

        return jax.numpy.zeros((megabytes, 2**18), 'float32').block_until_ready()
    return torch.empty(megabytes << 20, dtype=torch.uint8, device='cuda')


def fill():
    held = []
    held.append(held)  # Models often have reference cycles.
    while True:
        held.append(allocate(1 / 16))


class Reporting(Task):
    def on_failure(self, error, *_):
        seen_by_hook.append(len(error.__cause__.__traceback__.tb_next.tb_frame.f_locals['held']))


def fill_with_cause():
    try:
        fill()
    except torch.cuda.OutOfMemoryError as error:
        raise ValueError('the input is too large') from error


@app.task(name='plain')
def plain():
    fill()


@app.task(name='with_cause', base=Reporting)
def with_cause():
    fill_with_cause()


@app.task(name='in_coroutine')
async def in_coroutine():
    fill_with_cause()


@app.task(name='other_error')
def other_error():
    held = [allocate(0.7)]
    held.append(held)
    raise KeyError('label')


@app.task(name='retried', bind=True, autoretry_for=(torch.cuda.OutOfMemoryError,), default_retry_delay=0, max_retries=1)
def retried(self):
    return held_bytes() if self.request.retries else fill()


@app.task(name='held_bytes')
def held_bytes():
    held = torch.cuda.memory_allocated()
    allocate(0.5)
    return held


@app.task(name='hook_saw_tensors')
def hook_saw_tensors():
    return seen_by_hook[0] > 8


@app.task(name='is_installed')
def is_installed(library):
    return importlib.util.find_spec(library) is not None


@app.task(name='embed')
def embed(items, library='torch'):
    """Two items fit, and a negative one never does. Returns each item with the size of its batch."""
    held = [allocate(2 if item < 0 else 0.35, library) for item in items]
    return [[item, len(held)] for item in items]
