// A pool's status follows what a worker reports about its server. The worker is a process beside a simulated pod.
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { readObject } from '../../support/kubernetes/conditions.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { startWorker } from '../../support/worker-process.ts';

const redis = redisFixture();
const patiently = { timeout: 60_000, interval: 200 };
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

interface Pod {
  metadata: { name: string; uid: string };
  spec: { nodeName?: string; containers: [{ env: { name: string; value?: string }[] }] };
}

test('a pool is not ready while the server of its only pod is down, and names that server', async () => {
  const name = 'server-status';
  const connection = redis.connection(1);
  const server = createServer((socket) => socket.destroy());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  onTestFinished(() => void server.close());
  const space = await openTestNamespace(cluster.api, name, connection);
  await space.create('TaskQueue', name, {});
  const sidecars = [{ name: 'model', image: 'model:1', ports: [{ name: 'http', containerPort: port }] }];
  await space.create('WorkerPool', name, { queues: [name], image: 'prompts:1', sidecars, neededSidecars: ['model'] });
  const findPod = async () => {
    const { items } = (await cluster.api.expect('GET', `/api/v1/namespaces/${name}/pods`)) as { items: Pod[] };
    return items.find(({ spec }) => spec.nodeName !== undefined);
  };
  const { metadata, spec } = await vi.waitUntil(findPod, patiently);
  const checks = spec.containers[0].env.find((each) => each.name === 'ARPEGGIO_SERVERS')?.value ?? '';
  const env = { ARPEGGIO_POOL: name, ARPEGGIO_POD_NAME: metadata.name, ARPEGGIO_SERVERS: checks };
  const tasks = join(import.meta.dirname, 'server-tasks');
  const worker = await startWorker({ connection, tasks, queues: name, podUid: metadata.uid, env });
  onTestFinished(() => void worker.child.kill('SIGKILL'));
  const status = async () => {
    const pool = (await readObject(cluster.api, 'WorkerPool', name, name)) as unknown as WorkerPool;
    return { ...pool.status, ...pool.status?.conditions?.find(({ type }) => type === 'Ready') };
  };
  const working = { reason: 'Ready', readyReplicas: 1, slots: { free: 2 } };
  await expect.poll(status, patiently).toMatchObject(working);

  server.close();
  const message = `pod ${metadata.name} takes no tasks until its server model is ready: it refuses connections at 127.0.0.1:${port}`;
  const down = { status: 'False', reason: 'ServerDown', message, why: 'ServerDown', readyReplicas: 0 };
  await expect.poll(status, patiently).toMatchObject({ ...down, slots: { free: 0 } });

  server.listen(port, '127.0.0.1');
  await expect.poll(status, patiently).toMatchObject(working);
});
