"""Tasks that use CUDA, break its context, or do not stop. A process has a random name, as a restart keeps its pid."""

import contextlib
import ctypes
import os
import signal
import time
import uuid

import redis
import torch
from celery import Celery

from arpeggio_celery import BatchTask

app = Celery('faults')
notes = redis.Redis.from_url(os.environ['CELERY_RESULT_BACKEND'])
STARTED_AS = uuid.uuid4().hex


def process():
    return f'{STARTED_AS}.{os.getpid()}'


def note(key, text):
    return notes.rpush(f'test:{key}', text)


@app.task(name='look_up')
def look_up(token):
    """A token beyond the vocabulary causes a device-side assert."""
    index, weights = torch.tensor([token], device='cuda'), torch.ones(1000, 4, device='cuda')
    torch.nn.functional.embedding(index, weights).sum().item()
    return process()


@app.task(name='look_up_all', base=BatchTask, batch_size=4, batch_wait=1)
def look_up_all(tokens, key):
    note(key, str(tokens))
    return [look_up(token) for token in tokens]


@app.task(name='look_up_or_default')
def look_up_or_default(token):
    with contextlib.suppress(RuntimeError):
        look_up(token)
    return process()


@app.task(name='look_up_with_retries', autoretry_for=(RuntimeError,), max_retries=2, default_retry_delay=0)
def look_up_with_retries(token, key):
    note(key, f'{process()} {time.time()}')
    return look_up(token)


@app.task(name='look_up_until_broken')
def look_up_until_broken(key):
    """Its first attempt meets the error of another task."""
    if note(key, process()) == 1:
        notes.blpop(f'test:{key}:broken')
    return look_up(1)


@app.task(name='refuse')
def refuse():
    look_up(1)
    raise ValueError('CUDA error: this is only a text')


@app.task(name='has_started_cuda')
def has_started_cuda():
    return ctypes.CDLL('libcuda.so.1').cuDeviceGetCount(ctypes.byref(ctypes.c_int())) == 0


@app.task(name='start_kernel')
def start_kernel(seconds):
    look_up(1)
    torch.cuda._sleep(int(seconds * 1e9))  # Cycles, of which a GPU does one to two billion a second.


@app.task(name='free_share')
def free_share():
    free, total = torch.cuda.mem_get_info()
    return free / total


@app.task(name='wait_for_kernel')
def wait_for_kernel(seconds, key):
    held = torch.empty(torch.cuda.mem_get_info()[1] // 16, dtype=torch.uint8, device='cuda')
    start_kernel(seconds)
    note(key, process())
    torch.cuda.synchronize()
    note(key, 'ended')
    del held


@app.task(name='wait_in_c')
def wait_in_c(seconds, key):
    note(key, process())
    ctypes.CDLL(None).system(f'sleep {seconds}'.encode())
    note(key, 'ended')


@app.task(name='clean_up_slowly')
def clean_up_slowly(seconds, key, way):
    def interrupt(*_):
        raise InterruptedError

    if way == 'OwnHandler':
        signal.signal(signal.SIGTERM, interrupt)
    try:
        note(key, process())
        time.sleep(0 if way == 'ByItself' else 600)
        raise ValueError
    finally:
        time.sleep(seconds) if way == 'OwnHandler' else ctypes.CDLL(None).system(f'sleep {seconds}'.encode())
        note(key, 'ended')


@app.task(name='write_with_cupy')
def write_with_cupy(is_illegal):
    import cupy

    cell = cupy.zeros(1, dtype=cupy.int32)
    kernel = cupy.RawKernel('extern "C" __global__ void write(long at) { *(int *)at = 1; }', 'write')
    kernel((1,), (1,), (cupy.int64(8 if is_illegal else cell.data.ptr),))
    cupy.cuda.Device().synchronize()
    return process()


@app.task(name='capture_graph')
def capture_graph(key):
    """Another thread's task ends during the capture."""
    graph, values = torch.cuda.CUDAGraph(), torch.ones(4, device='cuda')
    with torch.cuda.graph(graph):
        doubled = values * 2
        note(key, 'capturing')
        notes.blpop(f'test:{key}:go')
    graph.replay()
    return doubled.sum().item()


@app.task(name='name_process')
def name_process():
    return process()
