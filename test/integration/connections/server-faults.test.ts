// What a TaskQueue, its WorkerPool, `why` and `doctor` say while a server or one pod misbehaves, and afterwards.
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, test, vi, type ExpectStatic } from 'vitest';
import { findTroubles } from '#core/reports/why/doctor/troubles.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import { whyQueue } from '#core/reports/why/queues/why-queue.ts';
import { conditionOf, type ObservedPool, type ObservedQueue } from '#core/reports/why/why.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { freePort } from '../../../tools/cluster/free-port.ts';
import { withAccount, withBroker, withPort, type TestConnection } from '../../support/connection.ts';
import { readObject } from '../../support/kubernetes/conditions.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { openFaultyProxy, type FaultyProxy } from '../../support/network/faulty-proxy.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { startRedis, type RunningRedis } from '../../support/redis.ts';
import { restartLoading, slowLoadSettings } from '../../support/redis/loading-redis.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { inFullRun } from '../../support/vitest/full-run.ts';
import { probeReadiness, startWorker } from '../../support/worker-process.ts';

const rabbit = rabbitFixture();
const within = { timeout: 90_000, interval: 500 };
const closers: (() => unknown)[] = [];
let cluster: BorrowedCluster;
let operator: RunningOperator;
let count = 0;

beforeAll(async () => {
  cluster = await borrowCluster();
  operator = await startTestOperator(cluster.chart);
});
afterAll(async () => {
  await operator.stop();
  for (const close of closers.toReversed()) await close();
  await cluster.stop();
});

/** A queue `jobs` with a pool `work`, in a namespace of its own. */
async function openLab(connection: TestConnection, minReplicas: number) {
  const namespace = `server-faults-${(count += 1)}`;
  const space = await openTestNamespace(cluster.api, namespace, connection);
  await space.create('TaskQueue', 'jobs', {});
  const autoscaling = { minReplicas, maxReplicas: 5 };
  await space.create('WorkerPool', 'work', { queues: ['jobs'], concurrency: 4, autoscaling });
  const look = async () => {
    const queue = (await readObject(cluster.api, 'TaskQueue', namespace, 'jobs')) as unknown as ObservedQueue;
    const pool = (await readObject(cluster.api, 'WorkerPool', namespace, 'work')) as unknown as ObservedPool;
    const context = { queues: [queue], pools: [pool] };
    return {
      queue: conditionOf(queue, 'Ready'),
      pool: conditionOf(pool, 'Ready'),
      replicas: pool.status?.replicas,
      whyQueue: whyQueue(queue, context).sentence,
      whyPool: whyPool(pool, context).sentence,
      doctor: findTroubles(context).map(({ why }) => why.sentence),
    };
  };
  const untilHealthy = (expect: ExpectStatic) =>
    expect.poll(look, within).toMatchObject({ queue: { reason: 'Ready' }, pool: { status: 'True' }, doctor: [] });
  return { space, look, untilHealthy };
}

async function startProxied(port: number): Promise<FaultyProxy> {
  const proxy = await openFaultyProxy(port);
  closers.push(() => proxy.close());
  return proxy;
}

async function startServer(): Promise<RunningRedis> {
  const server = await startRedis({ settings: slowLoadSettings });
  closers.push(() => server.stop());
  return server;
}

function throughProxy(connection: TestConnection, { port }: FaultyProxy): TestConnection {
  return { ...connection, broker: withPort(connection.broker, port), results: withPort(connection.results, port) };
}

interface Servers {
  readonly server: RunningRedis;
  readonly proxy: FaultyProxy;
  readonly admin: Redis;
}

interface Fault {
  readonly is: string;
  readonly onRabbit?: boolean;
  readonly reason: string;
  readonly says: string;
  /** Resolves to a function that ends the fault. */
  readonly begin: (servers: Servers) => Promise<() => unknown>;
}

const silence = ({ proxy }: Servers, isOn: boolean): void => {
  proxy.silenceNew(isOn);
  if (isOn) proxy.silence();
};
const untilUndone =
  (command: readonly [string, ...string[]], undo: readonly [string, ...string[]]): Fault['begin'] =>
  async ({ admin }) => {
    await admin.call(...command);
    return () => admin.call(...undo);
  };
const noReplicas = untilUndone(
  ['CONFIG', 'SET', 'min-replicas-to-write', '1'],
  ['CONFIG', 'SET', 'min-replicas-to-write', '0'],
);
const frozen: Fault['begin'] = (servers) => {
  silence(servers, true);
  return Promise.resolve(() => silence(servers, false));
};
const notResponding = 'accepts connections but does not respond';

