import { once } from 'node:events';
import { connect } from 'node:net';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { inFullRun } from '../../support/vitest/full-run.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { RedisInspector } from '#io/brokers/redis/control/redis-inspector.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import { runPython, startCeleryWorker, type CeleryRelease, type CeleryWorker } from '../../support/celery/celery.ts';
import { TEST_PASSWORD, withBroker } from '../../support/connection.ts';
import type { InstalledChart } from '../../support/kubernetes/chart.ts';
import { readObject, untilCondition } from '../../support/kubernetes/conditions.ts';
import { openTestNamespace, type TestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerKeysOf, brokerOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { readUnsealed } from '../../support/runs/unseal.ts';

const app = fileURLToPath(new URL('../celery/flows.py', import.meta.url));

const redis = redisFixture(() => ({ appendOnly: true, forOldCelery: true }));
const rabbit = rabbitFixture();
let cluster: BorrowedCluster;
let chart: InstalledChart;
let operator: RunningOperator;

beforeAll(async () => {
  cluster = await borrowCluster();
  chart = cluster.chart;
  operator = await startTestOperator(chart);
});
afterAll(async () => {
  await operator.stop();
  await cluster.stop();
});

/** How often all workers were asked by this method of remote control from now on. A subscriber would count as a worker. */
async function countQuestions(url: string, method: string): Promise<() => number> {
  let count = 0;
  // The monitor of ioredis fails if the first command of another client comes together with the server's OK.
  const { port, hostname } = new URL(url);
  const socket = connect(Number(port), hostname);
  onTestFinished(() => void socket.destroy());
  const lines = createInterface(socket).on('line', (line) => {
    const body = /"publish" "[^"]*celery\.pidbox" .*?\\"body\\": ?\\"([\w+/=]+)/i.exec(line)?.[1];
    if (body !== undefined && (JSON.parse(atob(body)) as { method: string }).method === method) count += 1;
  });
  socket.write(`AUTH "${TEST_PASSWORD}"\r\n`);
  expect(await once(lines, 'line')).toEqual(['+OK']);
  socket.write('MONITOR\r\n');
  expect(await once(lines, 'line')).toEqual(['+OK']);
  return () => count;
}

