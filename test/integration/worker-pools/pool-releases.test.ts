import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { launcher } from '#operator/desired/runtimes/launcher.ts';
import { readLauncherConfigMaps } from '../../released/read-objects.ts';
import { launcherFileIn } from '../../released/released-launcher.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { objectPath, readObject, untilCondition } from '../../support/kubernetes/conditions.ts';
import { openTestNamespace, type TestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { type RunningRedis, startRedis } from '../../support/redis.ts';
import { fakeWorkerLeases } from '../../support/kubernetes/fake-worker-leases.ts';
import { brokerKeysOf, brokerOf, type PrefixedKeys } from '../../support/redis/clients.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';

let cluster: BorrowedCluster;
let server: RunningRedis;
let operator: RunningOperator;
let redis: PrefixedKeys;
let namespace: TestNamespace;
let count = 0;

beforeAll(async () => {
  [cluster, server] = await Promise.all([borrowCluster(), startRedis()]);
  operator = await startTestOperator(cluster.chart);
});
afterAll(async () => {
  await operator.stop();
  await Promise.all([cluster.stop(), server.stop()]);
});
// Each test has a namespace and a database of its own.
beforeEach(async () => {
  count += 1;
  const connection = server.connection(count);
  redis = brokerKeysOf(connection);
  const { client, prefix } = brokerOf(connection);
  namespace = await openTestNamespace(cluster.api, `releases-${String(count)}`, connection);
  await namespace.create('TaskQueue', 'work', {});
  const stopReports = fakeWorkerLeases({ api: cluster.api, namespace: namespace.name, except: '' }, client, [prefix]);
  return async () => {
    await stopReports();
  };
});

type Deployment = { spec: { replicas: number } };
type Pod = { metadata: { name: string; uid: string }; spec: { nodeName?: string } };

async function deployment(name: string): Promise<Deployment> {
  return (await cluster.api.expect(
    'GET',
    `/apis/apps/v1/namespaces/${namespace.name}/deployments/${name}`,
  )) as Deployment;
}
async function replicas(name: string): Promise<number> {
  return (await deployment(name)).spec.replicas;
}
async function pods(): Promise<readonly Pod[]> {
  const list = await cluster.api.expect('GET', `/api/v1/namespaces/${namespace.name}/pods`);
  return (list as { items: readonly Pod[] }).items;
}
function podPath({ metadata }: Pod): string {
  return `/api/v1/namespaces/${namespace.name}/pods/${metadata.name}`;
}
async function merge(path: string, body: object): Promise<void> {
  const answer = await cluster.api.call('PATCH', path, body, 'application/merge-patch+json');
  expect(answer.status).toBe(200);
}
function pool(name: string): { kind: 'WorkerPool'; namespace: string; name: string } {
  return { kind: 'WorkerPool', namespace: namespace.name, name };
}

describe('the script that starts the workers of a Celery pool', () => {
  const patiently = { timeout: 60_000 };
  // No simulated kubelet overwrites the status of a pod that is not scheduled.
  const spec = { queues: ['work'], runtime: 'Celery', image: 'shop:1', replicas: 1, nodeSelector: { no: 'node' } };
  const createPool = (celery = {}) =>
    namespace.create('WorkerPool', 'cpu', { ...spec, celery: { app: 'shop', ...celery } });
  const path = (plural: string): string => `/api/v1/namespaces/${namespace.name}/${plural}`;
  const list = async (plural: string) => ((await cluster.api.expect('GET', path(plural))) as { items: object[] }).items;
  const ofPool = 'configmaps?labelSelector=arpeggio.dev/pool';
  const arePodsSmall = async () => (await pods()).map((pod) => JSON.stringify(pod).length < 20_000);

  async function exitPod(fault: string): Promise<void> {
    const terminated = { exitCode: 1, message: `the launcher ${launcher.mounted.digest} is ${fault}` };
    const status = { containerStatuses: [{ name: 'worker', lastState: { terminated } }] };
    for (const pod of await pods()) await merge(`${podPath(pod)}/status`, { status });
  }

  async function expectEmbedded(cause: string): Promise<void> {
    await expect.poll(arePodsSmall, patiently).toContain(false);
    const events = async () => JSON.stringify(await list('events?fieldSelector=reason=LauncherEmbedded'));
    await expect.poll(events, patiently).toContain(cause);
  }

  test('is stored in a ConfigMap, which the operator recreates if a pod finds it missing', async () => {
    await createPool({ beat: {} });
    await expect.poll(arePodsSmall, patiently).toEqual([true, true]);
    const owned = [{ immutable: true, metadata: { ownerReferences: [{ kind: 'WorkerPool', name: 'cpu' }] } }];
    expect(await list(ofPool)).toMatchObject(owned);
    const file = launcherFileIn(await readLauncherConfigMaps(cluster.api, namespace.name), launcher.mounted.digest);
    expect(file.equals(launcher.mounted.file())).toBe(true);
    await cluster.api.expect('DELETE', path(ofPool));
    await exitPod('missing');
    await expect.poll(() => list(ofPool), patiently).toMatchObject(owned);
    expect(await arePodsSmall()).toEqual([true, true]);
  });

  test('is embedded in the pod spec instead if its ConfigMap has the wrong content', async () => {
    await redis.lpush('work', '{}');
    await createPool();
    await expect.poll(arePodsSmall, patiently).toEqual([true]);
    await exitPod('invalid');
    await expectEmbedded('the existing one has other content');
  });

  test('is embedded in the pod spec instead if a ResourceQuota allows no ConfigMap', async () => {
    const quota = { metadata: { name: 'none' }, spec: { hard: { configmaps: '0' } } };
    await cluster.api.expect('POST', path('resourcequotas'), quota);
    await merge(path('resourcequotas/none/status'), { status: { ...quota.spec, used: quota.spec.hard } });
    const tryToCreate = () => cluster.api.call('POST', path('configmaps?dryRun=All'), { metadata: { name: 'a' } });
    await expect.poll(tryToCreate, patiently).toMatchObject({ status: 403 });
    await createPool();
    await expectEmbedded('quota');
  });
});

describe('a new pod template of a WorkerPool', () => {
  const autoscaling = { maxReplicas: 1, scaleDownDelay: '1s' };
  const change = (spec: object) => merge(objectPath('WorkerPool', namespace.name, 'cpu'), { spec });
  const statusOf = async () => (await readObject(cluster.api, 'WorkerPool', namespace.name, 'cpu')).status;
  const patiently = { timeout: 60_000 };

  test('whose pods cannot start is still reported as failed after the pool has scaled to zero', async () => {
    await namespace.create('WorkerPool', 'cpu', { queues: ['work'], autoscaling });
    await redis.lpush('work', '{}');
    await untilCondition(cluster.api, { ...pool('cpu'), reason: 'Ready' });
    // A pod without a node keeps the status that the test gives it.
    await change({ nodeSelector: { no: 'node' } });
    await untilCondition(cluster.api, { ...pool('cpu'), type: 'PodsSchedulable', reason: 'Unschedulable' });
    const lastState = { terminated: { exitCode: 1, message: "KeyError: 'STRIPE_API_KEY'" } };
    const containerStatuses = [{ name: 'worker', restartCount: 2, lastState }];
    const added = (await pods()).find(({ spec }) => spec.nodeName === undefined)!;
    await merge(`${podPath(added)}/status`, { status: { containerStatuses } });
    await untilCondition(cluster.api, { ...pool('cpu'), reason: 'ContainerCrashing' });

    await redis.del('work');
    const condition = await untilCondition(cluster.api, { ...pool('cpu'), reason: 'TemplateFailed' });
    const cause = expect.stringContaining('STRIPE_API_KEY') as string;
    expect([condition.status, condition.message, await replicas('cpu')]).toEqual(['False', cause, 0]);
    const events = `/apis/events.k8s.io/v1/namespaces/${namespace.name}/events?fieldSelector=reason=TemplateFailed`;
    await expect
      .poll(() => cluster.api.expect('GET', events), patiently)
      .toMatchObject({ items: [{ type: 'Warning', note: cause }] });

    await change({ nodeSelector: null, verifyTemplate: true });
    await expect.poll(statusOf, patiently).toMatchObject({ template: { state: 'Verified' }, why: 'NoDemand' });
    await untilCondition(cluster.api, { ...pool('cpu'), reason: 'ScaledToZero' });
  });

  test("whose Celery startup hook raises shows the error in the pool's status, and is marked Failed with `failOnStartupError`", async () => {
    const spec = { queues: ['work'], runtime: 'Celery', image: 'model:1', celery: { app: 'model' } };
    await namespace.create('WorkerPool', 'cpu', { ...spec, supplementalGroups: [44], mountSharedMemory: false });
    await untilCondition(cluster.api, { ...pool('cpu'), reason: 'Ready' });
    const { name: pod, uid } = (await pods())[0]!.metadata;
    const message = 'the worker_process_init hook load raised OSError: missing.bin';
    const lease = { slots: 1, busy: 0, loadingSlots: 1, loadingSinceMs: Date.now(), startupError: message };
    await redis.set(`arp:w:${uid}.1`, JSON.stringify(lease));
    const startup = { loading: { pod, isConnected: true }, error: { pod, message } };
    await expect.poll(statusOf, patiently).toMatchObject({ startup, slots: { free: 0 }, readyReplicas: 1 });

    await change({ celery: { failOnStartupError: true }, nodeSelector: { no: 'node' } });
    await untilCondition(cluster.api, { ...pool('cpu'), type: 'PodsSchedulable', reason: 'Unschedulable' });
    const lastState = { terminated: { exitCode: 78, message: `StartupFailed: ${message}` } };
    const added = (await pods()).find((each) => each.spec.nodeName === undefined)!;
    await merge(`${podPath(added)}/status`, { status: { containerStatuses: [{ name: 'worker', lastState }] } });
    const template = { state: 'Failed', failure: { reason: 'StartupFailed', message } };
    await expect.poll(statusOf, patiently).toMatchObject({ template, why: 'StartupFailed' });
  });

  // The last test, because it leaves another operator running.
  test('is tested by starting one pod if `verifyTemplate` is set, but not while the pool is paused or after an operator upgrade', async () => {
    await namespace.create('WorkerPool', 'cpu', { queues: ['work'], autoscaling, verifyTemplate: true, paused: true });
    await untilCondition(cluster.api, { ...pool('cpu'), reason: 'Paused' });
    expect([await replicas('cpu'), await statusOf()]).toMatchObject([0, { template: { state: 'Unverified' } }]);
    await change({ paused: false });
    await expect.poll(statusOf, patiently).toMatchObject({
      template: { state: 'Verified' },
      lastDecision: { replicas: 0 },
      earlierDecisions: [{ replicas: 1, reason: 'VerifyTemplate' }, { replicas: 0 }],
    });

    const { earlierDecisions, template } = (await statusOf()) ?? {};
    await operator.stop();
    operator = await startTestOperator(cluster.chart, { environment: { ARPEGGIO_WORKER_IMAGE: 'worker:next' } });
    await expect.poll(async () => JSON.stringify(await deployment('cpu')), patiently).toContain('worker:next');
    await change({ preference: 1 });
    await expect.poll(statusOf, patiently).toMatchObject({ observedGeneration: 3, why: 'NoDemand' });
    expect([await replicas('cpu'), await statusOf()]).toMatchObject([0, { earlierDecisions, template }]);
  });
});