const faults: readonly Fault[] = [
  {
    is: 'loading',
    reason: 'BrokerUnreachable',
    says: 'is still loading its data',
    begin: ({ server }) => restartLoading(server),
  },
  { is: 'frozen', reason: 'BrokerUnreachable', says: notResponding, begin: frozen },
  { is: 'frozen beside RabbitMQ', onRabbit: true, reason: 'ResultsUnreachable', says: notResponding, begin: frozen },
  {
    is: 'blocked by a script',
    reason: 'BrokerUnreachable',
    says: 'is blocked by a long script',
    begin: async ({ admin, server }) => {
      await admin.config('SET', 'lua-time-limit', '100');
      const runner = new Redis(server.url);
      const script = runner.eval('while true do end', 0).catch(() => runner.disconnect());
      return () => Promise.all([admin.script('KILL'), script]);
    },
  },
  ...inFullRun<readonly Fault[]>(
    {
      is: 'paused for writes',
      reason: 'BrokerUnreachable',
      says: notResponding,
      begin: untilUndone(['CLIENT', 'PAUSE', '300000', 'WRITE'], ['CLIENT', 'UNPAUSE']),
    },
    {
      is: 'a replica',
      reason: 'WritesRefused',
      says: 'is a read-only replica',
      begin: untilUndone(['REPLICAOF', '127.0.0.1', '0'], ['REPLICAOF', 'NO', 'ONE']),
    },
    {
      is: 'short of replicas beside RabbitMQ',
      onRabbit: true,
      reason: 'WritesRefused',
      says: 'rejects writes because it has fewer',
      begin: noReplicas,
    },
  ),
];

