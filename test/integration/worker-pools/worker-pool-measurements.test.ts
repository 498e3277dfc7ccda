import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { WorkerPoolStatus } from '#core/resources/worker-pool/worker-pool.ts';
import { RedisBroker } from '#io/brokers/redis/redis-broker.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import { runPython } from '../../support/celery/celery.ts';
import { withBroker } from '../../support/connection.ts';
import { objectPath, readObject } from '../../support/kubernetes/conditions.ts';
import { gateFixture } from '../../support/processes/task-gates.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { openTestNamespace, type TestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { type RunningRedis, startRedis } from '../../support/redis.ts';
import { brokerKeysOf, brokerOf, resultKeysOf, scheduleInRedis } from '../../support/redis/clients.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { startWorker, type WorkerProcess } from '../../support/worker-process.ts';

/** What the operator measures of pools in which real workers run. Their pods are simulated. */

const tasks = new URL('../worker/tasks.ts', import.meta.url).pathname;
const rabbit = rabbitFixture();
const newGate = gateFixture();
let cluster: BorrowedCluster;
let server: RunningRedis;
let operator: RunningOperator;
let namespace: TestNamespace;
let sent = 0;
const workers: WorkerProcess[] = [];

beforeAll(async () => {
  [cluster, server] = await Promise.all([borrowCluster(), startRedis()]);
  operator = await startTestOperator(cluster.chart);
  namespace = await openTestNamespace(cluster.api, 'measured', server.connection());
});
afterAll(async () => {
  await Promise.all(workers.map((worker) => worker.stop('SIGKILL')));
  await operator.stop();
  await Promise.all([cluster.stop(), server.stop()]);
});

async function send(queue: string, task: string, args: readonly unknown[], count: number): Promise<void> {
  const broker = new RedisBroker(brokerOf(server.connection()));
  const messages = Array.from({ length: count }, () => {
    sent += 1;
    const id = `t${String(sent)}`;
    const argsText = JSON.stringify(args) as JsonText;
    return encodeTaskMessage({ id, task, argsText, kwargsText: '{}' as JsonText, queue, deliveryTag: id });
  });
  await broker.publish(messages.map((text) => ({ queue, priority: 0, text })));
}

async function statusOf(pool: string, within = namespace): Promise<WorkerPoolStatus> {
  const { status = {} } = await readObject(cluster.api, 'WorkerPool', within.name, pool);
  return status as WorkerPoolStatus;
}

/** Starts a real worker for the first pod of the pool. */
async function workInFirstPod(pool: string, queue: string, concurrency = 1): Promise<void> {
  const path = `/api/v1/namespaces/${namespace.name}/pods?labelSelector=arpeggio.dev/pool%3D${pool}`;
  let podUid = '';
  await until('a pod runs', 60_000, async () => {
    const list = (await cluster.api.expect('GET', path)) as { items: { metadata: { uid: string } }[] };
    podUid = list.items[0]?.metadata.uid ?? '';
    return podUid !== '';
  });
  const env = { ARPEGGIO_TRACK_STARTED: 'true' };
  workers.push(await startWorker({ connection: server.connection(), tasks, queues: queue, concurrency, podUid, env }));
}

/** What the operator says that tasks take, how many begin in one slot, and how many there were. */
function measuredIn({ lastDecision }: WorkerPoolStatus) {
  const sentence =
    /^a task takes ([0-9.]+)s on average, so each worker slot can start (\d+) tasks within the targetWait of 10s$/;
  const [, seconds, begun] = sentence.exec(lastDecision?.message ?? '') ?? [];
  const { waiting = 0, held = 0, inFlight = 0 } = lastDecision?.inputs ?? {};
  return { seconds: Number(seconds), begun: Number(begun), tasks: waiting + held + inFlight };
}

