import { afterAll, beforeAll, expect, test } from 'vitest';
import type { RunningOperator } from '#operator/operator.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import type { InstalledChart } from '../../support/kubernetes/chart.ts';
import { objectPath, readObject } from '../../support/kubernetes/conditions.ts';
import { openTestNamespace, type TestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { type RunningRedis, startRedis } from '../../support/redis.ts';
import { brokerKeysOf, resultKeysOf } from '../../support/redis/clients.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';

const members = 1_000;

let cluster: BorrowedCluster;
let server: RunningRedis;
let chart: InstalledChart;
let operator: RunningOperator;
let namespace: TestNamespace;

beforeAll(async () => {
  [cluster, server] = await Promise.all([borrowCluster(), startRedis()]);
  chart = cluster.chart;
  operator = await startTestOperator(chart);
  namespace = await openTestNamespace(cluster.api, 'held', server.connection());
  await namespace.create('TaskQueue', 'work', { routes: ['score'] });
});
afterAll(async () => {
  await operator.stop();
  await Promise.all([cluster.stop(), server.stop()]);
});

interface Decision {
  readonly replicas?: number;
  readonly inputs?: { readonly waiting?: number; readonly held?: number };
}

async function replicas(): Promise<number | undefined> {
  const path = `/apis/apps/v1/namespaces/${namespace.name}/deployments/scorers`;
  const { status, body } = await cluster.api.call('GET', path);
  return status === 200 ? (body as { spec: { replicas: number } }).spec.replicas : undefined;
}
async function depths(): Promise<{ waiting: unknown; held: unknown }> {
  const { status } = await readObject(cluster.api, 'TaskQueue', namespace.name, 'work');
  return { waiting: status?.['waiting'], held: status?.['held'] };
}

test('a pool scales up from zero for Workflow tasks that the operator has not queued yet, and scales down when that Workflow is deleted', async () => {
  // No node has such a disk: the pods stay away, and with them the slots that would let more be published.
  await namespace.create('WorkerPool', 'scorers', {
    queues: ['work'],
    concurrency: 4,
    autoscaling: { maxReplicas: 100, tasksPerSlot: 5, scaleDownDelay: '1s' },
    nodeSelector: { disk: 'none' },
  });
  await until('the pool has no pods', 60_000, async () => (await replicas()) === 0);

  await namespace.create('Workflow', 'wide', { group: Array.from({ length: members }, () => ({ task: 'score' })) });
  await until('the pool is as large as all the tasks want it', 60_000, async () => (await replicas()) === 50);
  expect(await brokerKeysOf(server.connection()).llen('work')).toBe(64);
  await expect.poll(depths).toEqual({ waiting: 64, held: members - 64 });
  // What was held when it was decided may have been sent since.
  await until('the pool tells why it is so large', 60_000, async () => {
    const { status } = await readObject(cluster.api, 'WorkerPool', namespace.name, 'scorers');
    const { replicas: asked, inputs = {} } = (status?.['lastDecision'] ?? {}) as Decision;
    return asked === 50 && Math.ceil(((inputs.waiting ?? 0) + (inputs.held ?? 0)) / 20) === 50;
  });

  await operator.stop();
  operator = await startTestOperator(chart);
  const seen = new Set<number | undefined>();
  const untilMs = performance.now() + 3_000; // Longer than the delay after which pods go that nobody wants.
  await until('the new operator has looked long enough', 60_000, async () => {
    seen.add(await replicas());
    return performance.now() > untilMs;
  });
  expect([...seen]).toEqual([50]);
  await expect.poll(depths).toEqual({ waiting: 64, held: members - 64 });
  expect(await brokerKeysOf(server.connection()).llen('work')).toBe(64);

  await cluster.api.expect('DELETE', objectPath('Workflow', namespace.name, 'wide'));
  await until('nothing is held and no pod is wanted', 60_000, async () => (await replicas()) === 0);
  expect(await resultKeysOf(server.connection()).keys('arp:q:*')).toEqual([]);
});