describe.concurrent('resource statuses, `kubectl arpeggio why` and `kubectl arpeggio doctor` name the failing server and the cause', () => {
  test.for(faults)(
    'while Redis is $is',
    { timeout: 300_000 },
    async ({ onRabbit, reason, says, begin }, { expect }) => {
      const server = await startServer();
      const proxy = await startProxied(server.port);
      const admin = new Redis(server.url, { lazyConnect: true });
      closers.push(() => admin.disconnect());
      const connection = withBroker(
        throughProxy(server.connection(), proxy),
        onRabbit === true ? rabbit.url : undefined,
      );
      const { look, untilHealthy } = await openLab(connection, 0);
      await untilHealthy(expect);
      const end = await begin({ server, proxy, admin });
      const text = `${onRabbit === true ? 'results' : 'broker'}: the Redis at 127.0.0.1:${proxy.port} ${says}`;
      const names = expect.stringContaining(text) as string;
      await expect.poll(look, within).toMatchObject({
        queue: { status: 'False', reason, message: names },
        pool: { status: 'False', reason: 'ConnectionNotReady', message: names },
        whyQueue: names,
        whyPool: names,
        doctor: [names],
      });
      await end();
      await untilHealthy(expect);
    },
  );

  test(
    'while one worker pod that is running a task is disconnected from Redis',
    { timeout: 400_000 },
    async ({ expect }) => {
      const server = await startServer();
      const proxy = await startProxied(server.port);
      const { space, look, untilHealthy } = await openLab(server.connection(), 1);
      const pod = await runFirstPod(space.name, throughProxy(server.connection(), proxy));
      await untilHealthy(expect);
      await space.create('Workflow', 'long', { task: 'slow', args: [600_000], queue: 'jobs' });
      await expect.poll(() => space.workflowStatus('long'), within).toMatchObject({ steps: [{ state: 'Running' }] });

      proxy.silenceNew(true);
      proxy.silence();
      const text = new RegExp(
        `pod ${pod} .* has not reported to the Redis at 127.0.0.1:${server.port} .* keeps its 1 task`,
      );
      const names = expect.stringMatching(text) as string;
      const pool = { status: 'False', reason: 'WorkerUnresponsive', message: names };
      await expect
        .poll(look, within)
        .toMatchObject({ pool, replicas: 1, whyQueue: names, whyPool: names, doctor: [names] });
      await space.create('Workflow', 'next', { task: 'slow', args: [1], queue: 'jobs' });
      await expect.poll(look, within).toMatchObject({ replicas: 2 });

      proxy.silenceNew(false);
      await expect.poll(() => space.workflowStatus('next'), within).toMatchObject({ state: 'Succeeded' });
      await expect.poll(async () => (await look()).pool?.reason, within).not.toBe('WorkerUnresponsive');
      expect(await space.workflowStatus('long')).toMatchObject({ steps: [{ state: 'Running' }] });
    },
  );

  test.for([
    { runtime: 'Celery', lacks: 'RabbitMQ' },
    { runtime: 'TypeScript', lacks: 'results Redis' },
    ...inFullRun({ runtime: 'TypeScript', lacks: 'RabbitMQ' }, { runtime: 'Celery', lacks: 'results Redis' }),
  ])(
    'while a $runtime pod is disconnected only from the $lacks',
    { timeout: 400_000 },
    async ({ runtime, lacks }, { expect }) => {
      const own = (await startServer()).connection();
      const key = lacks === 'RabbitMQ' ? 'broker' : 'results';
      const connection =
        key === 'broker'
          ? withBroker(own, rabbit.url)
          : { ...own, results: (await startServer()).connection().results };
      const { port } = new URL(connection[key]);
      const proxy = await startProxied(Number(port));
      const { space, look, untilHealthy } = await openLab(connection, 1);
      const pod = await runFirstPod(
        space.name,
        { ...connection, [key]: withPort(connection[key], proxy.port) },
        runtime,
      );
      await untilHealthy(expect);

      proxy.silenceNew(true);
      proxy.silence();
      const names = expect.stringMatching(`pod ${pod} .* no connection to the ${lacks} at \\S+:${port} `) as string;
      await expect
        .poll(look, within)
        .toMatchObject({ pool: { reason: 'WorkerUnresponsive', message: names }, whyPool: names, doctor: [names] });
      proxy.silenceNew(false);
      await untilHealthy(expect);
    },
  );

  test('while Redis refuses only the results that a worker writes', { timeout: 300_000 }, async ({ expect }) => {
    const server = await startServer();
    const connection = server.connection();
    const admin = new Redis(server.url);
    closers.push(() => admin.disconnect());
    const { space, look, untilHealthy } = await openLab(connection, 1);
    await admin.call('ACL', 'SETUSER', 'worker', 'on', '>pw', '~*arp:*', 'allchannels', '+@all');
    const pod = await runFirstPod(space.name, { ...connection, results: withAccount(connection.results, 'worker:pw') });
    await space.create('Workflow', 'refused', { task: 'add', args: [1], queue: 'jobs' });
    const text = `the Redis at 127.0.0.1:${server.port} refuses a write of the worker in pod ${pod} (server reply: `;
    const names = expect.stringContaining(text) as string;
    await expect
      .poll(look, within)
      .toMatchObject({ pool: { reason: 'WorkerWriteRefused' }, whyPool: names, doctor: [names] });
    await admin.call('ACL', 'SETUSER', 'worker', 'allkeys');
    await untilHealthy(expect);
  });
});

/** Starts a worker for the pool's simulated pod, and resolves to the pod's name. */
async function runFirstPod(namespace: string, connection: TestConnection, runtime = 'TypeScript'): Promise<string> {
  const { name, uid: podUid } = await vi.waitFor(() => firstPodOf(namespace), within);
  const tasks = join(REPOSITORY, 'test', 'integration', 'tasks');
  const app = join(REPOSITORY, 'test', 'integration', 'celery', 'silent_connections.py');
  if (runtime === 'Celery') {
    const env = { NOTES_URL: connection.results, OWN_SETTINGS: '{"task_default_queue":"jobs"}' };
    const pod = await startLaunched({
      app,
      connection,
      queues: ['jobs'],
      podUid,
      env,
    });
    closers.push(() => pod.stop(0));
  } else {
    const port = await freePort();
    const env = { ARPEGGIO_HEALTH_PORT: String(port) };
    const worker = await startWorker({ connection, tasks, queues: 'jobs', concurrency: 4, podUid, env });
    closers.push(() => worker.stop('SIGKILL'));
    // A simulated pod is always ready, so the test waits for the probe as a kubelet would.
    await vi.waitUntil(async () => (await probeReadiness(port)) === 200, within);
  }
  return name;
}

async function firstPodOf(namespace: string): Promise<{ readonly name: string; readonly uid: string }> {
  const path = `/api/v1/namespaces/${namespace}/pods`;
  const { items } = (await cluster.api.expect('GET', path)) as { items: { metadata: { name: string; uid: string } }[] };
  if (items[0] === undefined) throw new Error('the pool has no pod');
  return items[0].metadata;
}
