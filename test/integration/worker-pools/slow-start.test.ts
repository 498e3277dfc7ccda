// The test takes the place of the scheduler and the kubelet, and leads one pod through the phases of its start.
import type { V1Pod } from '@kubernetes/client-node';
import { expect, onTestFinished, test } from 'vitest';
import { formatWhyOnOneLine } from '#core/reports/why/combine-explanations.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { objectPath } from '../../support/kubernetes/conditions.ts';
import { fakeWorkerLeases } from '../../support/kubernetes/fake-worker-leases.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { startRedis } from '../../support/redis.ts';
import { brokerOf } from '../../support/redis/clients.ts';
import { borrowCluster } from '../../support/shared-clusters/borrow-cluster.ts';

const patiently = { timeout: 60_000, interval: 250 };
const namespace = 'slow-start';

test('`why` names each phase while a pod starts, and the status then has the time of each', async () => {
  const [cluster, server] = await Promise.all([borrowCluster(), startRedis()]);
  onTestFinished(() => Promise.all([cluster.stop(), server.stop()]).then(() => undefined));
  const { api } = cluster;
  const operator = await startTestOperator(cluster.chart);
  onTestFinished(() => operator.stop());
  const connection = server.connection();
  const { client, prefix } = brokerOf(connection);
  const space = await openTestNamespace(api, namespace, connection);
  onTestFinished(fakeWorkerLeases({ api, namespace, except: '' }, client, [prefix]));
  const merge = async (path: string, body: object): Promise<void> =>
    expect((await api.call('PATCH', path, body, 'application/merge-patch+json')).status).toBe(200);
  const poolPath = objectPath('WorkerPool', namespace, 'llm');
  const pool = () => api.expect('GET', poolPath) as Promise<WorkerPool>;
  const untilWhy = (activity: string) =>
    expect
      .poll(async () => formatWhyOnOneLine(whyPool(await pool(), { nowMs: Date.now() })), patiently)
      .toMatch(new RegExp(`pod llm-\\S+ of WorkerPool llm has been ${activity} for \\d`));

  await space.create('TaskQueue', 'llm', {});
  await space.create('WorkerPool', 'llm', {
    queues: ['llm'],
    replicas: 0,
    schedulerName: 'absent',
    initContainers: [{ name: 'weights', image: 'fetch:1' }],
    sidecars: [{ name: 'model', image: 'model:1', ports: [{ name: 'http', containerPort: 8000 }] }],
    neededSidecars: ['model'],
  });
  // A start is measured only if the operator reads the broker from its beginning.
  await expect.poll(pool, patiently).toMatchObject({ status: { slots: { busy: 0 } } });
  await merge(poolPath, { spec: { replicas: 1 } });
  await untilWhy('waiting for a node');

  const pods = `/api/v1/namespaces/${namespace}/pods`;
  const name = ((await api.expect('GET', pods)) as { items: V1Pod[] }).items[0]!.metadata!.name!;
  // With this label the simulated kubelet writes the pod's status only once.
  await merge(`${pods}/${name}`, { metadata: { labels: { 'test.arpeggio.dev/image-pull': 'fails' } } });
  const { items: nodes } = (await api.expect('GET', '/api/v1/nodes')) as { items: { metadata: { name: string } }[] };
  await api.expect('POST', `${pods}/${name}/binding`, {
    metadata: { name },
    target: { name: nodes[0]!.metadata.name },
  });
  await expect.poll(() => api.expect('GET', `${pods}/${name}`), patiently).toHaveProperty('status.containerStatuses');
  await untilWhy('pulling the image of container weights or mounting volumes');

  const waits = { state: { waiting: { reason: 'PodInitializing' } } };
  const runs = { started: true, state: { running: { startedAt: new Date().toISOString() } } };
  const ready = { ...runs, ready: true };
  const ended = { state: { terminated: { exitCode: 0 } } };
  const report = (weights: object, model: object, worker: object, more = {}) => {
    const initContainerStatuses = [
      { name: 'weights', ...weights },
      { name: 'model', ...model },
    ];
    const status = { initContainerStatuses, containerStatuses: [{ name: 'worker', ...worker }], ...more };
    return merge(`${pods}/${name}/status`, { status });
  };
  await report(runs, waits, waits);
  await untilWhy('running init container weights');
  await report(ended, runs, waits);
  await untilWhy('waiting for server model to become ready');
  await report(ended, ready, runs);
  const startup = async () => (await pool()).status?.startup;
  await expect.poll(startup, patiently).toEqual({ loading: expect.objectContaining({ pod: name }) as object });
  await report(ended, ready, ready, { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] });

  const took: unknown = expect.stringMatching(/^[\d.]+s$/);
  await expect
    .poll(async () => (await pool()).status?.podStart?.phases, patiently)
    .toEqual([
      { phase: 'Node', took },
      { phase: 'Image', container: 'weights', took },
      { phase: 'InitContainer', container: 'weights', took },
      { phase: 'Server', container: 'model', took },
      { phase: 'Loading', took },
    ]);
  expect(await startup()).toBeUndefined();
});
