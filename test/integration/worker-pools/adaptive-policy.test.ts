// The adaptive scaling policy with a real API server, scheduler, brokers and workers. The pods are simulated, so a pod's
// start lasts until the test starts a worker for it.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { formatWhyOnOneLine } from '#core/reports/why/combine-explanations.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import type { WorkerPool, WorkerPoolStatus } from '#core/resources/worker-pool/worker-pool.ts';
import { decodeCheckpoint } from '#core/pools/scaling/adaptive/checkpoint.ts';
import { RedisBroker } from '#io/brokers/redis/redis-broker.ts';
import { containerEndsOf } from '#operator/observed/diagnoses/container-terminations.ts';
import type { Pod } from '#operator/observed/observed-objects.ts';
import { trimPod } from '#operator/observed/trim-pod.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { runPython } from '../../support/celery/celery.ts';
import { withBroker } from '../../support/connection.ts';
import { readObject } from '../../support/kubernetes/conditions.ts';
import { openTestNamespace, type TestNamespace } from '../../support/kubernetes/namespace.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { type RunningRedis, startRedis } from '../../support/redis.ts';
import { brokerOf } from '../../support/redis/clients.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { inFullRun } from '../../support/vitest/full-run.ts';
import { startWorker } from '../../support/worker-process.ts';

const tasks = new URL('../worker/tasks.ts', import.meta.url).pathname;
const app = new URL('../celery/pods.py', import.meta.url).pathname;
const patiently = { timeout: 90_000 };
const rabbit = rabbitFixture();
let cluster: BorrowedCluster;
let server: RunningRedis;
let operator: RunningOperator;

beforeAll(async () => {
  [cluster, server] = await Promise.all([borrowCluster(), startRedis()]);
  operator = await startTestOperator(cluster.chart);
});
afterAll(async () => {
  await operator.stop();
  await Promise.all([cluster.stop(), server.stop()]);
});

async function statusOf(space: TestNamespace, pool: string): Promise<WorkerPoolStatus> {
  const { status = {} } = await readObject(cluster.api, 'WorkerPool', space.name, pool);
  return status as WorkerPoolStatus;
}

/** Waits for the pool's first pod, and lets this much of its start pass. */
async function slowPod(space: TestNamespace, pool: string, startMs: number): Promise<string> {
  const path = `/api/v1/namespaces/${space.name}/pods?labelSelector=arpeggio.dev/pool%3D${pool}`;
  const uid = async () =>
    ((await cluster.api.expect('GET', path)) as { items: { metadata: { uid: string } }[] }).items[0]?.metadata.uid;
  await expect.poll(uid, patiently).toBeDefined();
  // This is the time to be measured.
  await sleep(startMs);
  return (await uid()) ?? '';
}

