import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { isSameJson } from '#core/base/same-json.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { PoolCost } from '#core/reports/cost/show-pool-cost.ts';
import type { CanvasRun } from '#core/queues/contents/show-canvas-run.ts';
import type { PastWorkflow } from '#core/queues/contents/show-past-workflow.ts';
import type { UsageReport, StatusCost } from '#core/resources/workflow/cost.ts';
import type { CostSeconds } from '#core/resources/queue-contents/pool-cost.ts';
import type { WorkerPoolStatus } from '#core/resources/worker-pool/worker-pool.ts';
import type { RunningDataApi } from '#data-api/data-api.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { withBroker } from '../support/connection.ts';
import { objectPath, readObject } from '../support/kubernetes/conditions.ts';
import { startTestDataApi } from '../support/data-api.ts';
import { kubectlOf } from '../support/kubernetes/kubectl.ts';
import { startLaunched } from '../support/launched-celery.ts';
import { openTestNamespace, type TestNamespace } from '../support/kubernetes/namespace.ts';
import { startTestOperator } from '../support/operator.ts';
import { rabbitFixture } from '../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../support/shared-clusters/borrow-cluster.ts';
import { startWorker } from '../support/worker-process.ts';

/** Each namespace has a pool `gpu` whose pods have three slots and two GPUs. kwok simulates them, with a real worker beside. */

const redis = redisFixture();
const rabbit = rabbitFixture();
const slots = 3;
const gpus = 2;
const cache = { ttl: '1h' };
const often = { interval: 100 };
let cluster: BorrowedCluster;
let operator: RunningOperator;
let dataApi: RunningDataApi;
const stops: (() => Promise<unknown>)[] = [];

const startOperator = () => startTestOperator(cluster.chart, { environment: { ARPEGGIO_METRICS_PORT: '0' } });

beforeAll(async () => {
  cluster = await borrowCluster();
  [operator, dataApi] = await Promise.all([startOperator(), startTestDataApi(cluster, '127.7.1.79')]);
});
afterAll(async () => {
  await Promise.all([dataApi.stop(), operator.stop(), ...stops.map((stop) => stop())]);
  await cluster.stop();
});

const served = <Item>({ name }: TestNamespace, rest: string): Promise<Item> =>
  cluster.api.expect('GET', `/apis/data.arpeggio.dev/v1alpha1/namespaces/${name}/${rest}`) as Promise<Item>;

async function poolStatus({ name }: TestNamespace): Promise<WorkerPoolStatus> {
  return ((await readObject(cluster.api, 'WorkerPool', name, 'gpu')).status ?? {}) as WorkerPoolStatus;
}

/** A cost in which nothing may be missing. */
type WholeCost = Required<UsageReport> &
  Pick<StatusCost, 'settled'> & { readonly steps: readonly Required<UsageReport>[] };

async function settledCost(space: TestNamespace, workflow: string): Promise<WholeCost> {
  await expect.poll(() => space.workflowStatus(workflow), often).toMatchObject({ cost: { settled: true } });
  return (await space.workflowStatus(workflow)).cost as WholeCost;
}

/** Creates the pool and begins the run `train`, and only then starts the pod. */
async function startPodFor(space: TestNamespace, pool: object, workflow: object) {
  const scale = async (replicas: number, isDone: () => Promise<boolean>): Promise<number> => {
    const path = objectPath('WorkerPool', space.name, 'gpu');
    const fromMs = Date.now();
    await cluster.api.call('PATCH', path, { spec: { replicas } }, 'application/merge-patch+json');
    await expect.poll(isDone, often).toBe(true);
    return (Date.now() - fromMs) / 1_000;
  };
  await space.create('TaskQueue', 'default', { queueName: 'celery' });
  const size = { concurrency: slots, accelerator: { count: gpus }, replicas: 0 };
  await space.create('WorkerPool', 'gpu', { queues: ['default'], image: 'none', ...size, ...pool });
  await space.create('Workflow', 'train', workflow);
  await expect.poll(() => space.workflowStatus('train'), often).toHaveProperty('run');
  const runningPod = async () => {
    const pods = await cluster.api.expect(
      'GET',
      `/api/v1/namespaces/${space.name}/pods?fieldSelector=status.phase%3DRunning`,
    );
    return (pods as { items: { metadata: Record<string, string> }[] }).items[0]?.metadata;
  };
  const startSeconds = await scale(
    1,
    async () => (await runningPod()) !== undefined && (await poolStatus(space)).replicas === 1,
  );
  const { name = '', uid = '' } = (await runningPod()) ?? {};
  return {
    worker: { podUid: uid, concurrency: slots, env: { ARPEGGIO_POD_NAME: name, ARPEGGIO_POD_NAMESPACE: space.name } },
    /** Removes the pod, and resolves to the pool's cost once its parts add up to `deviceTime`. */
    async end(): Promise<CostSeconds> {
      const before = (await poolStatus(space)).deviceTime;
      const endSeconds = await scale(0, async () => !isSameJson((await poolStatus(space)).deviceTime, before));
      const { busySeconds = NaN, idleSeconds = NaN, unknownSeconds = NaN } = (await poolStatus(space)).deviceTime ?? {};
      const read = () => served<PoolCost>(space, 'poolcosts/gpu');
      const difference = async () =>
        Math.abs(((await read()).gpuSeconds?.total ?? NaN) - busySeconds - idleSeconds - unknownSeconds);
      await expect.poll(() => isClosed(space, name), often).toBe(true);
      // Each of the two sees the pod come and go at some moment of these changes, and `deviceTime` has whole seconds.
      expect(await difference()).toBeLessThanOrEqual(gpus * (startSeconds + endSeconds + 1) + 1.5);
      return (await read()).gpuSeconds as CostSeconds;
    },
  };
}

