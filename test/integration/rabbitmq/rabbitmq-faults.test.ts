import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { inFlightKeyPrefix } from '#core/connection/amqp-broker.ts';
import { openAmqp, type AmqpTransport } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { startCeleryWorker } from '../../support/celery/celery.ts';
import { withBroker } from '../../support/connection.ts';
import { objectPath } from '../../support/kubernetes/conditions.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { openTestNamespace, type TestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { startWorker, type WorkerProcess } from '../../support/worker-process.ts';

const app = join(REPOSITORY, 'test', 'integration', 'celery', 'recording.py');
const tasks = join(REPOSITORY, 'test', 'integration', 'tasks');
const within = { timeout: 60_000 };
const redis = redisFixture();
const rabbit = rabbitFixture();
const ends: (() => Promise<unknown>)[] = [];
let cluster: BorrowedCluster;
let space: TestNamespace;
let transport: AmqpTransport;
let gates: string;

beforeAll(async () => {
  gates = mkdtempSync(join(tmpdir(), 'arpeggio-gates-'));
  cluster = await borrowCluster();
  const operator: RunningOperator = await startTestOperator(cluster.chart);
  transport = openAmqp({ address: rabbit.address, name: 'test' });
  ends.push(
    () => cluster.stop(),
    () => operator.stop(),
    () => transport.close(),
  );
  space = await openTestNamespace(cluster.api, 'faults', withBroker(redis.connection(), rabbit.url));
});

afterAll(async () => {
  for (const end of ends.toReversed()) await end();
  rmSync(gates, { recursive: true, force: true });
});

async function startOurs(queues: string, env: Readonly<Record<string, string>> = {}): Promise<WorkerProcess> {
  const common = { ARPEGGIO_TEST_GATES: gates };
  const worker = await startWorker({
    connection: withBroker(redis.connection(), rabbit.url),
    tasks,
    queues,
    podUid: queues,
    concurrency: 1,
    env: { ...common, ...env },
  });
  ends.push(() => worker.stop('SIGKILL'));
  return worker;
}

const waitingIn = async (...queues: string[]): Promise<readonly (number | undefined)[]> => {
  const waiting = await transport.waiting(queues);
  return queues.map((queue) => waiting.get(queue));
};
const open = (gate: string): void => writeFileSync(join(gates, `${gate}.open`), '');
/** The names with which the tasks of our worker were called. */
const called = (): readonly string[] =>
  readFileSync(join(gates, 'calls'), 'utf8')
    .split('\n')
    .map((line) => line.split(' ')[0] ?? '');

test('a waiting task that is cancelled runs in no worker that starts later, whether TypeScript or Celery', async () => {
  const queues = ['ours', 'pool', 'plain'];
  for (const queue of queues) {
    await space.create('TaskQueue', queue, {});
    await space.create('WorkerPool', queue, { queues: [queue], image: 'none', replicas: 0 });
  }
  const stepsOf = (name: string): object => ({
    group: [
      { task: 'gate', args: [name], queue: 'ours' },
      { task: 'succeed', kwargs: { at: `celery/${name}` }, queue: 'pool' },
      { task: 'succeed', kwargs: { at: `celery/${name}` }, queue: 'plain' },
    ],
  });
  await space.create('Workflow', 'stopped', stepsOf('stopped'));
  await expect.poll(() => waitingIn(...queues), within).toEqual([1, 1, 1]);
  const path = objectPath('Workflow', 'faults', 'stopped');
  await cluster.api.call('PATCH', path, { spec: { cancel: true } }, 'application/merge-patch+json');
  const marks = `${inFlightKeyPrefix(redis.connection().resultKeyPrefix, rabbit.address)}arp:marked`;
  await expect.poll(() => redis.client().zcard(marks), within).toBe(3);

  // What comes behind in the queues shows that the cancelled messages were taken.
  await space.create('Workflow', 'wanted', stepsOf('wanted'));
  open('stopped');
  open('wanted');
  const celery = { app, connection: withBroker(redis.connection(), rabbit.url), concurrency: 1 };
  const [pool, plain] = await Promise.all([
    startLaunched({ ...celery, queues: ['pool'], podUid: 'pool' }),
    startCeleryWorker({ ...celery, queues: ['plain'], env: { GREETED_BY: 'operator@arpeggio' } }),
    startOurs('ours'),
  ]);
  ends.push(
    () => pool.stop(0),
    () => plain.stop(0),
  );
  await expect.poll(() => space.workflowStatus('wanted'), within).toMatchObject({ state: 'Succeeded' });
  await expect.poll(() => space.workflowStatus('stopped'), within).toMatchObject({ state: 'Cancelled' });
  expect(called()).not.toContain('stopped');
  const begun = await redis.client().lrange('test:calls:celery', 0, -1);
  expect(begun.map((call) => (JSON.parse(call) as { at: string }).at)).toEqual(['wanted', 'wanted']);
});

test('on RabbitMQ, a Workflow whose Redis loses its data sends the running task again, and reports the data loss', async () => {
  const chain = ['kept', 'next'].map((name) => ({ task: 'gate', args: [name], queue: 'ours' }));
  await space.create('Workflow', 'emptied', { chain });
  await expect.poll(called, within).toContain('kept');
  await redis.client().flushall();
  const lost = { times: 1, sentAgain: 1, runAgain: 0 };
  await expect.poll(() => space.workflowStatus('emptied'), within).toMatchObject({ lost });
  open('kept');
  open('next');
  await expect
    .poll(() => space.workflowStatus('emptied'), within)
    .toMatchObject({ state: 'Succeeded', result: 'next' });
  expect(called().filter((name) => name === 'kept')).toHaveLength(2);
});
