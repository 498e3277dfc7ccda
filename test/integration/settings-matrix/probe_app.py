"""The app of the settings matrix. `PROBE_FOLDER` has its settings in `probe.json`, and its journal."""

import json
import logging
import os
import re
import signal
import time
from pathlib import Path

from celery import Celery, Task, signals
from kombu import Connection, Exchange, Queue

FOLDER = Path(os.environ['PROBE_FOLDER'])
PROBE = json.loads((FOLDER / 'probe.json').read_text())
# A configuration may come from another app, and must reach only the servers of the test.
SERVER_SETTING = re.compile(
    r'(celery_)?(broker_((read_|write_)?url|host|port|user|password|vhost|transport|use_ssl)'
    r'|result_backend|result_dburi|database_url|redis_(host|port|db|username|password|backend_use_ssl))',
    re.IGNORECASE,
)


def make_app():
    names = {'Exchange': Exchange, 'Queue': Queue}
    exec(PROBE['settings'], names)
    own = {name: value for name, value in names.items() if '_' in name.strip('_') or name.islower()}
    own = {name: value for name, value in own.items() if not SERVER_SETTING.fullmatch(name) and name[0] != '_'}
    made = Celery('probe', broker=PROBE['brokerUrl'], backend=PROBE.get('backendUrl'))
    made.config_from_object(own, namespace=PROBE.get('namespace'))
    for name, entries in PROBE['serverOptions'].items():
        merged = {**(made.conf.get(name) or {}), **entries}
        made.conf[name] = merged
        if PROBE.get('namespace'):
            made.conf[f'{PROBE["namespace"]}_{name.upper()}'] = merged
    return made


app = make_app()
billing = Celery('billing', broker=PROBE['otherUrl'], set_as_current=False)


def write(scenario, entry):
    with open(FOLDER / 'journal', 'a') as file:
        file.write(json.dumps([scenario, entry]) + '\n')


def entries_of(scenario):
    start = json.dumps([scenario])[:-1]
    lines = (FOLDER / 'journal').read_text().split('\n')[:-1]
    return [json.loads(line)[1] for line in lines if line.startswith(start)]


def wait_for(condition, seconds=PROBE['patienceSeconds']):
    """Returns False after the time, so that the comparison shows what is missing."""
    end, pause = time.monotonic() + seconds, 0.01
    while not condition():
        if time.monotonic() > end:
            return False
        time.sleep(pause)
        pause = min(pause * 1.5, 0.3)
    return True


def record_errors(logger, record, call_handlers=logging.Logger.callHandlers):
    """A handler would depend on the settings for logging."""
    if record.levelno >= logging.ERROR:
        cause = record.exc_info[0].__name__ if record.exc_info and record.exc_info[0] else ''
        write('errors', f'{record.name}: {str(record.msg)[:60]} {cause}')
    call_handlers(logger, record)


logging.Logger.callHandlers = record_errors
signals.worker_init.connect(lambda **_: write('starts', 'start'), weak=False)


class Journaled(Task):
    def on_failure(self, error, task_id, args, kwargs, info):
        write(kwargs['at'], f'{self.name} raised {type(error).__name__}')


def task(**options):
    return lambda function: app.task(function, name=function.__name__, bind=True, base=Journaled, **options)


@task()
def step(self, *inputs, at, label, not_before=0):
    write(at, f'{label}{json.dumps(inputs) if inputs else ""}{" too early" if time.time() < not_before else ""}')
    return label


@task()
def report_priority(self, at, level):
    write(at, f'{level} delivered as {self.request.delivery_info.get("priority")}')
    return level


@task()
def report_driver(self, at):
    request = self.request
    write(at, 'Workers' if request.get('arpeggio_canvas') else 'Operator' if request.get('arpeggio_key') else 'Celery')


@task(acks_on_failure_or_timeout=True, acks_on_failure=True)
def fail(self, *_, at):
    raise ValueError('declined')


@task()
def fail_once(self, at):
    if not entries_of(at):
        raise ValueError('declined')
    write(at, 'again')


@app.task(name='errback')
def errback(request, error, traceback, at):
    write(at, f'errback {type(error).__name__}')


@task()
def retry(self, at):
    write(at, f'try {self.request.retries}')
    if not self.request.retries:
        raise self.retry(countdown=1)  # On a quorum queue, Celery rejects a countdown under one second.
    return 'retried'


@task(acks_late=True)
def hold(self, at, gate):
    """Keeps the only slot. It is acknowledged late, so that a native worker prefetches nothing meanwhile."""
    self.update_state(state='PROGRESS', meta={'done': 1})
    write(at, 'holding')
    wait_for((FOLDER / gate).exists, 600)


@task()
def return_object(self, at):
    write(at, 'object')
    return object()


@task(ignore_result=True)
def ignored(self, at, first=None):
    if first == 'retry' and not self.request.retries:
        raise self.retry(countdown=0)
    if first == 'replace':
        raise self.replace(ignored.si(at=at))
    write(at, 'ignored')
    return object()


@task()
def charge(self, at):
    billing.send_task('charge', queue=str(FOLDER))
    with Connection(PROBE['otherUrl']) as connection:
        write(at, f'{connection.default_channel.client.llen(str(FOLDER))} in the other broker')


# With `task_retry_on_worker_lost`, the default delay of three minutes would end just as the client stops waiting.
@task(default_retry_delay=1)
def die_once(self, at, with_worker=False):
    write(at, 'started')
    if entries_of(at) == ['started']:
        # The test starts each worker in a process group of its own.
        os.kill(0 if with_worker else os.getpid(), signal.SIGKILL)
    return 'survived'
