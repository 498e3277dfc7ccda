"""The client of `generated_app.py`. `send` makes the calls, and `collect` reads what they have left behind."""

import json
import sys
import time

from celery import states
from generated_app import FOLDER, PLAN, SINK, SPECS, app, barrier, errback, marker, to_sink

# The client gives up when no call has begun or ended for this long. `collect` then names those that have not.
STALL_SECONDS = 60


def stored(calls):
    texts = app.backend.mget([app.backend.get_key_for_task(call['id']) for call in calls])
    return [json.loads(text) if text else {'status': states.PENDING} for text in texts]


def send_call(spec, call):
    name = call['id']
    args, kwargs = ([], {'items': call}) if call['isByKeyword'] else ([call], {})
    options = dict(spec['callOptions'], task_id=name, headers={'tenant': call['tenant']})
    links = {
        'callback': ('link', to_sink(name, 'callback', task_id=f'{name}/callback')),
        'chain': ('chain', to_sink(name, 'chain', task_id=f'{name}/chain')),
        'errback': ('link_error', errback.s(name=spec['name'])),
        'errbackTask': ('link_error', to_sink(name, 'errback', immutable=True)),
    }
    for option, signature in map(links.get, spec['links']):
        options.setdefault(option, []).append(signature)
    app.tasks[spec['name']].apply_async(args, {**kwargs, 'options': {'model': call['model']}}, **options)


def terminate_running(spec):
    for call in spec['calls'] if 'terminateSignal' in spec else ():
        running = marker(call['id'], 'running')
        if running.exists():
            running.unlink()
            app.control.revoke(call['id'], terminate=True, signal=spec['terminateSignal'])


def unended_calls(spec):
    return [
        call['id']
        for call, meta in zip(spec['calls'], stored(spec['calls']))
        if meta['status'] not in states.READY_STATES and not marker(call['id'], 'ended').exists()
    ]


def send_round(specs):
    waiting, begun = list(specs), []
    seen, changed_at = None, time.monotonic()
    while waiting or begun:
        while waiting and len(begun) < PLAN['appsAtOnce']:
            begun.append(waiting.pop(0))
            for call in begun[-1]['calls']:
                send_call(begun[-1], call)
        time.sleep(0.2)
        for spec in begun:
            terminate_running(spec)
        calls = [unended_calls(spec) for spec in begun]
        if calls != seen:
            seen, changed_at = calls, time.monotonic()
        is_stalled = time.monotonic() > changed_at + STALL_SECONDS
        begun = [spec for spec, left in zip(begun, calls) if left and not is_stalled]


def send():
    revoked = [call['id'] for spec in SPECS.values() for call in spec['calls'] if call['does'] == 'isRevoked']
    while revoked and not app.control.revoke(revoked, reply=True, limit=1, timeout=2):
        pass
    for specs in PLAN['rounds']:
        send_round(specs)
    # A revoked call has its state before the worker has received it.
    barrier.delay().get(timeout=STALL_SECONDS)


def drain(queue):
    with app.connection_for_read() as connection:
        source = app.amqp.queues[queue](connection.default_channel)
        source.declare()
        for message in iter(lambda: source.get(no_ack=True), None):
            args, kwargs, _ = message.decode()
            ids = {name: message.headers[name] for name in ('id', 'parent_id', 'root_id')}
            yield {**ids, 'args': args, 'call': kwargs.get('call'), 'role': kwargs.get('role')}


def collect():
    calls = [call for spec in SPECS.values() for call in spec['calls']]
    found = {
        'results': {call['id']: meta for call, meta in zip(calls, stored(calls))},
        'sent': list(drain(SINK)),
        'unended': [call for spec in SPECS.values() for call in unended_calls(spec)],
        'queued': [message['id'] for message in drain('celery')],
    }
    (FOLDER / 'collected.json').write_text(json.dumps(found))


{'send': send, 'collect': collect}[sys.argv[1]]()
