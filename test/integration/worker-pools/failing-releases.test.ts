// Releases whose pods start but fail their tasks, with the real controllers of Kubernetes and simulated nodes. The test
// reports the attempts of each pod, as its worker would.
import { randomUUID } from 'node:crypto';
import type { V1Pod } from '@kubernetes/client-node';
import { afterAll, beforeAll, describe, test, type TestContext } from 'vitest';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import { AttemptEventWriter } from '#io/attempts/attempt-event-writer.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { startTestOperator } from '../../support/operator.ts';
import { type RunningRedis, startRedis } from '../../support/redis.ts';
import { resultsOf } from '../../support/redis/clients.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { openPoolLab, patiently } from './pool-lab.ts';

const missingModule = "ModuleNotFoundError('templates')";
const celery = { runtime: 'Celery', celery: { app: 'shop' } };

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

/** Returns a pool that has completed 20 tasks with the image `shop:1`, and has just been given `shop:2` and `changed`. */
async function openReleasedPool(context: Pick<TestContext, 'expect' | 'onTestFinished'>, spec: object, changed = {}) {
  const lab = await openWorkingPool(context, spec);
  await lab.change({ image: 'shop:2', ...changed });
  return lab;
}

async function openWorkingPool(context: Pick<TestContext, 'expect' | 'onTestFinished'>, spec: object) {
  const { expect } = context;
  const lab = await openPoolLab({ cluster, server }, context, { replicas: 1, ...celery, ...spec });
  const { client, prefix } = resultsOf(lab.connection);
  const status = async () => (await lab.pool()).status;
  const isRunning = ({ metadata, status }: V1Pod) => status?.phase === 'Running' && !metadata?.deletionTimestamp;
  const podWith = async (image: string) =>
    (await lab.pods()).find((pod) => isRunning(pod) && pod.spec?.containers[0]?.image === image)?.metadata;
  let serial = 0;
  const report = async (image: string, times: number, error?: string, task = 'receipt'): Promise<void> => {
    await expect.poll(() => podWith(image), patiently).toBeDefined();
    const { name = '', uid: podUid = '' } = (await podWith(image))!;
    const worker = `celery@${name}`;
    const atMs = Date.now();
    const outcome = error === undefined ? ({ attempt: 'Returned' } as const) : ({ attempt: 'Raised', error } as const);
    const call = { task, queue: 'work', worker, retries: 0, beganAtMs: atMs, endedAtMs: atMs, ...outcome };
    const notes = Array.from({ length: times }, () => ({ ...call, id: randomUUID() }));
    const batch = { atMs, worker, namespace: lab.space.name, podUid, startedAtMs: 1, serial: ++serial, notes };
    await new AttemptEventWriter(client, prefix).write({ batch, latest: new Map() });
  };
  await lab.until('Ready');
  await report('shop:1', 20);
  await expect.poll(status, patiently).toHaveProperty('releaseHealth.workingSince');
  const untilState = (state: string) => expect.poll(status, patiently).toMatchObject({ template: { state } });
  const untilRunning = (...images: string[]) => expect.poll(lab.running, patiently).toEqual(images);
  const events = (reason: string) => lab.kubectl(`get events --field-selector=reason=${reason}`);
  return { ...lab, status, report, untilState, untilRunning, events, why: async () => whyPool(await lab.pool()) };
}

