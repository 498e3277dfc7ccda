// The cases of `celery-package.test.ts` in which a task is stopped or repeated. Their tasks are in
// `test/integration/celery/installed.py`.
import { expect } from 'vitest';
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

export async function expectOneRun(python: Python): Promise<void> {
  const shown = await python(`
error = (note.s('before mismatch') | echo.s('surplus'))().get(timeout=100, propagate=False)
show([type(error).__name__, notes.llen('before mismatch')])`);
  expect(shown).toEqual(['TypeError', 1]);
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
