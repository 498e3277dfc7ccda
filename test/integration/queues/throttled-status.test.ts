// `spec.throttle` through a real operator: its rules reach the worker, and the worker's pause reaches the status.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { RunningOperator } from '#operator/operator.ts';
import { readObject, untilCondition } from '../../support/kubernetes/conditions.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { startWorker } from '../../support/worker-process.ts';

const name = 'throttled-status';
const redis = redisFixture();
const patiently = { timeout: 90_000 };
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

const statusOf = (kind: 'TaskQueue' | 'Workflow', object: string) => async () =>
  (await readObject(cluster.api, kind, name, object)).status;

test('a throttled queue names its error, a deadline holds during the pause, and a refused step succeeds later', async () => {
  let isRefusing = true;
  const api = createServer((_, response) => response.writeHead(isRefusing ? 429 : 200, { 'Retry-After': 2 }).end('ok'));
  await once(api.listen(0, '127.0.0.1'), 'listening');
  const connection = redis.connection(1);
  const space = await openTestNamespace(cluster.api, name, connection);
  await space.create('TaskQueue', 'default', { throttle: {} });
  await space.create('WorkerPool', 'default', { queues: ['default'], image: 'none', replicas: 0 });
  await untilCondition(cluster.api, { kind: 'TaskQueue', namespace: name, name: 'default', reason: 'Ready' });
  const tasks = join(import.meta.dirname, 'throttle-tasks', 'tasks.ts');
  const worker = await startWorker({ connection, tasks, queues: 'default' });
  onTestFinished(() => worker.stop('SIGTERM').then(() => void api.close()));
  const step = { task: 'ask', args: [`http://127.0.0.1:${(api.address() as AddressInfo).port}/`] };

  await space.create('Workflow', 'patient', step);
  const throttled = { throttled: { error: expect.stringContaining('HTTPError') as string } };
  await expect.poll(statusOf('TaskQueue', 'default'), patiently).toMatchObject(throttled);
  await space.create('Workflow', 'hurried', { ...step, deadline: '3s' });
  await expect.poll(statusOf('Workflow', 'hurried'), patiently).toMatchObject({ state: 'DeadlineExceeded' });

  isRefusing = false;
  await expect.poll(statusOf('Workflow', 'patient'), patiently).toMatchObject({ state: 'Succeeded' });
});