describe.concurrent('a new release of a worker pool whose tasks keep failing', { timeout: 600_000 }, () => {
  test('is reported and left running, and is rolled back once `undoFailingRelease` is set', async (context) => {
    const { expect } = context;
    const lab = await openReleasedPool(context, {});
    await lab.untilRunning('shop:2');
    await lab.report('shop:2', 6, missingModule);
    await lab.untilState('Failing');
    expect((await lab.why()).sentence).toContain(
      'since the release shop:2, receipt has failed 6 of 6 times with ModuleNotFoundError (before: 0 of 20)',
    );
    expect([(await lab.status())?.why, await lab.running()]).toEqual(['ReleaseFailing', ['shop:2']]);
    await expect.poll(() => lab.events('ReleaseFailing'), patiently).toContain('receipt');
    await lab.change({ undoFailingRelease: true });
    await lab.untilRunning('shop:1');
    await lab.change({ undoFailingRelease: false });
    await lab.untilRunning('shop:2');
  });

  test('is rolled back only after the runs that need it have withdrawn their tasks', async (context) => {
    const { expect } = context;
    const lab = await openReleasedPool(context, { undoFailingRelease: true });
    await lab.untilRunning('shop:2');
    await lab.space.create('Workflow', 'run', { task: 'receipt', queue: 'work', waitForRelease: 'OrFail' });
    const run = () => lab.space.workflowStatus('run');
    await expect.poll(run, patiently).toMatchObject({ running: 1 });
    await lab.report('shop:2', 5, missingModule);
    const image = async () => (await lab.deployment()).spec?.template.spec?.containers[0]?.image;
    await expect.poll(image, { timeout: 50_000, interval: 20 }).toBe('shop:1');
    expect(await run()).toMatchObject({ state: 'ReleaseFailed' });
  });

  test('stays rolled back when the pool scales to zero or its connection Secret changes, until the pod template changes', async (context) => {
    const { expect } = context;
    const lab = await openReleasedPool(context, { replicas: 3, undoFailingRelease: true });
    await lab.report('shop:2', 5, missingModule);
    await lab.untilState('Undone');
    await lab.untilRunning('shop:1', 'shop:1', 'shop:1');
    const strategy = async () => (await lab.deployment()).spec?.strategy?.rollingUpdate;
    await expect.poll(strategy, patiently).toEqual({ maxSurge: '25%', maxUnavailable: '25%' });
    expect(await lab.why()).toMatchObject({
      cause: 'ReleaseUndone',
      sentence: expect.stringContaining('in favour of shop:1') as string,
    });

    const before = await lab.uids();
    await lab.merge(lab.path('secrets/arpeggio'), { stringData: { prioritySeparator: ':' } });
    await expect.poll(async () => (await lab.uids()).some((uid) => before.includes(uid)), patiently).toBe(false);
    await lab.untilRunning('shop:1', 'shop:1', 'shop:1');
    await lab.change({ replicas: 0 });
    await lab.untilRunning();
    await lab.change({ replicas: 1 });
    await lab.untilRunning('shop:1');

    await lab.change({ image: 'shop:3' });
    await lab.untilRunning('shop:3');
    await lab.until('Ready');
    expect((await lab.status())?.releaseHealth).toMatchObject({ image: 'shop:3', previous: { image: 'shop:1' } });
  });

  test('is rolled back in a GPU pool of one pod, and is rolled back again when `kubectl rollout restart` redeploys it', async (context) => {
    const lab = await openReleasedPool(context, { accelerator: {}, undoFailingRelease: true });
    for (const _ of ['release', 'restart']) {
      await lab.untilRunning('shop:2');
      await lab.report('shop:2', 5, missingModule);
      await lab.untilRunning('shop:1');
      await lab.untilState('Undone');
      await lab.kubectl('rollout restart deployment/cpu');
    }
    await lab.untilRunning('shop:2');
    await lab.untilState('Verified');
  });

  test("is rolled out again if the restored release fails too, and the pool's status says so", async (context) => {
    const { expect } = context;
    const lab = await openReleasedPool(context, { undoFailingRelease: true });
    await lab.untilRunning('shop:2');
    await lab.report('shop:2', 5, "KeyError('price')");
    await lab.untilRunning('shop:1');
    await lab.report('shop:1', 5, "KeyError('price')");
    await lab.untilRunning('shop:2');
    await lab.until('Ready');
    await lab.report('shop:2', 9, "KeyError('price')");
    await expect.poll(lab.status, patiently).toMatchObject({ recentFailures: { failed: 10 }, readyReplicas: 1 });
    expect(await lab.status()).toMatchObject({ template: { state: 'Verified' } });
    expect(await lab.why()).toMatchObject({
      sentence: expect.not.stringContaining('normally') as string,
      others: [{ cause: 'TasksFail' }, { cause: 'ReleaseResumed' }],
    });
    expect(await lab.events('ReleaseResumed')).toContain('bad input or an outage');
  });

  test('names the ConfigMap that an undo cannot restore if the restored release fails too', async (context) => {
    const lab = await openReleasedPool(context, {
      undoFailingRelease: true,
      envFrom: [{ configMapRef: { name: 'rates' } }],
    });
    await lab.kubectl('create configmap rates');
    await lab.untilRunning('shop:2');
    await lab.report('shop:2', 5, "KeyError('price')");
    await lab.untilRunning('shop:1');
    await lab.report('shop:1', 5, "KeyError('price')");
    await context.expect
      .poll(() => lab.events('ReleaseResumed'), patiently)
      .toContain('Both releases use ConfigMap rates, whose earlier content an undo cannot restore');
  });

  test.for([
    { kind: 'ConfigMap', spec: { volumes: [{ name: 'rates', mountPath: '/rates', configMap: { name: 'rates' } }] } },
    { kind: 'Secret', spec: { envFrom: [{ secretRef: { name: 'rates' } }] } },
  ])('keeps its only GPU pod if the $kind of the previous release is gone', async ({ kind, spec }, context) => {
    const { expect } = context;
    const ofRelease = { volumes: null, envFrom: null };
    const lab = await openReleasedPool(context, { accelerator: {}, undoFailingRelease: true, ...spec }, ofRelease);
    await lab.untilRunning('shop:2');
    const uids = await lab.uids();
    await lab.report('shop:2', 5, missingModule);
    await expect.poll(async () => (await lab.why()).sentence, patiently).toContain(`${kind} rates no longer exists`);
    expect(await lab.uids()).toEqual(uids);
  });

  test.for([
    { outcome: 'until a restored pod is ready', isDeleted: false },
    { outcome: 'if no restored pod can start', isDeleted: true },
  ])('keeps a pod that completes other tasks $outcome', async ({ isDeleted }, context) => {
    const { expect } = context;
    const lab = await openWorkingPool(context, { undoFailingRelease: true });
    await lab.kubectl('create serviceaccount old');
    await lab.change({ image: 'shop:2', serviceAccountName: 'old' });
    await lab.untilRunning('shop:2');
    await lab.report('shop:2', 20);
    await expect.poll(lab.status, patiently).toHaveProperty('releaseHealth.workingSince');
    await lab.change({ image: 'shop:3', serviceAccountName: 'default' });
    await lab.untilRunning('shop:3');
    if (isDeleted) await lab.kubectl('delete serviceaccount old');
    const uids = await lab.uids();
    await lab.report('shop:3', 1, undefined, 'mail');
    await lab.report('shop:3', 5, missingModule);
    if (!isDeleted) return lab.untilRunning('shop:2');
    await expect.poll(async () => (await lab.why()).sentence, patiently).toContain('could not be restored');
    expect(await lab.uids()).toEqual(uids);
  });

  test('is rolled back in a pool at zero that has the same queue and image', async (context) => {
    const lab = await openWorkingPool(context, { undoFailingRelease: true });
    const spec = {
      ...celery,
      queues: ['work'],
      image: 'shop:1',
      replicas: 0,
      concurrency: 7,
      undoFailingRelease: true,
    };
    const image = () =>
      lab.kubectl('get deployments -o jsonpath={.items[?(@.metadata.name=="spot")]..containers[0].image}');
    await lab.space.create('WorkerPool', 'spot', spec);
    await context.expect.poll(image, patiently).toBe('shop:1');
    await lab.kubectl('patch workerpool spot --type=merge -p {"spec":{"image":"shop:2"}}');
    await lab.change({ image: 'shop:2' });
    await context.expect.poll(image, patiently).toBe('shop:2');
    await lab.report('shop:2', 5, missingModule);
    await context.expect.poll(image, patiently).toBe('shop:1');
    await lab.kubectl('rollout restart deployment/cpu');
    await context.expect.poll(image, patiently).toBe('shop:2');
  });

  test('is rolled back if its pod keeps running out of memory before it reports a task', async (context) => {
    const lab = await openReleasedPool(context, { undoFailingRelease: true });
    await lab.untilRunning('shop:2');
    await lab.untilState('Verified');
    const [{ metadata, status }] = (await lab.pods()) as [V1Pod];
    const now = new Date().toISOString();
    const lastState = { terminated: { reason: 'OOMKilled', exitCode: 137, startedAt: now, finishedAt: now } };
    const containerStatuses = status!.containerStatuses!.map((each) =>
      Object.assign(each, { restartCount: 5, lastState }),
    );
    await lab.merge(lab.path(`pods/${metadata!.name}/status`), { status: { containerStatuses } });
    await lab.untilRunning('shop:1');
    await context.expect.poll(lab.message, patiently).toContain('5 of 5 times with OutOfMemory');
  });

  test('is reported but not rolled back if the ReplicaSet of the previous release is gone', async (context) => {
    const { expect } = context;
    const lab = await openReleasedPool(context, { undoFailingRelease: true });
    await lab.untilRunning('shop:2');
    const sets = await lab.kubectl('get replicasets -o jsonpath={.items[?(@.spec.replicas==0)].metadata.name}');
    await lab.kubectl(`delete replicaset ${sets}`);
    await lab.report('shop:2', 5, missingModule);
    const releaseHealth = { verdict: 'Failing', resumedFor: 'CannotRestore' };
    await expect.poll(lab.status, patiently).toMatchObject({ releaseHealth, why: 'ReleaseFailing' });
    expect([(await lab.why()).sentence, await lab.running()]).toEqual([
      expect.stringContaining('not be restored'),
      ['shop:2'],
    ]);
  });
});

test(
  "a restarted operator keeps a pool's failing release rolled back, and replaces no pod",
  { timeout: 600_000 },
  async (context) => {
    const { expect } = context;
    const lab = await openReleasedPool(context, { undoFailingRelease: true });
    await lab.untilRunning('shop:2');
    await lab.report('shop:2', 5, missingModule);
    await lab.untilRunning('shop:1');
    await lab.untilState('Undone');
    const uids = await lab.uids();
    const { releaseHealth } = (await lab.status()) ?? {};
    await operator.stop();
    operator = await startTestOperator(cluster.chart);
    await lab.change({ preference: 1 });
    await expect
      .poll(lab.status, patiently)
      .toMatchObject({ observedGeneration: 3, releaseHealth, why: 'ReleaseUndone' });
    expect(await lab.uids()).toEqual(uids);
  },
);
