// How Helm 4, which judges by kstatus, sees the rollouts of a WorkerPool.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { RunningOperator } from '#operator/operator.ts';
import { tryCommand } from '../../../tools/cluster/command.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { readObject } from '../../support/kubernetes/conditions.ts';
import { fakeWorkerLeases } from '../../support/kubernetes/fake-worker-leases.ts';
import { openTestNamespace, type TestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { startRedis, type RunningRedis } from '../../support/redis.ts';
import { brokerOf } from '../../support/redis/clients.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';

let cluster: BorrowedCluster;
let server: RunningRedis;
let operator: RunningOperator;
let shop: TestNamespace;
let stopLeases: () => Promise<void>;
/** The workers of this image never come online. */
const slowImage = 'shop:slow';
const cannotBePulled = { 'test.arpeggio.dev/image-pull': 'fails' };

beforeAll(async () => {
  [cluster, server] = await Promise.all([borrowCluster(), startRedis()]);
  const environment = { ARPEGGIO_ALLOWED_POD_LABELS: 'test.arpeggio.dev/*' };
  operator = await startTestOperator(cluster.chart, { environment });
  const connection = server.connection(1);
  const { client, prefix } = brokerOf(connection);
  shop = await openTestNamespace(cluster.api, 'shop', connection);
  stopLeases = fakeWorkerLeases({ api: cluster.api, namespace: 'shop', except: slowImage }, client, [prefix]);
});
afterAll(async () => {
  await stopLeases();
  await operator.stop();
  await Promise.all([cluster.stop(), server.stop()]);
});

const shell = (script: string) =>
  tryCommand('bash', ['-ec', script], {
    env: { KUBECONFIG: cluster.kubeconfigPath, PATH: `${dirname(cluster.helm)}:${process.env['PATH']}` },
  });
const poolOf = (name: string) => readObject(cluster.api, 'WorkerPool', 'shop', name);

/** Releases a chart that has a pool, its queue and the `others`. */
function release(name: string, spec: object, others: readonly object[] = []) {
  const chart = join(cluster.folder, `chart-${name}`);
  const objectOf = (kind: string, fields: object) => {
    return { apiVersion: 'arpeggio.dev/v1alpha1', kind, metadata: { name }, spec: fields };
  };
  const objects = [objectOf('WorkerPool', { queues: [name], ...spec }), objectOf('TaskQueue', {}), ...others];
  mkdirSync(join(chart, 'templates'), { recursive: true });
  writeFileSync(join(chart, 'Chart.yaml'), 'apiVersion: v2\nname: shop\nversion: 1.0.0\n');
  writeFileSync(join(chart, 'templates/all.yaml'), objects.map((each) => JSON.stringify(each)).join('\n---\n'));
  return shell(`helm upgrade --install ${name} ${chart} -n shop --wait --rollback-on-failure --timeout 150s`);
}

function releaseFollowing(name: string, followed: string, image: string, podLabels: object = {}) {
  const labels = { app: followed };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'worker', image }] } };
  const spec = { replicas: 0, selector: { matchLabels: labels }, template };
  const deployment = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: followed }, spec };
  const pool = { workloadRef: { name: followed }, runtime: 'Celery', celery: { app: 'shop' }, replicas: 1, podLabels };
  return release(name, pool, [deployment]);
}

test.concurrent('`helm install --wait` fails for a following pool whose image cannot be pulled', async () => {
  const { stderr } = await releaseFollowing('missing-pool', 'missing', 'shop:3', cannotBePulled);
  expect(stderr).toMatch(/status: Failed, message: the image shop:3 cannot be pulled/);
}, 400_000);

test.concurrent.for([
  { name: 'fixed', size: { replicas: 2 } },
  { name: 'verified', size: { autoscaling: { minReplicas: 0, maxReplicas: 2 }, verifyTemplate: true } },
])(
  '`helm upgrade --wait` waits for a good image of the pool $name, and rolls back one that cannot be pulled',
  { timeout: 400_000 },
  async ({ name, size }) => {
    for (const image of ['shop:1', 'shop:2']) {
      expect(await release(name, { ...size, image })).toMatchObject({ code: 0 });
      expect((await poolOf(name)).status).toMatchObject({ template: { state: 'Verified' } });
    }
    const { stderr } = await release(name, { ...size, image: 'shop:3', podLabels: cannotBePulled });
    expect(stderr).toMatch(/has been rolled back.*status: Failed, message: the image shop:3 cannot be pulled/s);
    expect(await poolOf(name)).toMatchObject({ spec: { image: 'shop:2' } });
  },
);

test.concurrent('a pool that is paused, is at zero or scales up from there does not make Helm wait', async () => {
  const spec = { image: slowImage, autoscaling: { minReplicas: 0, maxReplicas: 1 } };
  expect(await release('idle', { ...spec, verifyTemplate: true, paused: true })).toMatchObject({ code: 0 });
  expect(await release('idle', spec)).toMatchObject({ code: 0 });
  await shop.create('Workflow', 'idle', { task: 'add', queue: 'idle' });
  await expect.poll(async () => (await poolOf('idle')).status).toMatchObject({ replicas: 1, readyReplicas: 0 });
  expect(await release('idle', spec)).toMatchObject({ code: 0 });
}, 400_000);

test.concurrent("the manual's commands wait for the rollout of a followed Deployment", async () => {
  const page = readFileSync(join(REPOSITORY, 'docs/celery/following.md'), 'utf8');
  const commands = /```sh\n(generation\(\).*?)```/s.exec(page)![1]!.replaceAll(/kubectl \w+/g, '$& -n shop');
  for (const image of ['shop:1', 'shop:2']) {
    await releaseFollowing('shop-pool', 'shop-worker', image);
    expect(await shell(commands)).toMatchObject({ code: 0 });
    expect((await poolOf('shop-pool')).status).toMatchObject({ workload: { image }, template: { state: 'Verified' } });
  }
  await shell(`kubectl set image -n shop deployment/shop-worker worker=${slowImage}`);
  expect((await shell(commands.replace('=10m', '=5s'))).stderr).toContain('timed out');
}, 400_000);
