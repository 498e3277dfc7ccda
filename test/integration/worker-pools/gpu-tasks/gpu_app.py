"""Tasks that say what their process can do with the driver."""

import ctypes
import os
import time

from celery import Celery

app = Celery('gpu_app')
app.conf.task_default_queue = os.environ['ARPEGGIO_QUEUES']
if 'OPEN_CUDA_ON_IMPORT' in os.environ:
    ctypes.CDLL('libcuda.so.1').cuInit(0)


@app.task(name='hold')
def hold(path):
    open(path, 'w').close()
    while os.path.exists(path):
        time.sleep(0.05)


@app.task(name='describe')
def describe():
    """Chooses its device as PyTorch programs do: the GPU if the driver loads, and otherwise the CPU."""
    with open('/proc/self/maps') as maps:
        is_inherited = 'libcuda' in maps.read()
    try:
        device = 'cuda' if ctypes.CDLL('libcuda.so.1').cuInit(0) == 0 else 'cpu'
    except OSError:
        device = 'cpu'
    return {'device': device, 'isInherited': is_inherited, 'searchPath': os.environ.get('LD_LIBRARY_PATH')}


@app.task(name='break_context')
def break_context():
    driver = ctypes.CDLL('libcuda.so.1')
    driver.cuInit(0)
    driver.cuDevicePrimaryCtxRetain(ctypes.byref(ctypes.c_void_p()), 0)
    driver.standInFault(710)
    raise RuntimeError('device-side assert triggered')