test('a pool with `targetWait` has enough pods for each task to start within that time', async () => {
  await namespace.create('TaskQueue', 'short', {});
  const autoscaling = { maxReplicas: 100, targetWait: '10s', scaleDownDelay: '1s' };
  await namespace.create('WorkerPool', 'short', { queues: ['short'], autoscaling });
  await send('short', 'spin', [400], 5);
  await until('each task gets a pod', 60_000, async () => (await statusOf('short')).lastDecision?.replicas === 5);
  const { lastDecision: blind } = await statusOf('short');
  expect(blind).toMatchObject({ inputs: { tasksPerSlot: 1, targetWait: '10s' } });
  expect(blind?.message).toContain('no task of this pool has ended yet');

  await workInFirstPod('short', 'short');
  await until(
    'all are done',
    60_000,
    async () =>
      (await brokerKeysOf(server.connection()).hlen('unacked')) +
        (await brokerKeysOf(server.connection()).llen('short')) ===
      0,
  );
  await until('no pod is wanted', 60_000, async () => (await statusOf('short')).lastDecision?.replicas === 0);
  await send('short', 'spin', [400], 60);
  await until('pods are wanted', 60_000, async () => (await statusOf('short')).lastDecision?.replicas !== 0);
  const status = await statusOf('short');
  const { seconds, begun, tasks } = measuredIn(status);
  // A busy machine needs longer for them.
  expect(seconds).toBeGreaterThanOrEqual(0.4);
  // The average may have changed since the pods came.
  expect(status.lastDecision?.replicas).toBeGreaterThanOrEqual(Math.ceil(tasks / begun));
  expect(status.lastDecision?.replicas).toBeLessThanOrEqual(Math.ceil(60 / begun) + 1);
});

test('a pool with GPUs reports for how long its GPUs were busy and idle', async () => {
  await namespace.create('TaskQueue', 'train', {});
  const autoscaling = { maxReplicas: 1, scaleDownDelay: '1s' };
  await namespace.create('WorkerPool', 'gpu', {
    queues: ['train'],
    concurrency: 2,
    autoscaling,
    accelerator: { count: 2 },
  });
  const gate = newGate();
  await send('train', 'waits', [gate.path], 1);
  const beforeWorkMs = Date.now();
  await workInFirstPod('gpu', 'train', 2);
  await expect.poll(() => resultKeysOf(server.connection()).get(`celery-task-meta-t${sent}`)).toContain('STARTED');
  // A report that names this second task is newer than the start of the first.
  await send('train', 'waits', [gate.path], 1);
  const busySlots = async (): Promise<number | undefined> => (await statusOf('gpu')).slots?.busy;
  await expect.poll(busySlots).toBe(2);
  const seenBusyMs = Date.now();
  // This is the time to be measured.
  await sleep(4_000);
  const stillBusyMs = Date.now();
  gate.open();
  await expect.poll(async () => (await busySlots()) ?? 0).toBe(0);
  const seenIdleMs = Date.now();
  await until('the pods have gone', 60_000, async () => {
    const { deviceTime, lastDecision } = await statusOf('gpu');
    return lastDecision?.replicas === 0 && (deviceTime?.busySeconds ?? 0) > 0;
  });
  const { deviceTime } = await statusOf('gpu');
  const ofBothGpus = (ms: number): number => Math.round((2 * ms) / 1_000);
  expect(deviceTime?.busySeconds).toBeGreaterThanOrEqual(ofBothGpus(stillBusyMs - seenBusyMs));
  expect(deviceTime?.busySeconds).toBeLessThanOrEqual(ofBothGpus(seenIdleMs - beforeWorkMs));
  expect(deviceTime?.unknownSeconds).toBe(0);
});

test("short tasks count towards a pool's GPU busy time, even if the leading operator changes before that time is written to the status", async () => {
  await namespace.create('TaskQueue', 'brief', {});
  const spec = { queues: ['brief'], concurrency: 1, accelerator: { count: 1 } };
  await namespace.create('WorkerPool', 'brief', { ...spec, replicas: 0 });
  const deviceTime = async () => (await statusOf('brief')).deviceTime;
  const scaleTo = (replicas: number) =>
    cluster.api.call(
      'PATCH',
      objectPath('WorkerPool', namespace.name, 'brief'),
      { spec: { replicas } },
      'application/merge-patch+json',
    );
  await expect.poll(deviceTime).toBeDefined();
  await scaleTo(1);
  await workInFirstPod('brief', 'brief');
  await send('brief', 'spin', [200], 30);
  await expect
    .poll(() => resultKeysOf(server.connection()).get(`celery-task-meta-t${sent}`), { timeout: 60_000 })
    .toContain('SUCCESS');
  const busySlots = async () => (await statusOf('brief')).slots?.busy;

  await operator.stop();
  operator = await startTestOperator(cluster.chart);
  await expect.poll(busySlots, { timeout: 60_000 }).toBe(0);
  // A report that names this task has the time of all earlier ones, and only the new operator can have read it.
  const gate = newGate();
  await send('brief', 'waits', [gate.path], 1);
  await expect.poll(busySlots, { timeout: 60_000 }).toBe(1);
  gate.open();
  await scaleTo(0);
  await expect.poll(async () => (await deviceTime())?.busySeconds, { timeout: 60_000 }).toBeGreaterThanOrEqual(6);
});

