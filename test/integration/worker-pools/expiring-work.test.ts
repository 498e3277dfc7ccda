// A real beat and real Celery workers stand in for the pods of a pool that scales to zero, and starts slowly.
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, test } from 'vitest';
import { showBeat } from '#cli/kubectl/fleet/beat.ts';
import { openCluster } from '#cli/kubectl/cluster.ts';
import type { Terminal } from '#cli/show/terminal.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { findTroubles } from '#core/reports/why/doctor/troubles.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { BeatLab } from '../../support/beat-pod.ts';
import { celeryPython, runPython } from '../../support/celery/celery.ts';
import { withBroker } from '../../support/connection.ts';
import { objectPath } from '../../support/kubernetes/conditions.ts';
import { kubectlOf } from '../../support/kubernetes/kubectl.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerOf, resultsOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';

const app = join(import.meta.dirname, '../celery/periodic.py');
const redis = redisFixture();
const rabbit = rabbitFixture();
const patiently = { timeout: 90_000, interval: 500 };
const startMs = 10_000;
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

async function beatText(namespace: string): Promise<string> {
  let text = '';
  const print = (more: string): void => void (text += more);
  const { signal } = new AbortController();
  const own = openCluster({ kubeconfig: cluster.kubeconfigPath, namespace }, { warn: print, signal });
  const terminal = { out: print, err: print, isLive: false, style: (_style, words) => words } as Terminal;
  await showBeat({ words: [], options: {}, terminal, signal, cluster: own }).finally(() => own.client.close());
  return text;
}

test("a Workflow's task that expires in Redis before the first pod is ready is counted in its pool's `expiredTasks`", async ({
  expect,
}) => {
  const space = await openTestNamespace(cluster.api, 'steps', redis.connection(3));
  for (const queue of ['cpu', 'idle']) {
    await space.create('TaskQueue', queue, {});
    await space.create('WorkerPool', queue, { queues: [queue], image: 'shop:1', autoscaling: { maxReplicas: 1 } });
  }
  await space.create('Workflow', 'quick', { task: 'note', queue: 'cpu', expires: '10s' });
  const expiredIn = async (pool: string) =>
    ((await cluster.api.expect('GET', objectPath('WorkerPool', 'steps', pool))) as WorkerPool).status?.expiredTasks;
  await expect.poll(() => expiredIn('cpu'), patiently).toMatchObject({ count: 1, inferred: 0 });
  expect(await expiredIn('idle')).toBeUndefined();
});

test.concurrent.for(['redis', 'rabbitmq'])(
  'on %s, a pool scaled to zero starts a pod before a periodic task expires only if `startBeforeExpiry` is set',
  { timeout: 400_000 },
  async (name, { expect, onTestFinished }) => {
    const connection = name === 'redis' ? redis.connection(1) : withBroker(redis.connection(2), rabbit.url);
    const space = await openTestNamespace(cluster.api, name, connection);
    await space.create('TaskQueue', 'celery', { etaWaitsIn: 'Redis' });
    const autoscaling = { maxReplicas: 2, scaleDownDelay: '3s', startBeforeExpiry: false };
    const runtime = { runtime: 'Celery', image: 'shop:1', celery: { app: 'periodic', beat: {} }, concurrency: 1 };
    await space.create('WorkerPool', 'cpu', { queues: ['celery'], ...runtime, autoscaling });
    const { client, prefix } = brokerOf(connection);
    const lab = new BeatLab({ python: await celeryPython({}), app: 'periodic', connection, redis: client, prefix });
    onTestFinished(() => lab.stop());
    const beat = lab.start({ env: { ENTRIES: 'expiring' } });
    const pods = async () => {
      const path = `/api/v1/namespaces/${name}/pods?labelSelector=arpeggio.dev/pool%3Dcpu`;
      return ((await cluster.api.expect('GET', path)) as { items: { metadata: { uid: string; name: string } }[] })
        .items;
    };
    const runNextPod = async (): Promise<void> => {
      await expect.poll(pods, patiently).toHaveLength(1);
      await sleep(startMs);
      for (const { metadata } of await pods()) {
        const env = { ARPEGGIO_POD_NAME: metadata.name, ARPEGGIO_POD_NAMESPACE: name };
        const worker = await startLaunched({ app, connection, podUid: metadata.uid, env });
        onTestFinished(() => worker.stop(0));
        await expect.poll(pods, patiently).toEqual([]);
        await worker.stop(60_000);
      }
    };
    const findings = async () => {
      const pool = (await cluster.api.expect('GET', objectPath('WorkerPool', name, 'cpu'))) as WorkerPool;
      return findTroubles({ pools: [pool] })
        .map(({ why }) => why.sentence)
        .join();
    };
    const results = resultsOf(connection).client;
    const ran = async () => (await results.lrange('ran', 0, -1)).map((line) => line.split(' ')[0]);

    await runNextPod();
    const patch = '{"spec":{"autoscaling":{"startBeforeExpiry":null}}}';
    await kubectlOf(cluster)(['-n', name, 'patch', 'workerpool', 'cpu', '--type=merge', '-p', patch]);
    expect(await ran()).toEqual([]);
    await runNextPod();
    expect(await ran()).toEqual(['expiring']);
    await expect.poll(() => beatText(name), patiently).toContain('1 run of expiring expired');
    await beat.stop(60_000);

    await runPython({ app, connection }, "app.send_task('periodic.note', ['delayed'], countdown=60, expires=64)");
    await runNextPod(); // It moves the message to the schedule.
    if ((await ran()).length === 1) await runNextPod();
    expect(await ran()).toEqual(['expiring', 'delayed']);
    expect(await findings()).toMatch(/1 task expired .*while waiting for a pod.*minReplicas: 1/);
  },
);
