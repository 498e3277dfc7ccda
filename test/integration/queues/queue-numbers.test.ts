import { afterAll, beforeAll, expect, test } from 'vitest';
import type { TaskQueueStatus } from '#core/resources/task-queue/task-queue.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { withBroker } from '../../support/connection.ts';
import { objectPath, readObject } from '../../support/kubernetes/conditions.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { fakeWorkerLeases } from '../../support/kubernetes/fake-worker-leases.ts';
import { brokerOf } from '../../support/redis/clients.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';

/** The numbers that `kubectl get tq` shows. */

const rabbit = rabbitFixture();
const within = { timeout: 90_000 };
let lab: WorkflowLab;
let operator: RunningOperator;

beforeAll(async () => {
  lab = await openWorkflowLab('numbers');
  operator = await startTestOperator(lab.chart);
});
afterAll(async () => {
  await operator.stop();
  await lab.stop();
});

const shown = async (name: string, namespace = 'numbers'): Promise<TaskQueueStatus> =>
  ((await readObject(lab.cluster.api, 'TaskQueue', namespace, name)).status ?? {}) as TaskQueueStatus;
const some = expect.stringMatching(/^[1-9]/) as string;
const gates = (gate: string, count: number): object => ({
  group: Array.from({ length: count }, () => ({ task: 'gate', args: [gate] })),
});

test("a queue's status counts tasks with an eta as scheduled, and counts online workers", async () => {
  await lab.space.create('Workflow', 'later', {
    group: [
      { task: 'gate', args: ['open'], countdown: '1h' },
      { task: 'gate', args: ['open'], countdown: '2h' },
      { task: 'gate', args: ['open'], countdown: '1h', queue: 'nobody' },
    ],
  });
  await expect.poll(() => shown('default'), within).toMatchObject({ scheduled: 2, workers: 0 });
  await expect.poll(() => shown('nobody'), within).toMatchObject({ scheduled: 1 });
  await lab.space.create('WorkerPool', 'two', { queues: ['nobody'], image: 'two', replicas: 2 });
  const { client, prefix } = brokerOf(lab.connection);
  const stop = fakeWorkerLeases({ api: lab.cluster.api, namespace: 'numbers', except: 'none' }, client, [prefix]);
  await expect.poll(() => shown('nobody'), within).toMatchObject({ workers: 2 });
  await stop();
  const path = objectPath('WorkerPool', 'numbers', 'two');
  await lab.cluster.api.expect('DELETE', path);
  await lab.delete('later');
});

test("a TaskQueue's status shows its throughput and its longest wait, including tasks that Workflows have not yet sent to the broker", async () => {
  const beganMs = Date.now();
  await lab.space.create('Workflow', 'many', gates('slow', 100));
  await lab.untilCalled('slow', 4);
  await expect.poll(() => shown('default'), within).toMatchObject({ inFlight: 4, rateIn: some, rateOut: some });
  const { held = 0, oldestSince = '' } = await shown('default');
  const shownMs = Date.now();
  expect(held).toBeGreaterThan(0);
  expect(Date.parse(oldestSince)).toBeGreaterThanOrEqual(beganMs - 1_000);
  expect(Date.parse(oldestSince)).toBeLessThan(shownMs);
  lab.open('slow');
  await lab.untilState('many', 'Succeeded');
  await expect.poll(async () => (await shown('default')).oldestSince, within).toBeUndefined();
});

test("a TaskQueue's throughput and longest wait are unknown while it is served by a worker that reports no counts", async () => {
  const own = 'nobody';
  await lab.brokerKeys.lpush(own, 'a', 'b');
  await expect.poll(() => shown(own), within).toMatchObject({ waiting: 2, rateOut: '0/m' });
  await lab.brokerKeys.hset('unacked', 'some-uuid', JSON.stringify([{ body: '' }, '', own]));
  await lab.brokerKeys.lpush(own, 'c');
  await expect.poll(() => shown(own), within).toMatchObject({ waiting: 3 });
  await expect.poll(() => shown(own), within).not.toHaveProperty('rateOut');
  expect(await shown(own)).not.toHaveProperty('oldestSince');
  await lab.brokerKeys.del('unacked', own);
});

test("a TaskQueue's status shows its throughput and its longest wait on RabbitMQ", async () => {
  const connection = withBroker(lab.redis.connection(3), rabbit.url);
  const space = await openTestNamespace(lab.cluster.api, 'hare', connection);
  await space.create('TaskQueue', 'default', {});
  await expect.poll(() => shown('default', 'hare'), within).toMatchObject({ rateOut: '0/m' });
  await space.create('Workflow', 'many', gates('hare', 100));
  // Tasks wait first: an idle worker outside of pools is one that nobody counts, and makes the rates unknown.
  await expect.poll(async () => (await shown('default', 'hare')).waiting, within).toBeGreaterThan(0);
  const worker = await lab.startWorker({
    connection,
    podUid: 'hare-1',
  });
  await lab.untilCalled('hare', 4);
  await expect
    .poll(() => shown('default', 'hare'), within)
    .toMatchObject({ rateIn: some, rateOut: some, oldestSince: expect.any(String) as string, scheduled: 0 });
  lab.open('hare');
  await expect.poll(async () => (await space.workflowStatus('many')).state, within).toBe('Succeeded');
  await worker.stop('SIGKILL');
});