/** No worker comes online in these pods. So their start is never measured, and they start 54 minutes ahead. */
describe.concurrent('a pool that starts pods ahead of expected work (`startAhead`)', () => {
  const patiently = { timeout: 60_000 };
  const autoscaling = { maxReplicas: 5, scaleDownDelay: '1h', startAhead: '1h' };
  const decisionOf = async (pool: string) => (await statusOf(pool)).lastDecision;
  const ahead = (replicas: number, words: string) => {
    return { replicas, reason: 'StartAhead', message: expect.stringContaining(words) as string };
  };

  async function open(name: string): Promise<void> {
    await namespace.create('TaskQueue', name, {});
    await namespace.create('WorkerPool', name, { queues: [name], autoscaling });
  }

  async function suspend(plural: 'workflows' | 'cronworkflows', name: string): Promise<void> {
    const path = `/apis/arpeggio.dev/v1alpha1/namespaces/${namespace.name}/${plural}/${name}`;
    await cluster.api.call('PATCH', path, { spec: { suspend: true } }, 'application/merge-patch+json');
  }

  test('starts a pod for a step with a countdown, and removes the pod at once when the run is suspended', async ({
    expect,
  }) => {
    await open('timed');
    await namespace.create('Workflow', 'later', { task: 'train', queue: 'timed', countdown: '30m' });
    await expect
      .poll(() => decisionOf('timed'), patiently)
      .toMatchObject(ahead(1, 'was started in advance for step train of Workflow later'));
    await suspend('workflows', 'later');
    await expect.poll(() => decisionOf('timed'), patiently).toMatchObject({ replicas: 0, reason: 'NoDemand' });
    expect(await decisionOf('timed')).not.toHaveProperty('message');
  });

  test("adds the idle time of a pod started for a run to that run's cost, even if the expected step never runs", async ({
    expect,
  }) => {
    await namespace.create('TaskQueue', 'held', {});
    await namespace.create('WorkerPool', 'held', { queues: ['held'], autoscaling, accelerator: { count: 1 } });
    await namespace.create('Workflow', 'never', { task: 'train', queue: 'held', countdown: '30m' });
    const accounts = async () =>
      (
        await resultKeysOf(server.connection()).hvals(
          (await resultKeysOf(server.connection()).keys('arp:cost:*:pods'))[0] ?? '',
        )
      ).join();
    await expect.poll(accounts, patiently).toMatch(/"pool":"held"[^}]*"heldFor"/);
    // This is the time to be measured.
    await sleep(2_000);
    const path = `/apis/arpeggio.dev/v1alpha1/namespaces/${namespace.name}/workflows/never`;
    await cluster.api.call('PATCH', path, { spec: { cancel: true } }, 'application/merge-patch+json');
    const costOf = async () => (await namespace.workflowStatus('never')).cost;
    await expect.poll(async () => (await costOf())?.gpuSeconds?.idle ?? 0, patiently).toBeGreaterThan(1);
    await expect
      .poll(costOf, patiently)
      .toMatchObject({ settled: true, steps: [{ task: 'train', gpuSeconds: { running: 0 } }] });
  });

  test('starts pods for the next run of a CronWorkflow', async ({ expect }) => {
    await open('scheduled');
    const workflow = { map: { task: 'train', queue: 'scheduled', over: [1, 2, 3] } };
    const offset = `${(new Date().getUTCMinutes() + 30) % 60}m`;
    await namespace.create('CronWorkflow', 'hourly', { every: '1h', offset, workflow });
    await expect.poll(() => decisionOf('scheduled'), patiently).toMatchObject(ahead(3, 'train of Workflow hourly-20'));
    await suspend('cronworkflows', 'hourly');
    await expect.poll(() => decisionOf('scheduled'), patiently).toMatchObject({ replicas: 0 });
  });

  test("starts Celery pods on RabbitMQ for a client's task with a countdown, and for a Workflow with a countdown", async ({
    expect,
  }) => {
    const connection = withBroker(server.connection(2), rabbit.url);
    const celery = { app: new URL('../celery/pods.py', import.meta.url).pathname, connection };
    await scheduleInRedis(connection, 'mail');
    const worker = await startLaunched({ ...celery, podUid: 'earlier', queues: ['mail'] });
    try {
      const call = "app.send_task('add', [1, 2], queue='mail', countdown=1800)";
      await runPython(celery, `app.conf.broker_write_url = '${rabbit.url}'\n${call}`);
      await expect.poll(() => brokerKeysOf(connection).zcard('arp:eta:due:mail'), patiently).toBe(1);
    } finally {
      await worker.stop(60_000);
    }
    const shop = await openTestNamespace(cluster.api, 'shop', connection);
    await shop.create('TaskQueue', 'mail', { etaWaitsIn: 'Redis' });
    const runtime = { runtime: 'Celery', image: 'shop:1', celery: { app: 'pods' }, concurrency: 1 };
    await shop.create('WorkerPool', 'mail', { queues: ['mail'], ...runtime, autoscaling });
    const decision = async () => (await statusOf('mail', shop)).lastDecision;
    await expect.poll(decision, patiently).toMatchObject(ahead(1, 'a delayed message of queue mail'));
    await shop.create('Workflow', 'later', { task: 'add', queue: 'mail', countdown: '40m' });
    await expect.poll(decision, patiently).toMatchObject(ahead(2, 'and 1 more'));
  });

  test('starts a pod shortly before a delayed message is due, and before a step is expected to begin based on earlier runs', async ({
    expect,
  }) => {
    await Promise.all([open('delayed'), open('second'), namespace.create('TaskQueue', 'first', {})]);
    const worker = await startWorker({ connection: server.connection(), tasks, queues: 'first,second,delayed' });
    workers.push(worker);
    const chain = ['first', 'second'].map((queue) => ({ task: 'add', args: [1, 2], immutable: true, queue }));
    expect(await namespace.run('once', { chain })).toMatchObject({ state: 'Succeeded' });
    const argsText = '[1,2]' as JsonText;
    const kwargsText = '{}' as JsonText;
    const message = { id: 'soon', task: 'add', argsText, kwargsText, queue: 'delayed', deliveryTag: 'soon' };
    await brokerKeysOf(server.connection()).lpush(
      'delayed',
      encodeTaskMessage({ ...message, eta: new Date(Date.now() + 1_800_000).toISOString() }),
    );
    await expect.poll(() => brokerKeysOf(server.connection()).zcard('arp:eta:due:delayed'), patiently).toBe(1);
    await worker.stop('SIGKILL');
    // New pools have no pod that stays for the work so far.
    for (const name of ['delayed', 'second']) {
      await cluster.api.expect('DELETE', objectPath('WorkerPool', namespace.name, name));
      await namespace.create('WorkerPool', `${name}-anew`, { queues: [name], autoscaling });
    }
    await expect
      .poll(() => decisionOf('delayed-anew'), patiently)
      .toMatchObject(ahead(1, 'a delayed message of queue'));

    // As if each step had taken half an hour.
    const [key = ''] = await resultKeysOf(server.connection()).keys('arp:past:*:times');
    for (const [shape, times] of Object.entries(await resultKeysOf(server.connection()).hgetall(key)))
      await resultKeysOf(server.connection()).hset(key, shape, times.replaceAll(/"took":[\d.]+/g, '"took":1800'));
    await namespace.create('Workflow', 'again', { chain });
    const words = 'add of Workflow again, expected from earlier runs';
    await expect.poll(() => decisionOf('second-anew'), patiently).toMatchObject(ahead(1, words));
  });
});