async function isClosed({ name }: TestNamespace, pod: string): Promise<boolean> {
  const client = redis.resultKeys(name === 'typed' ? 0 : 1);
  const [accounts = ''] = await client.keys('arp:cost:*:pods');
  return ((await client.hget(accounts, pod)) ?? '').includes('"slots":0');
}

/** Sends a canvas whose first step is a hit, and resolves to the cost of its run, which has no object. */
async function costWithoutObject(space: TestNamespace): Promise<WholeCost> {
  const slow = (ms: number, options = {}) => ({ task: 'slow', args: [ms], immutable: true, options });
  const tasks = [slow(1_200, { arpeggio_cache: cache }), slow(1_100)];
  const texts = {
    argsText: stringifyJson([{ task: 'celery.chain', kwargs: { tasks } }]),
    kwargsText: stringifyJson({}),
  };
  await space.create('TaskQueue', 'sent', { canvases: { workflowAfter: '1h' } });
  await redis
    .brokerKeys()
    .lpush('sent', encodeTaskMessage({ id: 'c', task: 'arpeggio.run', queue: 'sent', deliveryTag: 'c', ...texts }));
  const read = async () => (await served<CanvasRun>(space, 'canvasruns/c').catch(() => undefined))?.status?.cost;
  await expect.poll(async () => (await read())?.slotSeconds?.running ?? 0, often).toBeGreaterThan(1.09);
  await expect.poll(read, often).toMatchObject({ settled: true });
  return (await read()) as WholeCost;
}

/** `hit` is a task that the cache answers. */
async function expectSettledWithoutNumbers(space: TestNamespace, hit: object): Promise<void> {
  const uncharged = {
    hit,
    empty: { group: [] },
    // It takes more than a second, so it is settled after its end.
    late: { ...hit, countdown: '1100ms' },
  };
  await Promise.all(Object.entries(uncharged).map(([name, spec]) => space.create('Workflow', name, spec)));
  const names = Object.keys(uncharged);
  const untilSettled = ['--for=jsonpath={.status.cost.settled}=true', '--timeout=60s'];
  await kubectlOf(cluster)(['-n', space.name, 'wait', ...names.map((name) => `workflow/${name}`), ...untilSettled]);
  for (const name of names) expect((await space.workflowStatus(name)).cost).toEqual({ settled: true });
}

/** The images of a run are stored with its cost. A short run has them in the data API only. */
async function expectImages(space: TestNamespace): Promise<void> {
  const ran = { pool: 'gpu', image: 'none', release: (await poolStatus(space)).template?.hash };
  expect((await space.workflowStatus('train')).images).toEqual([{ ...ran, steps: [1, 2] }]);
  expect((await served<PastWorkflow>(space, 'pastworkflows/moment')).images).toEqual([{ ...ran, steps: [0] }]);
  expect(await served(space, 'workflowtasks?labelSelector=workflow=moment')).toMatchObject({
    items: [{ images: [ran] }],
  });
  expect((await served<CanvasRun>(space, 'canvasruns/c')).status?.images).toEqual([{ ...ran, steps: [2] }]);
}

