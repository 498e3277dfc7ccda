"""The tasks of `faults.py`, with an import that a test can hold up, a task that forks, and tasks of celery-batches."""

import gc
import importlib.util
import os
import signal
import time

import torch
from faults import app, look_up_or_default, notes

while notes.exists(f'test:{os.environ["ARPEGGIO_POD_UID"]}:loading'):
    time.sleep(0.1)


@app.task(name='terminate_child')
def terminate_child():
    child = os.fork()
    if not child:
        signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
        os.kill(os.getpid(), signal.SIGTERM)
        time.sleep(60)
    os.waitpid(child, 0)


@app.task(name='allocated_bytes')
def allocated_bytes():
    return torch.cuda.memory_allocated()


if importlib.util.find_spec('celery_batches'):
    from celery_batches import Batches

    gc.disable()  # Only the launcher is to collect garbage.

    @app.task(name='look_up_in_batch', base=Batches, flush_every=1, flush_interval=1)
    def look_up_in_batch(requests):
        for request in requests:
            app.backend.mark_as_done(request.id, look_up_or_default(*request.args), request=request)

    @app.task(name='fill_in_batch', base=Batches, flush_every=1, flush_interval=1)
    def fill_in_batch(_requests):
        held = []
        held.append(held)
        while True:
            held.append(torch.empty(torch.cuda.mem_get_info()[1] // 16, dtype=torch.uint8, device='cuda'))
