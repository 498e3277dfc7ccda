// What a pool without `celery.app` learns from its worker. The pods are simulated, and the worker is a local process.
import { join } from 'node:path';
import { Client } from 'arpeggio/client';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import { conditionOf } from '#core/reports/why/why.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { readObject } from '../../support/kubernetes/conditions.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { launchCelery, startLaunched } from '../../support/launched-celery.ts';
import { startTestOperator } from '../../support/operator.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';

const redis = redisFixture();
const app = join(import.meta.dirname, 'gpu-tasks/gpu_app.py');
const namespace = 'attached-report';
const deployments = `/apis/apps/v1/namespaces/${namespace}/deployments`;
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
  metadata: { uid: string; deletionTimestamp?: string };
  spec: { containers: [{ image: string }] };
}

async function livePods(): Promise<readonly Pod[]> {
  const { items } = (await cluster.api.expect('GET', `/api/v1/namespaces/${namespace}/pods`)) as { items: Pod[] };
  return items.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
}

const pool = async () => (await readObject(cluster.api, 'WorkerPool', namespace, 'pool')) as unknown as WorkerPool;
const ownSpec = async () =>
  ((await cluster.api.expect('GET', `${deployments}/pool`)) as { spec: { replicas: number; template: object } }).spec;
const labels = { app: 'shop' };
const templateOf = (image: string) => ({
  metadata: { labels },
  spec: { securityContext: { runAsUser: 1_000 }, containers: [{ name: 'main', image, command: ['/start'] }] },
});

test("a pool at zero learns each release's queues and concurrency from one pod, names a queue that no pool serves, and scales by that concurrency", async () => {
  const connection = redis.connection(1);
  const space = await openTestNamespace(cluster.api, namespace, connection);
  const spec = { replicas: 0, selector: { matchLabels: labels }, template: templateOf('shop:1') };
  await cluster.api.expect('POST', deployments, { metadata: { name: 'shop' }, spec });
  await space.create('TaskQueue', 'work', {});
  const autoscaling = { minReplicas: 0, maxReplicas: 9, scaleDownDelay: '1s', idleTimeout: '1s' };
  await space.create('WorkerPool', 'pool', {
    queues: ['work'],
    runtime: 'Celery',
    workloadRef: { name: 'shop' },
    autoscaling,
  });
  const verify = async (image: string, options: string) => {
    const find = async () => (await livePods()).find((pod) => pod.spec.containers[0].image === image);
    const { metadata } = await vi.waitUntil(find, { timeout: 60_000, interval: 200 });
    const { template } = await ownSpec();
    const script = `"$0" -m celery -A gpu_app worker ${options}`;
    const worker = await startLaunched({ connection, app, podUid: metadata.uid, queues: ['work'], script });
    await expect
      .poll(livePods)
      .toEqual([])
      .finally(() => worker.stop(0));
    await expect.poll(async () => (await pool()).status?.template?.state).toBe('Verified');
    expect((await ownSpec()).template).toEqual(template);
    const { status } = await pool();
    expect(status?.workload?.worker?.release).toBe(status?.template?.hash);
    return status?.workload?.worker;
  };
  const followed = async () => conditionOf(await pool(), 'WorkloadFollowed')?.reason;

  expect(await verify('shop:1', '')).toMatchObject({
    app: 'gpu_app',
    queues: ['work'],
    pool: 'prefork',
    concurrency: 1,
  });
  expect(await followed()).toBe('Followed');

  const patch = { spec: { template: templateOf('shop:2') } };
  await cluster.api.call('PATCH', `${deployments}/shop`, patch, 'application/merge-patch+json');
  const report = await verify('shop:2', '-Q work,invoices,old -X old -P threads -c 3');
  expect(report).toMatchObject({ queues: ['invoices', 'work'], pool: 'threads', concurrency: 3 });
  await expect.poll(followed).toBe('CommandDiffers');
  expect(JSON.stringify(whyPool(await pool()))).toContain('consumes invoices, which no pool serves');

  const client = new Client(connection);
  onTestFinished(() => client.close());
  await Promise.all(Array.from({ length: 6 }, () => client.task('describe', { queue: 'work' }).delay()));
  await expect
    .poll(async () => (await pool()).status?.lastDecision)
    .toMatchObject({ replicas: 2, inputs: { waiting: 6 } });
});

/** As in a pod, only the processes of this script have the launcher's folder as a mount. */
async function launchWithMount(podUid: string, commands: string) {
  const mount = 'mount --bind "$PYTHONPATH" "$PYTHONPATH"';
  const script = `exec unshare --map-root-user --mount sh -c '${mount} && ${commands}' "$0"`;
  const worker = await launchCelery({ connection: redis.connection(2), app, podUid, script });
  onTestFinished(() => worker.stop(0).then(() => undefined));
  return worker;
}

test('the startup probe stops a Celery worker whose start script has cleared the environment, and gives the remedy', async () => {
  const start = 'exec env -i ARPEGGIO_QUEUES=work C_FORCE_ROOT=1 "$0" -m celery -A gpu_app -b memory:// worker -P solo';
  const worker = await launchWithMount('cleared', start);
  expect(await worker.attached?.probe()).toBe(false);
  expect(worker.attached?.terminationMessage()).toMatch(/^LauncherNotAttached: .*spec\.celery\.app/);
  await expect.poll(() => worker.child.exitCode).toBe(0);
});

test("the startup probe waits for a slow start script that catches a worker's signals, and for its attached worker", async () => {
  // Without this variable, the processes look like those of another user, whose variables the probe cannot read.
  const shell = 'exec env -u CELERY_BROKER_READ_URL sh -c';
  const start = 'trap : HUP INT QUIT USR1 TERM; sleep 1; exec $0 -m celery -A gpu_app worker -P solo';
  const worker = await launchWithMount('slow', `${shell} "${start}"`);
  expect(await worker.attached?.probe(), worker.attached?.terminationMessage()).toBe(true);
});
