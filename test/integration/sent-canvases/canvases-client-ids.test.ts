import { afterAll, beforeAll, expect, test } from 'vitest';
import type { RunningOperator } from '#operator/operator.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { runPython } from '../../support/celery/celery.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';

const app = new URL('../celery/flows.py', import.meta.url).pathname;
const redis = redisFixture();
let cluster: BorrowedCluster;
let operator: RunningOperator;
let pod: BoundProcess;

beforeAll(async () => {
  cluster = await borrowCluster();
  operator = await startTestOperator(cluster.chart);
  const space = await openTestNamespace(cluster.api, 'given-ids', redis.connection());
  await space.create('TaskQueue', 'default', { queueName: 'celery' });
  await space.create('TaskQueue', 'unserved', {});
  await space.create('TaskQueue', 'workflows', { canvases: {} });
  await space.create('TaskQueue', 'narrow', { canvases: { maxRunning: 1 } });
  pod = await startLaunched({ app, connection: redis.connection(), podUid: 'pod-a', concurrency: 2 });
});
afterAll(async () => {
  await pod.stop(0);
  await operator.stop();
  await cluster.stop();
});

const client = `
from flows import *
def send(canvas, keywords={}, queue='workflows', **options):
    return app.send_task('arpeggio.run', [canvas], keywords, queue=queue, **options)
def given(name, sig):
    return sig.set(task_id=name)
def ends(*ids):
    values = [app.AsyncResult(each).get(timeout=60, propagate=False) for each in ids]
    return [type(each).__name__ if isinstance(each, Exception) else each for each in values]
`;

async function python(source: string): Promise<unknown> {
  return JSON.parse(
    (await runPython({ app, connection: redis.connection() }, client + source)).split('\n').at(-1) ?? '',
  );
}

test('each task of a large group keeps the task id that the client chose, even in a group that never starts', async () => {
  const shown = await python(`
wide = lambda name: group(given(f'{name}{n}', divide.si(n, 1)) for n in range(30))
send(chain(wide('x'), given('fails', divide.si(1, 0)), wide('y'), given('last', load.si(1))))
show(ends('x0', 'x29', 'fails', 'y0', 'y29', 'last'))`);
  expect(shown).toEqual([0, 29, ...Array.from({ length: 4 }, () => 'ZeroDivisionError')]);
});

test("a client's revoke stops a task of a canvas whether the task is running, queued or not yet sent", async () => {
  const shown = await python(`
send(group(
    chain(given('runs', stuck.si('never')), given('after', load.si(1))),
    given('waits', load.si(2).set(queue='unserved')),
    chain(stuck.si('later'), given('unsent', stuck.si('unsent'))),
), task_id='three')
until(lambda: notes.exists('test:called:never') and waiting('unserved') == 1)
app.control.revoke(['waits', 'unsent'])
app.control.revoke('runs', terminate=True)
until(lambda: waiting('unserved') == 0)
open_gate('later')
show([ends('three', 'runs', 'after', 'waits', 'unsent'), notes.exists('test:called:unsent')])`);
  expect(shown).toEqual([Array.from({ length: 5 }, () => 'TaskRevokedError'), 0]);
});

test("all task ids of a client's canvas get a final state when the canvas is rejected, expires, is revoked in its queue, or never starts", async () => {
  const shown = await python(`
two = lambda name, **options: chain(given(f'{name}1', load.si(1).set(**options)), given(f'{name}2', load.s()))
send(two('refused'), {'no_such_setting': 1})
send(two('expired'), expires=-1)
send(two('unrouted', queue='missing'), {'deadline': 1})
send(stuck.si('narrow'), queue='narrow')
until(lambda: notes.exists('test:called:narrow'))
send(two('queued'), queue='narrow').revoke()
found = ends('refused2', 'expired2', 'queued2', 'unrouted2')
open_gate('narrow')
show(found)`);
  expect(shown).toEqual([
    'CanvasError',
    'TaskRevokedError',
    'TaskRevokedError',
    expect.stringMatching(/Deadline|Revoked/),
  ]);
});
