import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, test, vi } from 'vitest';
import { inFlightKeyPrefix } from '#core/connection/amqp-broker.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { readObject } from '../../support/kubernetes/conditions.ts';
import { runTable, TABLE_SLOTS, tableRules, tableTasks } from '../../support/deduplication-table/table.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { openTestNamespace, type TestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { startWorker } from '../../support/worker-process.ts';

// `test/cluster/deduplication.ts` runs the table with Redis, on real pods.
const effectTasks = new URL('../../cluster/effects/effect-tasks.ts', import.meta.url).pathname;
const [server, rabbit] = [redisFixture(), rabbitFixture()];
const connection = mkdtempSync(join(tmpdir(), 'arpeggio-table-'));
let cluster: BorrowedCluster;
let operator: RunningOperator;
let space: TestNamespace;

beforeAll(async () => {
  cluster = await borrowCluster();
  operator = await startTestOperator(cluster.chart);
  space = await openTestNamespace(cluster.api, 'table', server.url(), { broker: rabbit.url });
  writeFileSync(join(connection, 'broker'), rabbit.url);
  writeFileSync(join(connection, 'results'), server.url());
  writeFileSync(join(connection, 'keyPrefix'), '');
});
afterAll(async () => {
  await operator.stop();
  await cluster.stop();
  rmSync(connection, { recursive: true, force: true });
});

/** Starts a worker, and returns how to kill it. Its next start returns the messages that it held. */
async function start(runtime: 'Celery' | 'TypeScript', queue: string): Promise<() => Promise<unknown>> {
  const common = { podUid: queue, concurrency: TABLE_SLOTS };
  if (runtime === 'Celery') {
    const urls = { amqpUrl: rabbit.url, redisUrl: server.url() };
    const pod = await startLaunched({ ...common, ...urls, app: tableTasks, queues: [queue], pool: 'threads' });
    return () => pod.stop(0);
  }
  const env = { ARPEGGIO_RESULTS_URL: server.url(), ARPEGGIO_CONNECTION_DIR: connection };
  const worker = await startWorker({ ...common, url: rabbit.url, tasks: effectTasks, queues: queue, env });
  return () => worker.stop('SIGKILL');
}

// One after the other: a new worker could learn the revokes from a running one.
test.for(['Celery', 'TypeScript'] as const)(
  'on RabbitMQ, each way to call a unique %s task gets one right outcome for each way to end',
  { timeout: 600_000 },
  async (runtime, { expect, onTestFinished }) => {
    const [queue, urls] = [runtime.toLowerCase(), { broker: rabbit.url, results: server.url() }];
    await space.create('TaskQueue', queue, tableRules);
    await space.create('WorkerPool', queue, { queues: [queue], image: 'none', replicas: 0 });
    const status = async () => (await readObject(cluster.api, 'TaskQueue', space.name, queue)).status;
    await vi.waitFor(async () => expect(await status()).toMatchObject({ parked: 0 }), {
      timeout: 90_000,
      interval: 200,
    });
    let kill = (): Promise<unknown> => Promise.resolve();
    onTestFinished(async () => {
      await kill();
    });
    const wake = async () => (kill = await start(runtime, queue));
    const prefixes = { keyPrefix: '', brokerPrefix: inFlightKeyPrefix('', rabbit.address) };
    await runTable({ runtime, queue, urls, redis: server.client(), ...prefixes, wake, kill: () => kill().then(wake) });
  },
);
