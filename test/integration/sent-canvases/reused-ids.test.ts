import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { workflowNameOf } from '#io/worker-driven-runs/run-names.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { chain, Client } from '../../../sdk/client-api.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { runPython } from '../../support/celery/celery.ts';
import { withBroker, type TestConnection } from '../../support/connection.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { canvasClientIn, type CanvasTestClient } from '../../support/runs/canvas-client.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { startWorker, type WorkerProcess } from '../../support/worker-process.ts';

const tasks = join(import.meta.dirname, '../client/syncs.ts');
const app = join(import.meta.dirname, '../celery/at_most_once.py');
const env = { PYTHONPATH: join(REPOSITORY, 'python'), PYTHONDONTWRITEBYTECODE: '1' };
const redis = redisFixture();
const rabbit = rabbitFixture();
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

/** The queues for canvases, by how they store a run. */
const queues = {
  workflow: {},
  'canvas-run': { workflowAfter: '1h', driver: 'Operator' },
  driven: { workflowAfter: '1h' },
};

describe.each(['Redis', 'RabbitMQ'])('a canvas that is sent again with the same id on %s', (broker) => {
  const namespace = `reused-${broker.toLowerCase()}`;
  const clients = new Map<string, Client>();
  let connection: TestConnection;
  let folder: string;
  let worker: WorkerProcess;
  let site: CanvasTestClient;

  beforeAll(async () => {
    connection = broker === 'Redis' ? redis.connection() : withBroker(redis.connection(1), rabbit.url);
    const space = await openTestNamespace(cluster.api, namespace, connection);
    await space.create('TaskQueue', 'celery', {});
    await space.create('WorkerPool', 'celery', { queues: ['celery'], replicas: 0 });
    await space.create('WorkflowTemplate', 'once', { task: 'count', args: ['template'], queue: 'celery' });
    for (const [queue, canvases] of Object.entries(queues)) {
      await space.create('TaskQueue', queue, { canvases });
      clients.set(queue, new Client({ ...connection, canvasQueue: queue }));
    }
    folder = mkdtempSync(join(tmpdir(), 'arpeggio-calls-'));
    worker = await startWorker({ connection, tasks, queues: 'celery', concurrency: 4, env: { CALLS_FOLDER: folder } });
    site = await canvasClientIn({ cluster }, namespace, connection);
    await site.letWorkersDrive('celery');
  });
  afterAll(async () => {
    await Promise.all([...clients.values()].map((client) => client.close()));
    await worker.stop('SIGKILL');
    rmSync(folder, { recursive: true });
  });

  async function python(source: string): Promise<unknown> {
    const start = `from at_most_once import app
import arpeggio_celery, json, time
from celery import chain
sync = lambda *args: app.signature('sync', args, queue='celery')
count = lambda name: app.signature('count', (name,), queue='celery', immutable=True)
`;
    return JSON.parse(await runPython({ app, connection, env }, start + source)) as unknown;
  }

  describe.each(Object.keys(queues))('as a run of the kind %s', (queue) => {
    test('runs each time that the TypeScript client sends it, and get() returns the new outcome', async () => {
      const client = clients.get(queue)!;
      const sync = client.task('sync', { queue: 'celery' });
      const taskId = `account/${queue}`;
      const outcomes = [];
      for (const version of [1, -2, 3, 3, 4]) {
        const sent = await chain(sync.s(version), sync.s()).applyAsync([], { taskId });
        outcomes.push(await sent.get({ timeout: 60 }).catch(() => 'failed'));
        // The operator stores the failure once more when it takes a worker-driven run over.
        if (version < 0)
          await expect
            .poll(
              async () =>
                (await site.objects()).find((run) => run.metadata.name === workflowNameOf(taskId, 2))?.status?.state,
            )
            .toBe('Failed');
      }
      expect(outcomes).toEqual([1, 'failed', 3, 3, 4]);
      expect(await site.store.newestNumberOf(taskId)).toBe(5);
    });

    test('runs for each equal call of a plain send_task, also while earlier ones still wait or run', async () => {
      const shown = await python(`
for _ in range(3):
    app.send_task('arpeggio.run', [chain(count('plain ${queue}'), sync())], queue='${queue}', task_id='plain/${queue}')
while (calls := app.send_task('calls', ['plain ${queue}'], queue='celery').get(timeout=60)) < 3:
    time.sleep(0.2)
print(calls)`);
      expect(shown).toBe(3);
    });

    test('runs again if arpeggio_celery sends it frozen, and get() returns the new outcome', async () => {
      const shown = await python(`
arpeggio_celery.install(app, queue='${queue}', fallback=False)
canvas = chain(count('frozen ${queue}'), sync())
canvas.freeze()
print(json.dumps([canvas.apply_async().get(timeout=60) for _ in range(3)]))`);
      expect(shown).toEqual([1, 2, 3]);
    });
  });

  test('does not take the name of an earlier run that has become a Workflow', async () => {
    const [ruleKey = ''] = await site.brokerKeys.keys('*arp:traffic:direct:driven');
    await expect.poll(() => site.brokerKeys.hget(ruleKey, 'routes')).toContain('"sync"');
    // A new client has not cached an earlier rule, which would keep it from sending to the workers.
    const client = new Client({ ...connection, canvasQueue: 'driven' });
    onTestFinished(() => client.close());
    const sync = client.task('sync', { queue: 'celery' });
    const taskId = 'account/promoted';
    const name = workflowNameOf(taskId);
    const first = await chain(sync.s(1), sync.s()).applyAsync([], { taskId });
    await first.get({ timeout: 60 });
    await site.stored.records.request(name, 'Workflow');
    await expect.poll(async () => (await site.objects()).map(({ metadata }) => metadata.name)).toContain(name);
    await expect.poll(() => site.store.read(name)).toBeUndefined();
    await first.forget();
    const second = await chain(sync.s(2), sync.s()).applyAsync([], { taskId });
    expect(await second.get({ timeout: 60 })).toBe(2);
    expect(await site.store.read(name)).toBeUndefined();
    expect(await site.store.newestNumberOf(taskId)).toBe(2);
  });

  test('starts a template only once', async () => {
    const client = clients.get('driven')!;
    const taskId = randomUUID();
    const submit = async (id: string) => (await client.submit('once', {}, { taskId: id })).get({ timeout: 60 });
    expect([await submit(taskId), await submit(taskId), await submit('another')]).toEqual([1, 1, 2]);
  });
});
