"""Builds a `BatchTask` for each app that `random-app.ts` has described.

Its function, hooks and signal receivers append what they see to the app's ledger, a file in the folder of this worker.
"""

import json
import os
import signal
import threading
import time
import uuid
from pathlib import Path

from celery import Celery, signals
from celery.exceptions import Ignore, Reject, SoftTimeLimitExceeded
from celery.worker.request import Request

from arpeggio_celery import BatchTask

FOLDER = Path(os.environ['GENERATED_FOLDER'])
PLAN = json.loads((FOLDER / 'plan.json').read_text())
SPECS = {spec['name']: spec for specs in PLAN['rounds'] for spec in specs}
# No worker consumes this queue, so it keeps every callback and every task that a function sends.
SINK = 'sink'

app = Celery('generated_app')
app.conf.worker_lost_wait = 1
if os.environ['CELERY_BROKER_URL'].startswith('amqp'):
    app.conf.broker_transport_options = {'confirm_publish': True}


class Session(threading.local):
    """What an app keeps for the task that runs in this thread."""

    def __init__(self):
        self.uncommitted = []
        self.tenant_of_signal = self.tenant_of_hook = None
        self.is_in_context = False


session = Session()


def note(name, event, **fields):
    line = json.dumps({'event': event, **fields}, default=repr) + '\n'
    with open(FOLDER / f'{name}.ledger', 'ab', buffering=0) as ledger:
        ledger.write(line.encode())


def note_hook(task, hook, call, *details):
    note(task.name, 'hook', hook=hook, call=call, attempt=task.request.retries, details=details)


def marker(call, what):
    return FOLDER / f'{call}.{what}'


def tenant_of(request):
    return request.get('tenant') or (request.headers or {}).get('tenant')


def to_sink(call, role, **options):
    """The app has no such task, so Celery sends it even as an errback."""
    return app.signature('sink', kwargs={'call': call, 'role': role}, queue=SINK, **options)


@app.task(name='errback')
def errback(request, error, traceback, name):
    note(name, 'errback', call=request.id, details=[error])


@app.task(name='barrier')
def barrier():
    pass


