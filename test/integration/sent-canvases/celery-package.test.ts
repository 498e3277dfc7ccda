import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { inFullRun } from '../../support/vitest/full-run.ts';
import { workflowNameOf } from '#io/worker-driven-runs/run-names.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import { withBroker } from '../../support/connection.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { forRelease, runPython, type CeleryOptions } from '../../support/celery/celery.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { openTestNamespace, type TestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { NEWEST_PYTHON, OLDEST_PYTHON } from '../../support/python/interpreters.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerKeysOf, resultKeysOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { allowDirectSending } from '../../support/celery/worker-driven-pool.ts';
import { expectComposedWorkflow, expectLimitedCanvases } from './composition-cases.ts';
import * as endings from './ending-cases.ts';

const app = fileURLToPath(new URL('../celery/installed.py', import.meta.url));
const env = { PYTHONPATH: join(REPOSITORY, 'python'), PYTHONDONTWRITEBYTECODE: '1' };

const redis = redisFixture();
const rabbits = { 'the engine': rabbitFixture(), workers: rabbitFixture() };
let cluster: BorrowedCluster;
let operator: RunningOperator;

beforeAll(async () => {
  cluster = await borrowCluster();
  operator = await startTestOperator(cluster.chart);
});
afterAll(async () => {
  await operator.stop();
  await cluster.stop();
});

