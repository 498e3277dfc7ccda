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


def look_up_pinned(token):
    on_host = torch.tensor([token]).pin_memory()
    index = on_host.to('cuda', non_blocking=True)
    return torch.nn.functional.embedding(index, torch.ones(1000, 4, device='cuda')).sum().item()


class NotesHooks(app.Task):
    def on_retry(self, exc, task_id, args, *_):
        self.on_failure(exc, task_id, args)

    def on_failure(self, exc, _task_id, args, *_):
        note(args[0], type(exc).__name__)
        if args[1] == 'InHook':
            os.abort()


@app.task(name='abort_if_freed', base=NotesHooks, autoretry_for=(RuntimeError,), max_retries=1, default_retry_delay=0)
def abort_if_freed(_key, _when):
    return look_up_pinned(5000)


@app.task(name='look_up_all', base=BatchTask, batch_size=4, batch_wait=1)
def look_up_all(tokens, key):
    note(key, str(tokens))
    return [look_up_pinned(token) for token in tokens]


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


@app.task(name='choose_device')
def choose_device():
    return look_up(1) and 'cuda' if torch.cuda.is_available() else 'cpu'


# Writes to the address 8.
ILLEGAL_KERNEL = b""".version 6.0
.target sm_70
.address_size 64
.entry fault() { .reg .b64 %at; mov.b64 %at, 8; st.global.u64 [%at], %at; ret; }"""


@app.task(name='break_own_context')
def break_own_context():
    """Like `pycuda.autoinit`, it creates a context that is not the primary one."""
    cuda, (context, module, kernel) = ctypes.CDLL('libcuda.so.1'), (ctypes.c_void_p() for _ in range(3))
    assert not (cuda.cuInit(0) or cuda.cuCtxCreate_v2(ctypes.byref(context), 0, 0))
    if hasattr(cuda, 'standInFault'):
        cuda.standInFault(700)
    else:
        assert not cuda.cuModuleLoadData(ctypes.byref(module), ILLEGAL_KERNEL)
        assert not cuda.cuModuleGetFunction(ctypes.byref(kernel), module, b'fault')
        cuda.cuLaunchKernel(kernel, 1, 1, 1, 1, 1, 1, 0, None, None, None)
        cuda.cuCtxSynchronize()
    return process()


@app.task(name='generate')
def generate(module):
    """Raises what vLLM does once its engine's process has died, inside an error of the app."""
    raise ValueError(process()) from type('EngineDeadError', (Exception,), {'__module__': module})()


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