class Run:
    """One run of a task's function. Its methods are named after the behaviours of `random-app.ts`."""

    def __init__(self, task, items, options):
        self.task, self.spec, self.items, self.options = task, SPECS[task.name], list(items), options
        self.id, self.attempt, self.is_alone = uuid.uuid4().hex, task.request.retries, len(items) == 1
        self.calls = [item['id'] for item in items]
        self.habits = self.spec['habits']

    def results(self):
        self.begin()
        results = []
        try:
            for at, item in enumerate(self.items):
                getattr(self, item['does'], lambda item: None)(item)
                results.extend(self.entries_for(at, item))
        except SoftTimeLimitExceeded:
            if item['does'] not in ('catchesLimit', 'catchesTerminate'):
                raise
            results += ['interrupted'] * (len(self.items) - len(results))
        time.sleep(0 if self.is_alone else self.spec['seconds'].get('sharedRun', 0))
        note(self.task.name, 'commit', run=self.id, rows=session.uncommitted)
        session.uncommitted = []
        return {'list': results, 'tuple': tuple(results), 'None': None}[self.spec['returns']]

    def begin(self):
        task, name = self.task, self.task.name
        ids = [task.request.get(each) for each in ('id', 'root_id', 'correlation_id', 'arpeggio_key')]
        request = {'id': task.request.id, 'ids': ids, 'tenant': tenant_of(task.request)}
        note(name, 'run', run=self.id, calls=self.calls, attempt=self.attempt, request=request)
        # Otherwise Celery could store RETRY over the outcome of this attempt.
        while self.attempt and not all(marker(call, f'retry{self.attempt}').exists() for call in self.calls):
            time.sleep(0.05)
        if 'changesArguments' in self.habits:
            for item in self.items:
                item.setdefault('changes', []).append(self.attempt)
            self.options.setdefault('changes', []).append(self.attempt)
        if 'reportsProgress' in self.habits:
            task.update_state(state='PROGRESS', meta={'done': 0})
            for call in self.calls:
                note(name, 'progress', call=call, details=[task.backend.get_task_meta(call, cache=False)['status']])
        time.sleep(self.spec['seconds'].get('run', 0))

    def entries_for(self, at, item):
        does, call = item['does'], item['id']
        if does == 'returnsError':
            return [KeyError(f'no document {call}')]
        if does == 'returnsRetryable' and self.attempt < item['retries']:
            return [ConnectionError(f'no server for {call}')]
        session.uncommitted.append({'call': call, 'run': self.id})
        if 'sendsTasks' in self.habits:
            to_sink(call, 'sent').apply_async(task_id=f'{call}/sent')
        return {'returnsNothing': [], 'returnsUnserializable': [{call}]}.get(does, [self.answer(at, item)])

    def answer(self, at, item):
        """Everything that the function can see of a call and its surroundings."""
        answer = {'call': item['id'], 'attempt': self.attempt, 'model': self.options['model']}
        answer.update(isInContext=session.is_in_context, isChecked=item.get('isChecked'), isNew=item.get('isNew'))
        # Celery's retry sends the changed arguments, so only the changes of this attempt count.
        answer['changes'] = [each.get('changes', []).count(self.attempt) for each in (item, self.options)]
        if 'readsRequests' in self.habits:
            request = self.task.batch_requests[at]
            answer['request'] = [request.id, tenant_of(request), request.retries]
        if 'batch_across' not in self.spec['taskOptions']:
            answer.update(tenant=tenant_of(self.task.request), tenantOfSignal=session.tenant_of_signal)
            if 'beforeStartSetsTenant' in self.habits and 'before_start' in self.spec['hooks']:
                answer['tenantOfHook'] = session.tenant_of_hook
        return answer

    def mark_if_alone(self, item, what):
        if self.is_alone:
            marker(item['id'], what).touch()

    def is_first_failure(self, item):
        """True until the item has failed in a run of its own."""
        has_failed = marker(item['id'], 'failed').exists()
        self.mark_if_alone(item, 'failed')
        return not has_failed

    def raises(self, item):
        raise ValueError(f'bad document {item["id"]}')

    def raisesAlike(self, item):
        raise ValueError('bad document')

    def raisesRetryable(self, item):
        if self.attempt < item['retries']:
            raise ConnectionError(f'no server for {item["id"]}')

    def retries(self, item):
        if self.attempt < item['retries']:
            raise self.task.retry(exc=OSError(f'no file {item["id"]}'))

    def retriesWithNewItem(self, item):
        if not item.get('isNew'):
            raise self.task.retry(args=[{**item, 'isNew': True}], kwargs={'options': self.options})

    def rejects(self, item):
        self.mark_if_alone(item, 'ended')
        raise Reject(f'rejected {item["id"]}')

    def requeuesOnce(self, item):
        if self.is_first_failure(item):
            raise Reject(f'requeued {item["id"]}', requeue=True)

    def ignores(self, item):
        self.mark_if_alone(item, 'ended')
        raise Ignore()

    def storesOwnState(self, item):
        self.task.update_state(state='SUCCESS', meta=f'stored by {item["id"]}')
        raise Ignore()

    def replaces(self, item):
        self.mark_if_alone(item, 'ended')
        raise self.task.replace(to_sink(item['id'], 'replacement'))

    def exits(self, item):
        note(self.task.name, 'doomed', run=self.id)
        os._exit(1)

    def exitsOnce(self, item):
        if self.is_first_failure(item):
            self.exits(item)

    def isKilled(self, item):
        note(self.task.name, 'doomed', run=self.id)
        os.kill(os.getpid(), signal.SIGKILL)

    def hangs(self, item):
        note(self.task.name, 'doomed', run=self.id)
        sleep_forever()

    def isTerminated(self, item):
        marker(item['id'], 'running').touch()
        sleep_forever()

    catchesLimit = hangs
    catchesTerminate = isTerminated


def sleep_forever():
    """In short steps, because a signal that another thread takes interrupts no sleep."""
    while True:
        time.sleep(0.1)