test('the costs attributed to Workflows, client-sent canvases and a single task add up to the running time of their TypeScript pod', async () => {
  const connection = redis.connection();
  const beganMs = Date.now();
  const space = await openTestNamespace(cluster.api, 'typed', connection);
  const slow = (ms: number) => ({ task: 'slow', args: [ms], immutable: true });
  const pod = await startPodFor(
    space,
    {},
    {
      chain: [
        { ...slow(1_200), cache },
        { ...slow(300), countdown: '1s' },
      ],
    },
  );
  const tasks = new URL('tasks', import.meta.url).pathname;
  const worker = await startWorker({
    connection,
    tasks,
    ...pod.worker,
  });
  stops.push(() => worker.stop('SIGKILL'));

  const { settled: _settled, ...cost } = await settledCost(space, 'train');
  const { slotSeconds, gpuSeconds, steps } = cost;
  expect(steps).toMatchObject([1, 2].map((step) => ({ step, task: 'slow' })));
  expect(steps[0]?.slotSeconds.running).toBeGreaterThan(1.19);
  for (const step of steps) expect(step.gpuSeconds.idle).toBeGreaterThan(0);
  expect(gpuSeconds.running).toBeCloseTo(gpus * slotSeconds.running, 2);
  expect(gpuSeconds.idle).toBeCloseTo((gpus / slots) * slotSeconds.idle, 2);
  expect(gpuSeconds.running + gpuSeconds.idle).toBeLessThan((gpus * (Date.now() - beganMs)) / 1_000);
  expect((await served<PastWorkflow>(space, 'pastworkflows/train')).cost).toEqual(cost);
  const cells = [slotSeconds.running, slotSeconds.idle, gpuSeconds.running, gpuSeconds.idle].join(' +');
  for (const kind of ['workflows', 'pastworkflows'])
    expect(await kubectlOf(cluster)(['-n', 'typed', 'get', kind, '-o', 'wide'])).toMatch(new RegExp(cells));

  await expectSettledWithoutNumbers(space, { ...slow(1_200), cache });

  const sent = await costWithoutObject(space);
  expect(sent.steps).toEqual([{ step: 2, task: 'slow', slotSeconds: sent.slotSeconds, gpuSeconds: sent.gpuSeconds }]);

  const moment = await space.run('moment', slow(600));
  const costOfMoment = async () => (await served<PastWorkflow>(space, 'pastworkflows/moment')).cost?.gpuSeconds;
  await expect.poll(costOfMoment, often).toBeDefined();
  await expectImages(space);
  const texts = { argsText: '[500]' as JsonText, kwargsText: '{}' as JsonText };
  await redis
    .brokerKeys()
    .lpush('celery', encodeTaskMessage({ id: 'p', task: 'slow', queue: 'celery', deliveryTag: 'p', ...texts }));
  await expect.poll(() => redis.resultKeys().get('celery-task-meta-p'), often).toContain('SUCCESS');
  await expect
    .poll(() => served(space, 'taskattempts/p').catch(() => undefined), often)
    .toMatchObject({ state: 'Succeeded' });

  const parts = await pod.end();
  expect(parts.runs).toBeCloseTo(
    gpuSeconds.running + sent.gpuSeconds.running + ((await costOfMoment())?.running ?? NaN),
    1,
  );
  expect(parts).toMatchObject({ runsIdle: expect.closeTo(gpuSeconds.idle, 1) as number, unknown: 0 });
  expect(parts.plainTasks).toBeGreaterThan(gpus * 0.49);
  expect(parts.unclaimed).toBeGreaterThan(0);
  // On a machine that stalled it was no run of a moment.
  if (moment.duration?.endsWith('ms') === true)
    expect(await space.workflowStatus('moment')).toEqual({ ...moment, cost: { settled: true } });
  const metrics = await (await fetch(`http://127.0.0.1:${operator.metricsPort ?? 0}/metrics`)).text();
  const [, counted] =
    /^arpeggio_cost_gpu_seconds_total\{namespace="typed",pool="gpu",state="runs"\} (.*)/m.exec(metrics) ?? [];
  expect(Number(counted)).toBeCloseTo(parts.runs, 2);
});

test('tasks started by `self.replace()` count towards the cost of the replaced step, and only once although the operator restarts', async () => {
  const connection = redis.connection(1);
  const client = redis.client({ db: 1 });
  const space = await openTestNamespace(cluster.api, 'celery', withBroker(connection, rabbit.url));
  const celery = { runtime: 'Celery', celery: { app: 'attempts' } };
  const pod = await startPodFor(space, celery, { task: 'replace', args: ['group', 'both'] });
  const app = new URL('celery/attempts.py', import.meta.url).pathname;
  const beforeMs = Date.now();
  const worker = await startLaunched({
    app,
    connection: withBroker(connection, rabbit.url),
    pool: 'threads',
    ...pod.worker,
  });
  stops.push(() => worker.stop(0));
  await expect.poll(() => served(space, 'taskworkers'), often).toMatchObject({ items: [{ running: { length: 2 } }] });
  const runningMs = Date.now();
  await operator.stop();
  operator = await startOperator();
  // This is the time to be measured.
  await sleep(1_000);
  const ranSeconds = (Date.now() - runningMs) / 1_000;
  await client.set('open:both', '1');

  const { slotSeconds, gpuSeconds, steps } = await settledCost(space, 'train');
  expect(steps).toMatchObject([{ step: 0, task: 'replace' }]);
  expect(slotSeconds.running).toBeGreaterThanOrEqual(2 * ranSeconds);
  expect(gpuSeconds.running).toBeGreaterThanOrEqual(gpus * ranSeconds);
  expect(gpuSeconds.running).toBeLessThan((gpus * (Date.now() - beforeMs)) / 1_000);
  const parts = await pod.end();
  expect(parts).toMatchObject({ plainTasks: 0, unknown: 0 });
  expect(parts.runs).toBeCloseTo((await settledCost(space, 'train')).gpuSeconds.running, 1);
});
