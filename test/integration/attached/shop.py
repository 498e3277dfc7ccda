"""An app that has used its broker, its result store and its tasks before its worker starts. As a program, it starts
that worker itself."""

import json
import os
import subprocess
import sys
import time

import redis
from celery import Celery, signals

app = Celery('shop', broker=os.environ['CELERY_BROKER_URL'])
notes = redis.Redis.from_url(os.environ['NOTES'])
name = os.environ['ARPEGGIO_POOL']


@app.task(name='wait')
def wait():
    notes.incr(f'begun:{name}')
    while not notes.exists(f'open:{name}'):
        time.sleep(0.05)
    notes.incr(f'ended:{name}')


@app.task(name='describe', bind=True)
def describe(self):
    program = 'import builtins, sys; print(getattr(builtins, "CUSTOMIZED", False), "arpeggio" in str(sys.meta_path))'
    return {
        'acksLate': self.acks_late,
        'pythonPath': os.environ.get('PYTHONPATH'),
        'secret': os.environ.get('SECRET'),
        'isCustomized': hasattr(sys.modules['builtins'], 'CUSTOMIZED'),
        'ofChild': subprocess.check_output([sys.executable, '-c', program], text=True).strip(),
        'parent': os.getppid(),
        'store': type(self.backend).__name__,
    }


@app.task(name='note')
def note():
    notes.set(f'note:{name}', json.dumps(describe()))


@signals.worker_process_init.connect
def note_process(**_):
    notes.sadd(f'pids:{name}', os.getpid())
    notes.sadd(f'devices:{name}', os.environ.get('CUDA_VISIBLE_DEVICES', 'all'))


app.finalize()
app.backend  # noqa: B018
app.amqp.send_task_message  # noqa: B018

if __name__ == '__main__':
    if sys.argv[1] == 'worker_main':
        app.worker_main(['worker', '--autoscale=3,1', '-Q', 'other', '-l', 'INFO'])
    else:
        app.control.purge()
        getattr(app, sys.argv[1])(concurrency=3, loglevel='INFO', beat=True, purge=True).start()
