// The cases of `celery-package.test.ts` in which a task is stopped or repeated. Their tasks are in
// `test/integration/celery/installed.py`.
import { expect } from 'vitest';
import type { TestNamespace } from '../../support/kubernetes/namespace.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import type { Python } from './composition-cases.ts';

export async function expectCallerToAgree(python: Python): Promise<void> {
  const shown = await python(`
def retried(key, **policy):
    return fail_once.si(key).set(arpeggio_retry={'maxRetries': 1, 'backoff': 0.2, **policy})
def outcome(member):
    try:
        return chord([member, echo.s(1)], echo.si('sent'))().get(timeout=100)
    except Exception as error:
        return type(error).__name__
final = (retried('not retried', **{'for': ['OtherError']}) | echo.s())()
final.parent.get(timeout=100, propagate=False)
show([outcome(exit_once.si('lost')), outcome(retried('retried')), final.parent.state])`);
  expect(shown).toEqual(['sent', 'sent', 'FAILURE']);
}

export async function expectExpiredToBeRevoked(python: Python): Promise<void> {
  const shown = await python(`
from datetime import datetime, timezone
result = (echo.s(1).set(expires=datetime(2020, 1, 1, tzinfo=timezone.utc)) | echo.s())()
show(ended(result.parent))`);
  expect(shown).toEqual(['REVOKED']);
}

export async function expectOneRun(python: Python): Promise<void> {
  const shown = await python(`
error = (note.s('before mismatch') | echo.s('surplus'))().get(timeout=100, propagate=False)
show([type(error).__name__, notes.llen('before mismatch')])`);
  expect(shown).toEqual(['TypeError', 1]);
}

export async function expectUnsentStepsToFail(python: Python, space: TestNamespace): Promise<void> {
  const [names, errors] = (await python(`
shipping = lambda key, fault: ship.s(key=f'{key}:shipped', fault=fault)
errback = lambda key: told.s(f'{key}:told')
rests = {
    **{fault: shipping(fault, fault).on_error(errback(fault)) | echo.s() for fault in ('override', 'router', 'serializer')},
    'mismatch': echo.s('surplus').on_error(errback('mismatch')),
    'member': group(echo.s(), shipping('member', 'override').on_error(errback('member')), shipping('member', 'router')),
    'header': chord([shipping('header', 'override'), echo.s()], echo.s().on_error(errback('header'))),
    'body': chord([echo.s(), echo.s()], shipping('body', 'override').on_error(errback('body'))),
    'errback': shipping('errback', 'override').on_error(shipping('errback', 'router')).on_error(errback('errback')),
}
results = {key: chain(note.si(f'{key}:paid'), rest)() for key, rest in rests.items()}
callback = shipping('callback', 'override').set(task_id='unsent callback')
note.si('callback:paid').apply_async(link=callback).get(timeout=100)
(note.si('late:paid') | shipping('late', 'after sending'))().get(timeout=100)
def error_of(result):
    members = getattr(result, 'results', [result])
    return repr([app.AsyncResult(each.id).get(timeout=100, propagate=False) for each in members])
errors = {key: error_of(each) for key, each in {**results, 'callback': app.AsyncResult(callback.id)}.items()}
show([[arpeggio_celery.workflow_name(each) for each in results.values()], errors])`)) as [string[], object];
  for (const name of names)
    await expect.poll(async () => (await space.workflowStatus(name)).state, { timeout: 90_000 }).toBe('Failed');
  const counts = await python(`
keys = ${JSON.stringify([...Object.keys(errors), 'late'])}
show({key: [notes.llen(f'{key}:{what}') for what in ('paid', 'shipped', 'told')] for key in keys})`);
  const failed = (error: RegExp): unknown => expect.stringMatching(error);
  expect(errors).toEqual({
    override: failed(/^\[PermissionError/),
    router: failed(/^\[LookupError/),
    serializer: failed(/^\[EncodeError/),
    mismatch: failed(/^\[TypeError/),
    member: failed(/^\[None, PermissionError.*LookupError/),
    header: failed(/PermissionError/),
    body: failed(/^\[ChordError.*PermissionError/),
    errback: failed(/^\[PermissionError/),
    callback: failed(/^\[PermissionError/),
  });
  expect(counts).toEqual({
    ...Object.fromEntries(Object.keys(errors).map((key) => [key, [1, 0, 1]])),
    callback: [1, 0, 0],
    late: [1, 1, 0],
  });
}

export async function expectLimitToFollowCode(python: Python): Promise<void> {
  const shown = await python(`
def send(first, overlap):
    return (first | echo.si('done')).apply_async(arpeggio={'limit': {'name': 'deploy', 'overlap': overlap}})
def order(key, first, tasks):
    send(first, 'Replace')
    assert all(notes.blpop(key, 100) for _ in range(tasks))
    send(deploy.si(key, 0), 'Replace').get(timeout=100)
    return [each.decode() for each in notes.lrange(key, 0, tasks)]
orders = [order('one', deploy.si('one', 600, 2), 1), order('two', deploy_twice.si('two'), 2)]
in_turn = {str(send(echo.si(1), 'Skip').get(timeout=100, propagate=False)) for _ in range(8)}
show([*orders, list(in_turn)])`);
  expect(shown).toEqual([['has cleaned up', 'starts'], ['has cleaned up', 'has cleaned up', 'starts'], ['done']]);
}

export async function expectTerminateInDrain(python: Python, { child }: BoundProcess): Promise<void> {
  await python(`
held.apply_async(['by id'], task_id='by id')
held.apply_async(['by stamp'], task_id='by stamp', stamped_headers=['job'], job='export')
show([bool(notes.blpop(f'{key}:began', 100)) for key in ('by id', 'by stamp')])`);
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream?.on('data', (chunk: Buffer) => (output += chunk.toString()));
  child.kill('SIGTERM');
  await expect.poll(() => output, { timeout: 90_000 }).toContain('Warm shutdown');
  const shown = await python(`
def state(task_id):
    result = app.AsyncResult(task_id)
    result.get(timeout=60, propagate=False)
    return result.state
app.control.revoke('by stamp')
app.control.revoke('by id', terminate=True)
states = [state('by id'), app.AsyncResult('by stamp').state]
if hasattr(app.control, 'revoke_by_stamped_headers'):
    app.control.revoke_by_stamped_headers({'job': 'export'}, terminate=True)
else:
    app.control.terminate('by stamp', signal='SIGKILL')
show([*states, state('by stamp')])`);
  expect(shown).toEqual(['REVOKED', 'PENDING', 'REVOKED']);
}
