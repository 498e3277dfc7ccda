// Ejection with real workers. `test/conformance/broker/ejection.test.ts` has the rules in detail.
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { chain, Client } from 'arpeggio/client';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { withBroker } from '../../support/connection.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { inFullRun, isFullRun } from '../../support/vitest/full-run.ts';
import { openPool, type PoolOptions } from './broken-pod-lab.ts';

const redis = redisFixture();
// One virtual host for each test. They outlast the operator.
const rabbits = Array.from({ length: isFullRun ? 7 : 3 }, () => rabbitFixture());
const patiently = { timeout: 60_000 };
let cluster: BorrowedCluster;
let operator: RunningOperator;
let count = 0;

beforeAll(async () => {
  cluster = await borrowCluster();
  operator = await startTestOperator(cluster.chart, { environment: { ARPEGGIO_METRICS_PORT: '0' } });
});
afterAll(async () => {
  await operator.stop();
  await cluster.stop();
});

async function open(runtime: PoolOptions['runtime'], broker: 'Redis' | 'RabbitMQ', spec: PoolOptions['spec']) {
  count += 1;
  const name = `broken-${count}`;
  const connection = withBroker(redis.connection(count), broker === 'RabbitMQ' ? rabbits.pop()!.url : undefined);
  const pool = await openPool({ api: cluster.api, name, connection, runtime, taskSeconds: 0.1, spec });
  const client = new Client({ ...connection, canvasQueue: 'workflows' });
  onTestFinished(async () => {
    await client.close();
    await pool.stop();
  });
  const task = (of: string) => client.task(of, { queue: name });
  /** Resolves to the number of calls that have failed. */
  const call = async (of: string, times: number): Promise<number> => {
    const ends = await Promise.allSettled(Array.from({ length: times }, async () => (await task(of).delay()).get()));
    return ends.filter(({ status }) => status === 'rejected').length;
  };
  /** Calls a task until the second pod has completed it. */
  const warmUp = (of: string) =>
    expect.poll(() => call(of, 4).then(() => pool.pods[1]?.hasCompleted(of)), patiently).toBe(true);
  const shown = async () => (await pool.read()).status?.ejections?.[0];
  return { ...pool, name, broken: pool.pods[0]!, task, call, warmUp, shown };
}

const setups = [
  ['prefork', 'Redis'],
  ['TypeScript', 'RabbitMQ'],
  ...inFullRun(['prefork', 'RabbitMQ'], ['TypeScript', 'Redis']),
] as const;
const otherPools = inFullRun(['solo', 'RabbitMQ'], ['threads', 'Redis'], ['gevent', 'Redis'], ['asyncio', 'Redis']);

describe.each([...setups, ...otherPools])(
  'a %s worker pod on %s that fails all its tasks while other pods succeed',
  (runtime, broker) => {
    test('is taken out of service before any task runs out of retries', async () => {
      const pool = await open(runtime, broker, { replicas: 2, concurrency: 1 });
      const { name, broken } = pool;
      const runMap = async (run: string, range: number) => {
        await pool.space.create('Workflow', run, {
          defaultQueue: name,
          map: { task: 'score', range, retry: { maxRetries: 3 } },
        });
        await expect.poll(async () => (await pool.statusOfRun(run))?.state, patiently).toBe('Succeeded');
      };
      /** Keeps the pod out however slow the test is. */
      const holdEjection = async (number: number) => {
        await expect.poll(broken.ejection, patiently).toMatchObject({ count: number });
        await broken.ejectUntil(Date.now() + 3_600_000);
      };
      await pool.warmUp('score');
      broken.break();
      await Promise.all([runMap('first', 40), holdEjection(1)]);
      expect(broken.failures()).toBe(6);

      const entry = { pod: broken.name, node: broken.node, task: 'score', errorType: 'AcceleratorError' };
      await expect.poll(pool.shown, patiently).toMatchObject({ ...entry, state: 'Ejected' });
      await expect
        .poll(pool.read, patiently)
        .toMatchObject({ status: { why: 'PodEjected', slots: { busy: 0, free: 1 } } });
      const named = `pod ${broken.name} on node ${broken.node} is ejected`;
      expect(whyPool(await pool.read()).sentence).toMatch(new RegExp(`^${named}.*CUDA error: device fault`));
      const events = `/apis/events.k8s.io/v1/namespaces/${name}/events?fieldSelector=reason=PodEjected`;
      await expect
        .poll(async () => JSON.stringify(await cluster.api.expect('GET', events)), patiently)
        .toContain(named);
      await expect
        .poll(async () => (await fetch(`http://127.0.0.1:${String(operator.metricsPort)}/metrics`)).text(), patiently)
        .toContain(`worker_pod="${broken.name}",worker_node="${broken.node}",error_type="AcceleratorError"} 1`);

      await expect.poll(broken.ejection, patiently).toHaveProperty('confirmedMs');
      await broken.ejectUntil(0);
      await expect.poll(pool.shown, patiently).toMatchObject({ state: 'Probation' });
      expect(broken.exitCode()).toBeNull();
      await runMap('second', 60);
      await expect.poll(broken.exitCode, patiently).toBe(0);
      expect(broken.failures()).toBe(7);
      broken.repair();
      await broken.restart();
      await expect
        .poll(() => pool.call('score', 4).then(pool.shown), patiently)
        .toMatchObject({ state: 'Readmitted', restarts: 1 });
    });
  },
);