test.each([
  { runtime: 'TypeScript', broker: 'Redis', at: 1 },
  { runtime: 'Celery', broker: 'RabbitMQ', at: 2 },
  ...inFullRun({ runtime: 'TypeScript', broker: 'RabbitMQ', at: 3 }, { runtime: 'Celery', broker: 'Redis', at: 4 }),
])(
  'a pool with adaptive autoscaling clears a short backlog with only one $runtime pod on $broker, also after an operator restart',
  async (row) => {
    const isCelery = row.runtime === 'Celery';
    const queue = `short${row.at}`;
    const connection =
      row.broker === 'Redis' ? server.connection(row.at) : withBroker(server.connection(row.at), rabbit.url);
    const space = await openTestNamespace(cluster.api, `adaptive-${row.at}`, connection);
    const runtime = isCelery ? { runtime: 'Celery', image: 'shop:1', celery: { app: 'pods' } } : {};
    const autoscaling = { policy: 'Adaptive', maxReplicas: 20, targetWait: '1s' };
    await space.create('TaskQueue', queue, {});
    await space.create('WorkerPool', 'pool', { queues: [queue], ...runtime, autoscaling });
    const status = () => statusOf(space, 'pool');
    const send = (count: number) =>
      runPython(
        { app, connection },
        `app.conf.broker_write_url = ${row.broker === 'Redis' ? 'None' : `'${rabbit.url}'`}\n` +
          `for _ in range(${count}): app.send_task('add', [1, 2], queue='${queue}')`,
      );
    const measuredTasks = async () =>
      Math.round(decodeCheckpoint((await status()).adaptive?.measurements)?.budget.tasks ?? 0);

    await send(1);
    await expect.poll(async () => (await status()).lastDecision?.message, patiently).toContain('each task gets a slot');
    const podUid = await slowPod(space, 'pool', 8_000);
    const stop = isCelery
      ? await startLaunched({ app, connection, podUid, queues: [queue], concurrency: 1 }).then(
          (pod) => () => pod.stop(60_000),
        )
      : await startWorker({ connection, tasks, queues: queue, concurrency: 1, podUid }).then(
          (pod) => () => pod.stop('SIGKILL'),
        );
    onTestFinished(async () => {
      await stop();
    });
    await expect.poll(async () => (await status()).lastDecision?.inputs.taskTime, patiently).toBeDefined();
    expect(Number.parseFloat((await status()).adaptive?.p95Wait ?? '')).toBeGreaterThan(7);

    await operator.stop();
    const checkpoint = async () => (await status()).adaptive?.measurements;
    const inherited = await checkpoint();
    operator = await startTestOperator(cluster.chart);
    // An operator does not count the tasks that have ended before its first decision.
    await expect.poll(checkpoint, patiently).not.toBe(inherited);
    // Even on a loaded machine, these take less time than a pod's start.
    await send(25);
    await expect.poll(measuredTasks, patiently).toBeGreaterThan(10);
    const { lastDecision, earlierDecisions = [], adaptive } = await status();
    expect(Math.max(...[lastDecision, ...earlierDecisions].map((each) => each?.replicas ?? 0))).toBe(1);
    expect(adaptive).toMatchObject({ targetWait: '1s', busyPercent: expect.any(Number) as number });
  },
);

/**
 * Publishes one GPU by dynamic resource allocation. A pool gets it by the claim `gpu`, or by a limit for `resource`.
 * `taint` evicts its pod.
 */
async function publishDevice(space: TestNamespace, resource: string) {
  const { api } = cluster;
  const { name } = space;
  const group = '/apis/resource.k8s.io/v1';
  const driver = `${name}.example.com`;
  const create = (path: string, spec: object) => api.expect('POST', `${group}/${path}`, { metadata: { name }, spec });
  const selectors = [{ cel: { expression: `device.driver == "${driver}"` } }];
  await create('deviceclasses', { selectors, extendedResourceName: resource });
  const pool = { name, generation: 1, resourceSliceCount: 1 };
  await create('resourceslices', { driver, pool, nodeName: 'gpu-2', devices: [{ name: 'gpu' }] });
  onTestFinished(async () => {
    for (const kind of ['resourceslices', 'deviceclasses']) await api.expect('DELETE', `${group}/${kind}/${name}`);
  });
  const requests = [{ name: 'gpu', exactly: { deviceClassName: name } }];
  await create(`namespaces/${name}/resourceclaimtemplates`, { spec: { devices: { requests } } });
  const tainted = { spec: { devices: [{ name: 'gpu', taints: [{ key: 'broken', effect: 'NoExecute' }] }] } };
  const tolerations = [{ operator: 'Exists' }];
  return {
    'a plain limit': { accelerator: { resource }, tolerations },
    'a claim': {
      accelerator: { resource, claim: 'gpu' },
      resourceClaims: [{ name: 'gpu', resourceClaimTemplateName: name }],
      tolerations,
    },
    taint: () => api.call('PATCH', `${group}/resourceslices/${name}`, tainted, 'application/merge-patch+json'),
  };
}