describe.each(['Redis', ...inFullRun('RabbitMQ')])(
  'canvases that clients send to the operator through %s',
  (broker) => {
    let worker: CeleryWorker;
    let space: TestNamespace;

    /** What the worker and its clients know of the brokers. */
    const servers = () => ({
      app,
      connection: withBroker(redis.connection(db), broker === 'Redis' ? undefined : rabbit.url),
    });
    const db = broker === 'Redis' ? 0 : 1;
    const killTimes = async () =>
      (await brokerKeysOf(servers().connection).zrange('arp:marked', '0', '-1')).filter((id) => id.startsWith('kill:'));

    beforeAll(async () => {
      space = await openTestNamespace(cluster.api, `canvases-${db}`, servers().connection);
      await space.create('TaskQueue', 'default', { queueName: 'celery' });
      await space.create('TaskQueue', 'large', { queueName: 'big' });
      await space.create('TaskQueue', 'workflows', { canvases: {} });
      await space.create('TaskQueue', 'narrow', { canvases: { maxRunning: 1, ttlAfterFinished: '1h' } });
      const settings = ['task.track_started=true', 'task.acks_late=true'];
      worker = await startCeleryWorker({ ...servers(), queues: ['celery', 'big'], concurrency: 4, settings });
    });

    afterAll(() => worker.stop());

    /** Runs Python as the web part of the project, and reads the JSON that it prints last. */
    async function python(lines: readonly string[], release: CeleryRelease = '5.7.0'): Promise<unknown> {
      const source = ['from flows import *', ...lines].join('\n');
      return JSON.parse((await runPython({ ...servers(), release }, source)).split('\n').at(-1) ?? '') as unknown;
    }

    const workflowOf = (id: string): Promise<Workflow> => readUnsealed(cluster.api, space.name, `canvas-${id}`);

    test('a client runs a WorkflowTemplate by its name', async () => {
      const parameters = [{ name: 'first', type: 'integer' }];
      await space.create('WorkflowTemplate', 'loading', { parameters, task: 'load', args: [{ $parameter: 'first' }] });
      const call = "app.send_task('arpeggio.run', ['loading'], {'parameters': {'first': 1}}, queue='workflows')";
      expect(await python([`show(${call}.get(timeout=60))`])).toBe(100);
    });

    const releases: readonly CeleryRelease[] =
      broker === 'Redis' ? ['5.7.0', ...inFullRun('5.4.0', '5.2.7')] : ['5.7.0', ...inFullRun('5.2.7')];
    describe.each(releases)('a canvas that a Celery %s client sends', (release) => {
      test('runs as a Workflow, shows its progress, and gives its result', async () => {
        const gate = `train-${release}`;
        const shown = await python(
          [
            `result = app.send_task('arpeggio.run', [chain(load.s(1), group(prep.s(i) for i in range(4)), train.s(gate='${gate}'))], queue='workflows')`,
            "until(lambda: result.state == 'PROGRESS' and result.info['done'] == 5)",
            'info = result.info',
            `open_gate('${gate}')`,
            'total = result.get(timeout=60)',
            'children = [child.get(timeout=10) for child in result.children]',
            'show([result.id, info, total, result.state, sorted(map(str, children))])',
          ],
          release,
        );
        const [id, ...others] = shown as [string];
        expect(others).toEqual([{ done: 5, total: 6 }, 406, 'SUCCESS', ['100', '100', '101', '102', '103', '406']]);
        expect(await workflowOf(id)).toMatchObject({
          spec: {
            ttlAfterFinished: '24h',
            chain: [{ task: 'load', args: [1] }, { group: [{}, {}, {}, {}] }, { task: 'train' }],
          },
          status: { state: 'Succeeded', result: 406 },
        });
      });
    });

    test('the operator picks up each canvas at once, even one that is sent right after the previous canvas has ended', async () => {
      const shown = await python([
        "send = lambda i: app.send_task('arpeggio.run', [load.s(i)], queue='workflows')",
        'show([send(i).get(timeout=60) for i in range(12)])',
      ]);
      expect(shown).toEqual(Array.from({ length: 12 }, (_, i) => i * 100));
    });

    test('tasks go to the queues from @task and task_routes, although the canvas message does not name them', async () => {
      const shown = await python([
        "result = app.send_task('arpeggio.run', [chain(load.s(1), heavy.s(), cut.s())], queue='workflows')",
        'show([result.id, result.get(timeout=60)])',
      ]);
      const [id, value] = shown as [string, number];
      expect(value).toBe(100);
      expect((await workflowOf(id)).spec).toMatchObject({
        chain: [
          { task: 'load', args: [1] },
          { task: 'heavy', queue: 'large', priority: broker === 'Redis' ? 6 : 3 },
          { task: 'media.cut', queue: 'large' },
        ],
      });
    });

    test.runIf(broker === 'Redis')(
      "the operator delays a canvas until a slow worker has told it which queue and priority the canvas's task uses",
      async () => {
        await space.create('TaskQueue', 'own', { queueName: 'fresh' });
        const env = { FURTHER_TASKS: 'fresh' };
        const slow = await startCeleryWorker({ ...servers(), queues: ['fresh'], concurrency: 1, env });
        try {
          // A worker says that it is there before it listens.
          const workers = new RedisInspector(brokerOf(redis.connection()));
          const ping = async () => (await workers.inspect([{ method: 'ping', arguments: {} }])).replies.flat();
          await expect.poll(ping).toHaveLength(2);
          const questions = await countQuestions(redis.url(), 'registered');
          process.kill(slow.pid, 'SIGSTOP');
          const id = await python([
            "show(app.send_task('arpeggio.run', [app.signature('fresh', (1,))], queue='workflows').id)",
          ]);
          await until('the operator asks again', 60_000, () => Promise.resolve(questions() >= 2));
          process.kill(slow.pid, 'SIGCONT');
          expect(await python([`show(app.AsyncResult('${String(id)}').get(timeout=60))`])).toBe(1);
          expect((await workflowOf(String(id))).spec).toMatchObject({ task: 'fresh', queue: 'own', priority: 6 });
        } finally {
          process.kill(slow.pid, 'SIGCONT');
          await slow.stop();
        }
      },
    );

    test('a task gets the arguments, headers, stamps and priority that Celery itself would send', async () => {
      const shown = await python([
        "call = lambda priority: seen.s(1.0, {'b': 2 ** 70, 'a': None, '$result': float('nan')}, '\\ud800', 1e21).set(priority=priority, headers={'source': {'n': [1]}})",
        "def canvas(): sig = group(call(1), call(9 if app.conf.broker_url.startswith('redis') else 10)); sig.stamp(job='j'); return sig",
        "sent = app.send_task('arpeggio.run', [canvas()], queue='workflows', headers={'tenant': 'acme'})",
        'show([sent.get(timeout=60), canvas().delay().get(timeout=60)])',
      ]);
      const [ours, native] = shown as [unknown[][], unknown[][]];
      expect(native.map((each) => each.slice(2))).toEqual(
        [1, broker === 'Redis' ? 9 : 10].map((priority) => [{ n: [1] }, { job: 'j' }, priority]),
      );
      expect(ours).toEqual(native.map((each) => each.with(1, 'acme')));
    });

    test('a chain of twelve groups, each followed by a task, runs to its result', async () => {
      const shown = await python([
        'steps = [step for _ in range(12) for step in (group(load.si(1), load.si(2)), train.s())]',
        "show(app.send_task('arpeggio.run', [chain(*steps)], queue='workflows').get(timeout=90))",
      ]);
      expect(shown).toBe(300);
    });

    test.runIf(broker === 'Redis')('nothing is stored for a canvas with ignore_result, unless it fails', async () => {
      const shown = await python([
        "send = lambda canvas: app.AsyncResult(app.send_task('arpeggio.run', [canvas], queue='narrow', ignore_result=True).id)",
        // The queue runs one at a time, so the first has ended before the second begins.
        'good, bad = send(load.s(1)), send(divide.s(1, 0))',
        "until(lambda: bad.state == 'FAILURE')",
        'show([good.id, good.state])',
      ]);
      const [id = '', state] = shown as readonly string[];
      expect([(await workflowOf(id)).status?.state, state]).toEqual(['Succeeded', 'PENDING']);
    });

    test('a failure is raised in the client as Celery raises it', async () => {
      const shown = await python([
        "result = app.send_task('arpeggio.run', [chain(load.s(1), divide.s(0))], queue='workflows')",
        'try: result.get(timeout=60)',
        "except ZeroDivisionError as error: show([str(error), result.state, 'divide' in result.traceback])",
      ]);
      expect(shown).toEqual(['division by zero', 'FAILURE', true]);
    });

    test('a canvas that cannot become a Workflow fails with an explanation, and the queue continues', async () => {
      const shown = await python([
        "results = [app.send_task('arpeggio.run', args, queue='workflows') for args in ([chord([load.s(1)])], [], [load.s(1).set(countdown='soon')])]",
        "results.append(app.send_task('other', queue='workflows'))",
        'errors = [result.get(timeout=60, propagate=False) for result in results]',
        'show([[type(error).__name__, str(error)] for error in errors])',
      ]);
      expect(shown).toEqual([
        ['CanvasError', expect.stringContaining('is a chord without a body')],
        ['CanvasError', expect.stringContaining('takes one canvas and was given 0 arguments')],
        ['CanvasError', expect.stringContaining('canvas.options.countdown is not a number')],
        ['NotRegistered', expect.stringContaining('other')],
      ]);
    });

    test.runIf(broker === 'Redis')('a message that is not text is dead-lettered once', async () => {
      const shown = await python([
        'from stored_keys import PREFIX, broker',
        "broker.lpush(PREFIX + 'workflows', b'\\xff')",
        "until(lambda: broker.llen(PREFIX + 'workflows') == 0)",
        "show([load.s(1) and broker.llen(PREFIX +'arp:dead:workflows')])",
      ]);
      expect(shown).toEqual([1]);
    });

    test('a client sees its canvas as revoked when the running Workflow is deleted', async () => {
      const id = String(
        await python([
          "result = app.send_task('arpeggio.run', [stuck.si('deleted')], queue='workflows')",
          "until(lambda: result.state == 'PROGRESS')",
          'show(result.id)',
        ]),
      );
      await cluster.api.expect('DELETE', `/apis/arpeggio.dev/v1alpha1/namespaces/${space.name}/workflows/canvas-${id}`);
      const shown = await python([
        `result = app.AsyncResult('${id}')`,
        'error = result.get(timeout=60, propagate=False)',
        "open_gate('deleted')",
        'show([result.state, type(error).__name__])',
      ]);
      expect(shown).toEqual(['REVOKED', 'TaskRevokedError']);
      await expect.poll(killTimes).toHaveLength(1);
    });

    describe("a client's revoke", () => {
      test.for([
        ['canvas', "chain(stuck.si('revoked-canvas'), load.si(1))"],
        ['template', "'stuck'"],
      ])('cancels a running %s, and lets no worker kill its task', async ([kind, call]) => {
        if (kind === 'template')
          await space.create('WorkflowTemplate', 'stuck', { task: 'stuck', args: ['revoked-template'] });
        const before = await killTimes();
        const shown = await python([
          `result = app.send_task('arpeggio.run', [${call}], queue='workflows')`,
          `until(lambda: notes.exists('test:called:revoked-${kind}'))`,
          'result.revoke()',
          "until(lambda: result.state == 'REVOKED')",
          `open_gate('revoked-${kind}')`,
          'show([result.id, type(result.get(timeout=60, propagate=False)).__name__])',
        ]);
        const [id = '', error] = shown as readonly string[];
        expect(error).toBe('TaskRevokedError');
        await until(
          'the Workflow is cancelled',
          60_000,
          async () => (await workflowOf(id)).status?.state === 'Cancelled',
        );
        expect(await killTimes()).toEqual(before);
      });

      test("prevents a canvas from ever starting if it is still waiting for the queue's `maxRunning` limit", async () => {
        const ids = await python([
          "send = lambda gate: app.send_task('arpeggio.run', [stuck.si(gate)], queue='narrow')",
          "first, second, third = send('one'), send('two'), send('three')",
          "until(lambda: notes.exists('test:called:one'))",
          'second.revoke()',
          ...(broker === 'Redis' ? ["until(lambda: second.state == 'REVOKED' and waiting('narrow') == 1)"] : []),
          'show([first.id, second.id, third.id])',
        ]);
        // RabbitMQ keeps the message until it is the next, and does not count those that the operator has looked at.
        await expect
          .poll(() => readObject(cluster.api, 'TaskQueue', space.name, 'narrow'))
          .toMatchObject({ status: { waiting: broker === 'Redis' ? 1 : 2 } });
        const shown = await python([
          `first, second, third = map(app.AsyncResult, ${JSON.stringify(ids)})`,
          'left = third.state',
          "open_gate('one'); open_gate('three')",
          "show([left, first.get(timeout=60), third.get(timeout=60), second.state, notes.exists('test:called:two')])",
        ]);
        expect(shown).toEqual(['PENDING', 'one', 'three', 'REVOKED', 0]);
      });

      test('cancels a canvas that waits for its countdown, so that its task never runs', async () => {
        const shown = await python([
          "later = app.send_task('arpeggio.run', [stuck.si('later')], queue='narrow', countdown=3600)",
          "until(lambda: later.state == 'PROGRESS')",
          "open_gate('now')",
          "now = app.send_task('arpeggio.run', [stuck.si('now')], queue='narrow').get(timeout=60)",
          'later.revoke()',
          "until(lambda: later.state == 'REVOKED')",
          "show([now, notes.exists('test:called:later')])",
        ]);
        expect(shown).toEqual(['now', 0]);
      });

      test('does not change the state of a canvas that has ended, even if a worker has overwritten that state with REVOKED', async () => {
        const shown = await python([
          "result = app.send_task('arpeggio.run', [divide.s(1, 0)], queue='workflows')",
          'result.get(timeout=60, propagate=False)',
          // As a worker of Celery 5.6 does it.
          "app.backend.store_result(result.id, None, 'REVOKED')",
          'result.revoke()',
          "until(lambda: app.AsyncResult(result.id).state == 'FAILURE')",
          'show(app.AsyncResult(result.id).state)',
        ]);
        expect(shown).toBe('FAILURE');
      });
    });

    test("a canvas that is sent twice with one id runs twice, and a user's Workflow with the same name is not mistaken for it", async () => {
      await space.create('Workflow', 'canvas-11111111-1111-4111-8111-111111111111', { task: 'load', args: [1] });
      const shown = await python([
        "send = lambda id: app.send_task('arpeggio.run', [stuck.si(id)], queue='workflows', task_id=id)",
        "twice = [send('any id'), send('any id')]",
        "until(lambda: waiting('workflows') == 0 and notes.llen('test:called:any id') == 2)",
        "open_gate('any id')",
        "taken = send('11111111-1111-4111-8111-111111111111').get(timeout=60, propagate=False)",
        "show([twice[0].get(timeout=60), notes.llen('test:called:any id'), str(taken)])",
      ]);
      expect(shown).toEqual([
        'any id',
        2,
        expect.stringMatching(/a Workflow named canvas-1111\S* already exists and was not created for this canvas/),
      ]);
    });

    test('a TaskQueue from which the operator takes canvases reports an error if a WorkerPool would also consume it', async () => {
      await space.create('TaskQueue', 'served', { canvases: {} });
      await space.create('WorkerPool', 'thief', { queues: ['served'], image: 'none', replicas: 0 });
      const { message } = await untilCondition(cluster.api, {
        kind: 'TaskQueue',
        namespace: space.name,
        name: 'served',
        type: 'Ready',
        reason: 'TakenByWorkers',
      });
      expect(message).toContain('the workers of WorkerPool thief would consume them');
    });

    test('a restarted operator continues running canvases, starts the canvases that were sent while it was down, and obeys revokes', async () => {
      const begun = await python([
        "results = [app.send_task('arpeggio.run', [stuck.si(gate)], queue='workflows') for gate in ('before', 'unwanted')]",
        "until(lambda: notes.exists('test:called:before', 'test:called:unwanted') == 2)",
        "until(lambda: all(result.state == 'PROGRESS' for result in results))",
        'show([result.id for result in results])',
      ]);
      const [before, unwanted] = begun as readonly string[];
      await operator.stop();
      const sent = await python([
        `app.control.revoke('${unwanted}')`,
        "show(app.send_task('arpeggio.run', [load.s(2)], queue='workflows').id)",
      ]);
      operator = await startTestOperator(chart);
      const results = await python([
        `until(lambda: app.AsyncResult('${unwanted}').state == 'REVOKED')`,
        "open_gate('before'); open_gate('unwanted')",
        `show([app.AsyncResult(id).get(timeout=90) for id in ${JSON.stringify([before, sent])}])`,
      ]);
      expect(results).toEqual(['before', 200]);
      await until('the Workflow is cancelled', 60_000, async () => {
        return (await workflowOf(unwanted ?? '')).status?.state === 'Cancelled';
      });
    });
  },
);