describe.each([
  { driver: 'the engine', broker: 'Redis', db: 0, release: '5.7.0', pythonVersion: NEWEST_PYTHON },
  ...inFullRun({ driver: 'the engine', broker: 'RabbitMQ', db: 1, release: '5.2.7', pythonVersion: OLDEST_PYTHON }),
  ...inFullRun({ driver: 'workers', broker: 'Redis', db: 2, release: '5.2.7', pythonVersion: OLDEST_PYTHON }),
  { driver: 'workers', broker: 'RabbitMQ', db: 3, release: '5.7.0', pythonVersion: NEWEST_PYTHON },
] as const)('with arpeggio_celery ($driver sending steps, $broker, Celery $release, Python $pythonVersion)', (row) => {
  const { broker, db, release, pythonVersion } = row;
  const isWorkerDriven = row.driver === 'workers';
  const testOfEngine = test.skipIf(isWorkerDriven);
  let worker: BoundProcess;
  let space: TestNamespace;
  const servers = (): CeleryOptions => ({
    app,
    release,
    pythonVersion,
    connection: withBroker(
      forRelease(release, redis.connection(db)),
      broker === 'Redis' ? undefined : rabbits[row.driver].url,
    ),
  });

  beforeAll(async () => {
    space = await openTestNamespace(cluster.api, `package-${db}`, servers().connection);
    await space.create('TaskQueue', 'default', { queueName: 'celery' });
    await space.create('TaskQueue', 'large', { queueName: 'big' });
    await space.create('TaskQueue', 'unserved', {});
    await space.create('TaskQueue', 'workflows', { canvases: isWorkerDriven ? { workflowAfter: '1h' } : {} });
    const settings = { canvasQueue: 'workflows' };
    worker = await startLaunched({ ...servers(), podUid: 'pod', queues: ['celery', 'big'], concurrency: 2, settings });
    await until(
      'the queue for canvases is marked',
      90_000,
      async () => (await brokerKeysOf(servers().connection).keys('*arp:traffic')).length > 0,
    );
    if (isWorkerDriven) await allowDirectSending(space, ['default', 'large', 'unserved'], servers().connection);
  });
  afterAll(() => worker.stop());

  /** Runs Python as a client that may not fall back to Celery, and reads the JSON that it prints. */
  async function python(source: string): Promise<unknown> {
    const start = 'from installed import *\narpeggio_celery.install(app, fallback=False)';
    return JSON.parse(await runPython({ ...servers(), env }, `${start}\n${source}`)) as unknown;
  }

  // It comes first, because a new operator would also store the results of runs that other tests have left unfinished.
  test.runIf(isWorkerDriven)(
    'canvases finish without an operator, and keep the results of plain Celery once it is back',
    async () => {
      const results = async (): Promise<readonly string[]> =>
        resultKeysOf(servers().connection).keys('celery-task-meta-*');
      await operator.stop();
      const before = new Set(await results());
      let shown: unknown;
      try {
        shown = await python(`
kept = (echo.s(1) | echo.s() | echo.s())()
joined = chord([echo.s(1), echo.s(2)], echo.s())()
unkept = chain(echo.s(3).set(ignore_result=True), echo.s().set(ignore_result=True))()
ids = [kept.id, kept.parent.id, kept.parent.parent.id, joined.id, *(each.id for each in joined.parent.results)]
show([[each.get(timeout=100) for each in (kept, joined, unkept)], ids])`);
      } finally {
        operator = await startTestOperator(cluster.chart);
      }
      const [values, ids] = shown as [unknown, string[]];
      expect(values).toEqual([1, [1, 2], 3]);
      const added = async (): Promise<readonly string[]> =>
        (await results()).filter((key) => !before.has(key)).toSorted();
      await expect.poll(added, { timeout: 90_000 }).toEqual(ids.map((id) => `celery-task-meta-${id}`).toSorted());
    },
  );

  test('the caller gets the same results, in the same structure, as from plain Celery', async () => {
    const shown = await python(`
tree = (invert.s(2) | group(invert.s(), echo.s()) | echo.s())()
shapes = [each() for each in (
    group(echo.s(1), group(echo.s(2), echo.s(3)), chain()),
    chord([group(echo.s(1), echo.s(2)), echo.s(3) | group(echo.s(), echo.s())], echo.s()),
    chain([echo.s(1), group([]), echo.s()], app=app),
    chord([], echo.s()),
    invert.chunks([(1,), (2,), (4,)], 2),
    spread.s(2) | echo.s(),
)]
values = [tree.get(timeout=100), tree.parent.completed_count(), tree.parent.parent.get(timeout=100)]
show([values, *(each.get(timeout=100) for each in shapes)])`);
    expect(shown).toEqual([[[2, 0.5], 2, 0.5], [1, 2, 3], [1, 2, [3, 3]], 1, [], [[1, 0.5], [0.25]], [0, 1]]);
  });

  test("the app's router, task base class and signal receiver apply to each task", async () => {
    const shown = await python(`
@signals.before_task_publish.connect
def name_tenant(headers, **_):
    headers['tenant'] = 'acme'
show((context.s() | context.s(size=1))().get(timeout=100))`);
    // As in Celery, a worker calls its own receivers when it sends a step.
    expect(shown).toEqual([['ann', 'acme', 'celery'], 'ann', isWorkerDriven ? null : 'acme', 'big']);
  });

  test('a PROGRESS state that one task stores under the id of a later task is not overwritten when the later task starts', async () => {
    const shown = await python(`
show((progress.si('job') | own_state.si().set(task_id='job'))().get(timeout=100))`);
    expect(shown).toBe('PROGRESS');
  });

  test('every task id gets a final state, and errbacks run as in Celery', async () => {
    const shown = await python(`
failed = chain([chord([invert.s(0), invert.s(1)], echo.s().on_error(told.s('failed')) | group(echo.s(), echo.s()))], app=app)()
ignored = (skip.s() | echo.s()).on_error(told.s('ignored'))()
revoked = (held.s('revoked') | echo.s())()
notes.blpop('revoked:began', 100)
# Without the worker's reply, the next step could overtake the revoke.
assert app.control.revoke(revoked.id, reply=True, limit=1, timeout=100)
notes.set('revoked:open', 1)
states = [ended(failed), ended(ignored)[1], ended(revoked)[1]]
show([*states, notes.blpop('failed', 100)[1].decode() == failed.parent.id, notes.llen('ignored')])`);
    expect(shown).toEqual([['FAILURE', 'SUCCESS', 'FAILURE', 'FAILURE', 'FAILURE'], 'FAILURE', 'REVOKED', true, 0]);
  });

  test('a revoke without `terminate` does not stop a task that has just begun, and its chain goes on', async () => {
    const shown = await python(`
waiting = (echo.s(1).set(queue='unserved') | echo.s())()
begun = (held.s('just begun') | echo.si('went on'))()
step_id, _ = json.loads(notes.blpop('just begun:began', 100)[1])
app.control.revoke([begun.parent.id, waiting.parent.id])
states = [ended(waiting)[1]]
# A worker ends a step whose own id is marked.
from stored_keys import broker
is_marked = any(broker.zscore(key, step_id) for key in broker.keys('*arp:marked'))
notes.set('just begun:open', 1)
show([*states, is_marked, app.AsyncResult(begun.id).get(timeout=100)])`);
    expect(shown).toEqual(['REVOKED', false, 'went on']);
  });

  test('a task finds the ids of the later tasks of its chain in its request, the last one first', async () => {
    const shown = await python(`
last = (later_ids.s() | echo.s() | echo.s())()
joined = (later_ids.s() | chord([echo.s(), echo.s()], echo.s()))()
# In Celery's own chain, a chord is one step with the id of its header.
of_chord = [joined.parent.id] if ${isWorkerDriven ? 'True' : 'False'} else [joined.id, joined.parent.id]
show([last.get(timeout=100) == [last.id, last.parent.id], joined.get(timeout=100)[0] == of_chord])`);
    expect(shown).toEqual([true, true]);
  });

  test('a task sent with `kwargsrepr` gets its real keyword arguments and sees the `kwargsrepr` text, also when it runs as a callback', async () => {
    const shown = await python(`
hiding = lambda **options: log_in.s(password='sesame').set(kwargsrepr='{***}', **options)
result = (echo.s(1) | hiding()).apply_async(link=hiding(task_id='hiding-callback'))
show([result.get(timeout=100), app.AsyncResult('hiding-callback').get(timeout=100)])`);
    expect(shown).toEqual([
      ['sesame', '{***}'],
      ['sesame', '{***}'],
    ]);
  });

  test('task results have the same `children` as in plain Celery', async () => {
    const [ours, native] = (await python(`
from uuid import uuid4
def families(**options):
    found = []
    for rest in (
        lambda first: first | echo.s() | echo.s(),
        lambda first: first | group(echo.s() for _ in range(22)),
        lambda first: first | group(echo.s(), echo.s()) | echo.s(),
        lambda first: first.set(link=[echo.s()]) | echo.s(),
        lambda first: first.set(link=[echo.s(), invert.s()]),
        lambda first: first | stop.s() | echo.s(),
        lambda first: first | chord([], echo.s()) | echo.s(),
        lambda first: first | chord([], group(echo.s(), echo.s())),
        lambda first: first.set(link=[chord([], echo.s())]),
        lambda first: first | invert.si(0) | echo.s(),
    ):
        first = str(uuid4())
        rest(echo.s(1).set(task_id=first)).apply_async(**options)
        found.append(first)
    return [family_of(app.AsyncResult(first), {}) for first in found]
show([families(), families(arpeggio=False)])`)) as unknown[][];
    expect(ours).toEqual(native);
    expect(ours).not.toContainEqual([]);
  });

  test('equal callbacks and errbacks in a list each run, as in Celery', async () => {
    const [ours, native] = (await python(`
def calls(**options):
    twice = lambda key: [note.si(f'{key} {options}'), note.si(f'{key} {options}')]
    echo.s(1).apply_async(link=twice('task'), **options)
    (echo.s(1) | echo.s()).apply_async(link=twice('chain'), **options)
    invert.s(0).apply_async(link_error=twice('errback'), **options)
    return [bool(notes.blpop(f'{key} {options}', 60)) for key in ('task', 'chain', 'errback') for _ in range(2)]
show([calls(), calls(arpeggio=False)])`)) as boolean[][];
    expect([ours, native]).toEqual([Array(6).fill(true), Array(6).fill(true)]);
  });

  testOfEngine('get() reads the steps of a chain together, unless the app has its own way to read', async () => {
    const shown = await python(`
def ended_chain(first):
    result = (first | echo.s() | echo.s())()
    ended(app.AsyncResult(result.id))
    return result
good, bad, other = ended_chain(echo.s(1)), ended_chain(invert.s(0)), ended_chain(echo.s(2))
commands, execute = [], app.backend.client.execute_command
app.backend.client.execute_command = lambda *args, **more: commands.append(args[0]) or execute(*args, **more)
found = [good.get(), good.parent.parent.result, list(commands)]
app.backend.forget(bad.id)
try:
    bad.get(timeout=60)
except ZeroDivisionError:
    found.append('the error of the first step')
app.backend.get = lambda key: json.dumps({'status': 'SUCCESS', 'result': 'own', 'task_id': other.id})
show([*found, other.get(timeout=60)])`);
    expect(shown).toEqual([1, 1, ['MGET'], 'the error of the first step', 'own']);
  });

  test.runIf(broker === 'Redis' && !isWorkerDriven)(
    'sending several canvases reuses one Redis client, until kombu replaces its connection pool',
    async () => {
      const shown = await python(`
with app.producer_or_acquire() as producer:
    def client():
        (echo.s(1) | echo.s()).apply_async(producer=producer)
        with producer.channel.conn_or_acquire() as found:
            return found
    first, second = client(), client()
    producer.channel._disconnect_pools()
    show([first is second, client().connection_pool is producer.channel.pool])`);
      expect(shown).toEqual([true, true]);
    },
  );

  testOfEngine('what the operator stores expires as the app says, also never', async () => {
    const shown = await python(`
lives = lambda result: ended(result) and notes.ttl(app.backend.get_key_for_task(result.id))
found = []
for seconds in (600, 0):
    app.conf.result_expires = app.backend.expires = app.backend.failure_expires = seconds
    skipped, refused = (invert.s(0) | echo.s())(), (echo.s(1) | echo.s()).apply_async(arpeggio={'dead_line': 5})
    run = app.AsyncResult(arpeggio_celery.workflow_name(skipped)[len('canvas-'):])
    found.append([lives(each) for each in (skipped, refused, run)])
show([[400 < each <= 600 for each in found[0]], [each if each < 0 else 'a day' for each in found[1]]])`);
    expect(shown).toEqual([
      [true, true, true],
      [-1, -1, 'a day'],
    ]);
  });

  test.runIf(isWorkerDriven)('a canvas from plain `send_task` gets its outcome under its id', async () => {
    const shown = await python(`
good, bad = (app.send_task('arpeggio.run', [invert.s(n) | echo.s()], queue='workflows') for n in (2, 0))
show([good.get(timeout=100), [each.get(timeout=100) for each in good.children], repr(bad.get(timeout=100, propagate=False))])`);
    expect(shown).toEqual([0.5, [0.5, 0.5], expect.stringContaining('ZeroDivisionError')]);
  });

  test('a result of some megabytes passes between steps', async () => {
    expect(await python('show((text.s(3_000_000) | length.s())().get(timeout=100))')).toBe(3_000_000);
  });

  test('a task that expires is REVOKED', () => endings.expectExpiredToBeRevoked(python));

  testOfEngine('a canvas that is refused ends all its ids with the reason', async () => {
    const shown = await python(`
result = (echo.s(1) | echo.s()).apply_async(arpeggio={'dead_line': 5})
show([ended(result), str(result.result)])`);
    expect(shown).toEqual([['FAILURE', 'FAILURE'], expect.stringContaining('has no argument dead_line')]);
  });

  test('a `finally` task runs after a success and after a failure, with the hooks and routes of the app', async () => {
    const shown = await python(`
def cleaned(canvas, key):
    canvas.apply_async(arpeggio={'finally': [clean_up.s(key, size=1)]})
    return json.loads(notes.blpop(key, 100)[1])
show([cleaned(echo.s(1), 'after task'), cleaned(group(echo.s(1), echo.s(0) | invert.s()), 'after group')])`);
    expect(shown).toEqual([
      ['Succeeded', 'ann', 'big'],
      ['Failed', 'ann', 'big'],
    ]);
  });

  testOfEngine("the manual's recipe starts a template once for each event", async () => {
    const page = await readFile(join(REPOSITORY, 'docs/write/events.md'), 'utf8');
    const recipe = /```python\n(.*?)```/s.exec(page)?.[1];
    const template = { parameters: [{ name: 'file', type: 'string' }], task: 'note', args: [{ $parameter: 'file' }] };
    await space.create('WorkflowTemplate', 'import-upload', template);
    const shown = await python(`${recipe}
first, other = ({'id': f'evt/{name}', 'file': f'upload {name}'} for name in 'ab')
for result in [on_upload(first), on_upload(first)]:
    result.get(timeout=100)
on_upload(first)
on_upload(other).get(timeout=100)
show([notes.llen(event['file']) for event in (first, other)])`);
    expect(shown).toEqual([1, 1]);
  });

  testOfEngine(
    'send_task signals a run, also through a full queue, and the sender learns whether it counted',
    async () => {
      await space.create('TaskQueue', 'narrow', { canvases: { maxRunning: 1 } });
      await space.create('WorkflowTemplate', 'order', {
        group: [
          { wait: 'paid', type: 'integer' },
          { task: 'held', args: ['order'] },
        ],
      });
      await space.create('Workflow', 'guarded', { wait: 'approved', verifiedOnly: true });
      await until(
        'the guarded run waits',
        60_000,
        async () => (await space.workflowStatus('guarded')).state === 'WaitingForSignal',
      );
      const shown = await python(`
send = lambda task, args, kwargs={}, **more: app.send_task(f'arpeggio.{task}', args, kwargs, queue='narrow', **more)
run = send('run', ['order'], task_id='order/1')
blocked = send('run', [echo.s(1)])
replies = [send('signal', *each) for each in (
    (['order/1', 'paid', 'forty'],),
    (['order/1', 'paid', 40], {'note': 'webhook', 'sender': 'billing'}),
    (['order/1', 'paid', 40],),
    (['order/1', 'paid', 41],),
    (['order/2', 'paid', 40],),
    (['guarded', 'approved'],),
    (['order/1'],),
)]
replies = [each.get(timeout=100, propagate=False) for each in replies]
state = blocked.state
notes.set('order:open', 1)
show([[repr(each) if isinstance(each, Exception) else each['outcome'] for each in replies], state, run.get(timeout=100)])`);
      const refused = (says: string): unknown => expect.stringMatching(new RegExp(`^SignalRefused.*${says}`));
      expect(shown).toEqual([
        [
          refused('must be an integer'),
          'Accepted',
          'Duplicate',
          refused(''),
          refused('there is no run'),
          refused('verified'),
          refused('was given 1 arguments'),
        ],
        'PENDING',
        [40, null],
      ]);
      await expect
        .poll(async () => (await space.workflowStatus(workflowNameOf('order/1'))).signals)
        .toMatchObject([{ signal: 'paid', sender: 'billing', verified: false, note: 'webhook' }]);
    },
  );

  test('a canvas that a task starts goes through Arpeggio, as a child of that task', async () => {
    const [root, name, first, ...families] = (await python(`
root = start.delay()
name, first, second = root.get(timeout=100)
show([root.id, name, first, *(app.AsyncResult(id).get(timeout=100) for id in (first, second))])`)) as unknown[];
    expect(name).toMatch(/^canvas-/);
    expect(families).toEqual([
      [root, root],
      [root, first],
    ]);
  });

  testOfEngine(
    'a canvas runs natively if it opts out, or if no TaskQueue reads its queue, which is said once',
    async () => {
      const shown = await python(`
import logging.handlers
log = logging.handlers.BufferingHandler(10)
logging.getLogger('arpeggio_celery').addHandler(log)
canvas = lambda: echo.s(1) | group(echo.s(), echo.s()) | echo.s()
results = [canvas().set(arpeggio=False)()]
arpeggio_celery.install(app, queue='nobody')
results += [canvas()(), canvas()()]
show([[[each.get(timeout=100), arpeggio_celery.workflow_name(each)] for each in results], [each.getMessage() for each in log.buffer]])`);
      expect(shown).toEqual([
        Array.from({ length: 3 }, () => [[1, 1], null]),
        [expect.stringContaining('no TaskQueue accepts canvases on the queue nobody')],
      ]);
    },
  );

  testOfEngine('a Workflow retries a chain with its finally, waits, and repeats a self-replacing task', async () => {
    await expectComposedWorkflow(space, redis.client({ db }), python);
  });

  // `run-limits.test.ts` covers the remaining case: a queue with `workflowAfter` on Redis.
  const testOfLimits = test.skipIf(isWorkerDriven && broker === 'Redis');
  testOfLimits('a canvas with a limit waits, is skipped or replaced', () => expectLimitedCanvases(python));

  test('the caller never sees a failure that is going to be retried', () => endings.expectCallerToAgree(python));

  test('a step runs once although the next one has the wrong arguments', () => endings.expectOneRun(python));

  test.runIf(isWorkerDriven)('a step that a hook refuses to send fails, and the step before it runs once', () =>
    endings.expectUnsentStepsToFail(python, space),
  );

  testOfEngine('a permit is held for as long as the code of its run runs', () =>
    endings.expectLimitToFollowCode(python),
  );

  // It comes last, because it ends the worker.
  test('a revoke with `terminate` stops a standalone task in a worker that is shutting down', () =>
    endings.expectTerminateInDrain(python, worker));
});
