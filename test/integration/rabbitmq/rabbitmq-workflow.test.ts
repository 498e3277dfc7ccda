import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { withBroker } from '../../support/connection.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { startWorker, type WorkerProcess } from '../../support/worker-process.ts';

const example = join(REPOSITORY, 'examples', 'sum-of-squares');
const redis = redisFixture();
const rabbit = rabbitFixture();
const workers: WorkerProcess[] = [];
let cluster: BorrowedCluster;
let operator: RunningOperator;

beforeAll(async () => {
  cluster = await borrowCluster();
  operator = await startTestOperator(cluster.chart);
});

afterAll(async () => {
  await Promise.all(workers.map((worker) => worker.stop('SIGTERM')));
  await operator.stop();
  await cluster.stop();
});

/** The example's Workflow, as a user applies it. */
function exampleSpec(): object {
  const documents = parseAllDocuments(readFileSync(join(example, 'workflow.yaml'), 'utf8'));
  const objects = documents.map((each) => each.toJS() as { kind: string; spec: object });
  return objects.find(({ kind }) => kind === 'Workflow')?.spec ?? {};
}

test.each(['Redis', 'RabbitMQ'])(
  'an example Workflow runs on %s with only its connection Secret changed',
  async (broker) => {
    const connection = broker === 'Redis' ? redis.connection(1) : withBroker(redis.connection(2), rabbit.url);
    const space = await openTestNamespace(cluster.api, `on-${broker.toLowerCase()}`, connection);
    await space.create('TaskQueue', 'default', {});
    await space.create('WorkerPool', 'default', { queues: ['default'], image: 'none', replicas: 0 });
    await space.create('Workflow', 'example', exampleSpec());
    if (broker === 'RabbitMQ') await untilTasksWait();
    workers.push(
      await startWorker({ connection, tasks: join(example, 'tasks.ts'), queues: 'default', podUid: broker }),
    );
    const ended = { state: 'Succeeded', result: 385 };
    await expect.poll(() => space.workflowStatus('example')).toMatchObject(ended);
  },
);

test('without a worker, a task on RabbitMQ waits no longer than its waitLimit, and can be cancelled', async () => {
  const space = await openTestNamespace(cluster.api, 'nobody', withBroker(redis.connection(3), rabbit.url));
  await space.create('TaskQueue', 'nobody', {});
  await space.create('Workflow', 'limited', { task: 'add', queue: 'nobody', waitLimit: '1s' });
  await space.create('Workflow', 'cancelled', { task: 'add', queue: 'nobody' });
  const failed = { state: 'Failed', failures: [{ type: 'WaitLimitExceeded' }] };
  await expect.poll(() => space.workflowStatus('limited')).toMatchObject(failed);
  const path = `/apis/arpeggio.dev/v1alpha1/namespaces/${space.name}/workflows/cancelled`;
  await cluster.api.call('PATCH', path, { spec: { cancel: true } }, 'application/merge-patch+json');
  await expect.poll(() => space.workflowStatus('cancelled')).toMatchObject({ state: 'Cancelled' });
});

test('a `map` step on RabbitMQ sends its items in batches, and stops sending once more than `maxFailures` have failed', async () => {
  const connection = withBroker(redis.connection(4), rabbit.url);
  const space = await openTestNamespace(cluster.api, 'bounded', connection);
  await space.create('TaskQueue', 'bounded', {});
  const tasks = join(REPOSITORY, 'examples', 'dynamic-map', 'tasks.ts');
  workers.push(await startWorker({ connection, tasks, queues: 'bounded', podUid: 'bounded' }));
  const map = { task: 'square_roots', queue: 'bounded', batch: 2, maxFailures: 1 };
  const within = await space.run('within', { map: { ...map, over: [1, 4, -9] } });
  expect(within).toMatchObject({ state: 'Succeeded', result: [1, 2, null] });
  const beyond = await space.run('beyond', { map: { ...map, range: { start: -100_000, stop: 0 } } });
  expect([beyond.state, beyond.failures?.[0]?.type, beyond.total]).toEqual(['Failed', 'TooManyFailures', 50_000]);
  expect(beyond.done).toBeLessThan(5_000);
});

/** Without a worker the tasks wait where the broker has them. */
async function untilTasksWait(): Promise<void> {
  const transport = openAmqp({ address: rabbit.address, name: 'test' });
  const waiting = async (): Promise<number> => (await transport.waiting(['default'])).get('default') ?? 0;
  await expect.poll(waiting).toBeGreaterThan(0);
  await transport.close();
}