test.for([
  ['the device plugin', 'the device plugin', 5],
  ['a plain limit', 'a claim', 7],
  ...inFullRun(['a claim', 'a claim', 8] as const, ['a claim', 'a plain limit', 9] as const),
] as const)(
  'an idle pod that adaptive autoscaling keeps warm gives up its GPU from %s to a pool that waits for one from %s',
  async ([held, wanted, at]) => {
    const connection = server.connection(at);
    const space = await openTestNamespace(cluster.api, `adaptive-gpu-${at}`, connection);
    const ways = {
      // The cluster has one GPU of this product.
      'the device plugin': { accelerator: { products: ['NVIDIA-L4'] } },
      ...(await publishDevice(space, `example.com/gpu-${at}`)),
    };
    const send = (queue: string) => {
      const call = { task: 'add', argsText: '[1,2]' as JsonText, kwargsText: '{}' as JsonText, id: randomUUID() };
      const text = encodeTaskMessage({ ...call, queue, deliveryTag: call.id });
      return new RedisBroker(brokerOf(connection)).publish([{ queue, priority: 0, text }]);
    };
    const policies = {
      warm: { policy: 'Adaptive', targetWait: '1s', scaleDownDelay: '1s', maxIdle: '10m' },
      needy: {},
    };
    for (const [name, policy] of Object.entries(policies)) {
      await space.create('TaskQueue', name, {});
      await space.create('WorkerPool', name, {
        queues: [name],
        ...ways[name === 'warm' ? held : wanted],
        autoscaling: { maxReplicas: 1, ...policy },
      });
    }
    // A handful of tasks would not keep the pod.
    for (let count = 0; count < 30; count += 1) await send('warm');
    const podUid = await slowPod(space, 'warm', 3_000);
    const worker = await startWorker({ connection, tasks, queues: 'warm', concurrency: 1, podUid });
    onTestFinished(async () => {
      await worker.stop('SIGKILL');
    });
    await expect.poll(async () => (await statusOf(space, 'warm')).lastDecision?.reason, patiently).toBe('KeptWarm');
    await expect
      .poll(async () => (await statusOf(space, 'warm')).lastDecision?.message, patiently)
      .toContain('autoscaling.maxIdle lets spare pods stay for up to 10m');

    await send('needy');
    await expect
      .poll(async () => (await statusOf(space, 'warm')).lastDecision, patiently)
      .toMatchObject({ replicas: 0, message: 'its idle pods gave their devices to another pool' });
    await expect
      .poll(async () => (await statusOf(space, 'needy')).conditions, patiently)
      .toContainEqual(expect.objectContaining({ type: 'PodsSchedulable', reason: 'AllScheduled' }));
  },
);

test("`why` names the pool that holds a claimed GPU, and an eviction for that device's taint is named as that", async () => {
  const { api } = cluster;
  const space = await openTestNamespace(api, 'tainted-gpu', server.connection(10));
  const device = await publishDevice(space, 'example.com/tainted');
  const spec = { queues: ['work'], replicas: 1, ...device['a claim'] };
  const path = `/api/v1/namespaces/${space.name}/pods`;
  await space.create('TaskQueue', 'work', {});
  await space.create('WorkerPool', 'holder', spec);
  const running = async () =>
    ((await api.expect('GET', `${path}?fieldSelector=status.phase%3DRunning`)) as { items: Pod[] }).items[0];
  const { metadata } = await vi.waitUntil(running, patiently);

  await space.create('WorkerPool', 'waiting', spec);
  const why = async () => {
    const pools = (await Promise.all(
      ['waiting', 'holder'].map((name) => readObject(api, 'WorkerPool', space.name, name)),
    )) as unknown as [WorkerPool, WorkerPool];
    return formatWhyOnOneLine(whyPool(pools[0], { pools, queues: [] }));
  };
  await expect.poll(why, patiently).toContain('These WorkerPools of the namespace hold example.com/tainted: holder');

  // The simulated pod then stays terminating, with its last status.
  const setShutdown = (value: string | null) => {
    const patch = { metadata: { labels: { 'test.arpeggio.dev/shutdown': value } } };
    return api.call('PATCH', `${path}/${metadata.name}`, patch, 'application/merge-patch+json');
  };
  await setShutdown('hangs');
  onTestFinished(async () => {
    await setShutdown(null);
  });
  await device.taint();
  const causes = async () =>
    containerEndsOf(trimPod((await api.expect('GET', `${path}/${metadata.name}`)) as Pod), true).map(
      ({ cause }) => cause,
    );
  await expect.poll(causes, patiently).toEqual(['its pod was evicted from node gpu-2 (by a taint of its device)']);
});

test('a WorkerPool with `maxIdle` is refused unless its autoscaling policy is Adaptive', async () => {
  const space = await openTestNamespace(cluster.api, 'max-idle', server.connection(6));
  const spec = { queues: ['a'], autoscaling: { maxReplicas: 1, maxIdle: '5m' } };
  await expect(space.create('WorkerPool', 'a', spec)).rejects.toThrow('maxIdle needs policy Adaptive');
});
