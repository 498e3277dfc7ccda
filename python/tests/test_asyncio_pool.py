"""The pool patches Celery and starts threads for good, so it runs in a process of its own."""

import asyncio
import contextlib
import json
import subprocess
import sys
import threading
from pathlib import Path

from arpeggio_launcher.coroutines.call import CoroutineCall

WORKER = """
import asyncio, contextvars, json, queue
from celery import Celery, signals
from arpeggio_launcher.coroutines.pool import TaskPool
from arpeggio_launcher.coroutines.tasks import enable_coroutines

app, service, loops, ended = Celery(), contextvars.ContextVar('service', default=None), {}, queue.Queue()

async def note_loop(name):
    loops[name] = asyncio.get_running_loop()

@app.task(name='work')
async def work(name):
    await note_loop(name)
    found = service.get()
    service.set('of another task')
    return found

@signals.worker_process_init.connect
def open_clients(**_):
    service.set('shop')
    asyncio.set_event_loop(asyncio.new_event_loop())
    asyncio.get_event_loop().run_until_complete(note_loop('opened'))
    work.apply(['applied'])

@signals.worker_process_shutdown.connect
def close_clients(**_):
    asyncio.get_event_loop().run_until_complete(note_loop('closed'))
    asyncio.get_event_loop().close()

enable_coroutines(app, 'asyncio')
pool, found = TaskPool(2, app=app), []
pool.start()
for name in ('first', 'second'):
    trace = lambda _, name: work.apply([name]).result
    pool.apply_async(trace, ('work', name), accept_callback=lambda *_: None, callback=ended.put)
    found.append(ended.get(timeout=60))
pool.stop()
pool.stop()
print(json.dumps([list(loops), len(set(loops.values())), found]))
"""


def test_the_asyncio_pool_runs_tasks_with_the_event_loop_and_context_that_the_app_set_up_at_process_start():
    run = subprocess.run(
        [sys.executable, '-B', '-c', WORKER], cwd=Path(__file__).parents[1], capture_output=True, timeout=90
    )
    assert run.stderr == b''
    assert json.loads(run.stdout) == [['opened', 'applied', 'first', 'second', 'closed'], 1, ['shop', 'shop']]


def test_a_terminated_async_task_waits_for_the_thread_that_it_awaited_but_not_for_a_background_thread():
    began, awaited, background = threading.Event(), threading.Event(), threading.Event()

    async def upload():
        loop = asyncio.get_running_loop()
        loop.run_in_executor(None, background.wait)
        await loop.run_in_executor(None, lambda: (began.set(), awaited.wait()))

    async def terminate():
        loop, call, ended = asyncio.get_running_loop(), CoroutineCall(upload(), 'upload', 'run'), asyncio.Event()
        call.on_end = ended.set
        try:
            with call.owner.calling(call):
                call.start(loop, None, None)
                await loop.run_in_executor(None, began.wait)
                call.stop(600)
                await call.task
                assert not call.has_ended
                awaited.set()
                await asyncio.wait_for(ended.wait(), 60)
        finally:
            awaited.set()
            background.set()

    with contextlib.closing(asyncio.new_event_loop()) as loop:
        loop.run_until_complete(terminate())