describe.each(isFullRun ? setups : setups.slice(0, 1))('a %s worker pool on %s', (runtime, broker) => {
  test('takes a pod out of service if its tasks keep retrying after exceptions, but not if they retry only to poll', async () => {
    const pool = await open(runtime, broker, { replicas: 2, concurrency: 2 });
    const { broken } = pool;
    await pool.space.create('TaskQueue', 'workflows', { canvases: { workflowAfter: '1h' } });
    for (const task of ['poll', 'retrying']) await pool.warmUp(task);
    broken.break();
    expect(await pool.call('poll', 20)).toBe(0);
    expect(await broken.ejection()).toBeNull();

    const step = () => pool.task('retrying').si();
    const send = () => Promise.all([1, 2, 3, 4].map(async () => (await chain(step(), step()).delay()).get()));
    await expect.poll(() => send().then(broken.ejection), patiently).toMatchObject({ task: 'retrying' });

    await expect.poll(broken.ejection, patiently).toHaveProperty('confirmedMs');
    await broken.ejectUntil(0);
    await expect.poll(broken.ejection, patiently).toMatchObject({ state: 'Probation' });
    await expect.poll(() => pool.call('retrying', 10).then(broken.exitCode), patiently).toBe(0);
  });

  test('that has only one pod restarts the worker after an error listed as fatal, once the running task has ended', async () => {
    const ejection = { fatalErrors: [{ type: 'builtins.RuntimeError', message: 'CUDA error:' }] };
    const pool = await open(runtime, broker, { replicas: 1, concurrency: 2, ejection });
    const { broken } = pool;
    const gate = join(pool.folder, 'gate');
    const held = await pool.task('hold').delay(gate);
    await expect.poll(() => existsSync(gate), patiently).toBe(true);
    broken.break();
    const failures = pool.call('score', 20);
    await expect.poll(pool.shown, patiently).toMatchObject({ state: 'Restarting', reason: 'FatalError' });
    expect(broken.exitCode()).toBeNull();
    rmSync(gate);
    await held.get();
    await expect.poll(broken.exitCode, patiently).toBe(0);
    broken.repair();
    await broken.restart();
    expect(await failures).toBe(1);
  });
});

const disabled = { enabled: false, fatalErrors: [{ message: 'CUDA' }] };
const otherErrors = {
  fatalErrors: [
    { type: 'RuntimeError', message: '$(OTHER)' },
    { type: 'KeyError', message: 'CUDA' },
  ],
};

test.each([
  ['prefork', otherErrors],
  ['TypeScript', disabled],
  ...inFullRun(['prefork', disabled], ['TypeScript', otherErrors]),
] as const)(
  'a %s worker that fails every task stays in service if its pool is configured to ignore those failures: %j',
  async (runtime, ejection) => {
    const { broken, call } = await open(runtime, 'Redis', { replicas: 1, concurrency: 1, ejection });
    broken.break();
    expect(await call('score', 10)).toBe(10);
    expect(await broken.ejection()).toBeNull();
  },
);

test.for(['prefork', 'TypeScript'] as const)(
  "with automatic rollback enabled, a pool's only %s pod stops taking tasks after a few failures instead of failing the whole backlog",
  async (runtime) => {
    const spec = { replicas: 1, concurrency: 1, undoFailingRelease: true };
    const { broken, call } = await open(runtime, 'Redis', spec);
    broken.break();
    const failed = call('score', 30);
    await expect.poll(broken.failures, patiently).toBeGreaterThanOrEqual(5);
    await expect.poll(broken.ejection, patiently).toHaveProperty('pausedUntilMs');
    // Without the pause, the whole backlog would fail in this time.
    await wait(3_000);
    broken.repair();
    expect(await failed).toBeLessThanOrEqual(7);
  },
);