def function(self, items, options):
    run = Run(self, items, options)
    if 'changesArguments' in run.habits:
        items.clear()
    try:
        return run.results()
    finally:
        if 'task_postrun' not in PLAN['signals']:
            session.uncommitted = []


def before_start(self, call, args, kwargs):
    spec, item = SPECS[self.name], args[0] if args else kwargs['items']
    note_hook(self, 'before_start', call, self.request.id, item['id'])
    time.sleep(spec['seconds'].get('before_start', 0))
    if 'beforeStartSetsTenant' in spec['habits']:
        session.tenant_of_hook = tenant_of(self.request)
    if 'beforeStartChangesItem' in spec['habits']:
        item['isChecked'] = True
    if item['does'] == 'isRefused':
        raise PermissionError(f'{call} has unsubscribed')
    if item['does'] == 'isIgnored':
        marker(call, 'ended').touch()
        raise Ignore()
    if item['does'] == 'isPostponed' and not self.request.retries:
        raise self.retry()


def on_success(self, value, call, args, kwargs):
    time.sleep(SPECS[self.name]['seconds'].get('on_success', 0))
    note_hook(self, 'on_success', call, self.request.id, value)


def on_failure(self, error, call, args, kwargs, info):
    note_hook(self, 'on_failure', call, error)


def on_retry(self, error, call, args, kwargs, info):
    note_hook(self, 'on_retry', call, error)
    marker(call, f'retry{self.request.retries + 1}').touch()


def after_return(self, state, value, call, args, kwargs, info):
    note_hook(self, 'after_return', call, state, value)
    session.tenant_of_hook = None


def call_for_each(self, *args, **kwargs):
    note_hook(self, '__call__', self.request.id)
    return BatchTask.__call__(self, *args, **kwargs)


def call_in_context(self, *args, **kwargs):
    session.is_in_context = True
    try:
        return self.run(*args, **kwargs)
    finally:
        session.is_in_context = False


class NotingRequest(Request):
    def on_timeout(self, soft, timeout):
        note(self.name, 'request', call=self.id, details=['on_timeout', soft])
        return super().on_timeout(soft, timeout)

    def on_retry(self, info):
        note(self.name, 'request', call=self.id, details=['on_retry'])
        return super().on_retry(info)


def define(spec):
    members = {hook: globals()[hook] for hook in spec['hooks']}
    if spec['wrapper'] != 'none':
        members['__call__'] = {'perCall': call_for_each, 'context': call_in_context}[spec['wrapper']]
    if 'hasRequestClass' in spec['habits']:
        members['Request'] = NotingRequest
    options = dict(spec['taskOptions'], default_retry_delay=0)
    if any(call['does'].endswith('Retryable') for call in spec['calls']):
        options['autoretry_for'] = (ConnectionError,)
    app.task(name=spec['name'], base=type('Base', (BatchTask,), members), bind=True, **options)(function)


def is_received(sender, task_id):
    return sender.name in SPECS and (task_id or not SPECS[sender.name].get('skipsWithoutId'))


def task_prerun(sender, task_id, **_):
    if is_received(sender, task_id):
        note_hook(sender, 'task_prerun', task_id)
        session.tenant_of_signal = tenant_of(sender.request)


def task_postrun(sender, task_id, state, retval, **_):
    if is_received(sender, task_id):
        note_hook(sender, 'task_postrun', task_id, state, retval)
        session.uncommitted, session.tenant_of_signal = [], None


def task_success(sender, result, **_):
    if sender.name in SPECS:
        note_hook(sender, 'task_success', sender.request.id, result)


def task_failure(sender, task_id, exception, **_):
    note_hook(sender, 'task_failure', task_id, exception)


def task_retry(sender, request, reason, **_):
    note_hook(sender, 'task_retry', request.id, reason.exc)


def task_revoked(sender, request, terminated, **_):
    note(sender.name, 'revoked', call=request.id, details=[terminated])


for each in SPECS.values():
    define(each)
for each in PLAN['signals']:
    getattr(signals, each).connect(globals()[each])
