// A pod takes tasks only while its server is ready. Each worker is a process beside a simulated pod, and the server is
// in this process.
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { forRelease, runPython, withGreenPools } from '../../support/celery/celery.ts';
import { withBroker } from '../../support/connection.ts';
import { readObject } from '../../support/kubernetes/conditions.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startLaunched, type LaunchOptions } from '../../support/launched-celery.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { resultKeysOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { inFullRun } from '../../support/vitest/full-run.ts';
import { startWorker } from '../../support/worker-process.ts';

const tasks = join(import.meta.dirname, 'server-tasks');
const app = join(tasks, 'prompts.py');
const redis = redisFixture();
const rabbit = rabbitFixture();
const patiently = { timeout: 60_000, interval: 200 };
const concurrency = 4;
let cluster: BorrowedCluster;
let operator: RunningOperator;
let labs = 0;

beforeAll(async () => {
  cluster = await borrowCluster();
  operator = await startTestOperator(cluster.chart);
});
afterAll(async () => {
  await operator.stop();
  await cluster.stop();
});

/** Answers a prompt with itself. It crashes on `poison`, refuses `invalid`, and does not answer while `isHolding`. */
async function openModelServer() {
  const state = { isHealthy: true, isHolding: false, prompts: [] as string[], held: [] as ServerResponse[] };
  const server = createServer(({ url = '' }, response) => {
    const prompt = url.slice(1);
    if (prompt === 'health') return void response.writeHead(state.isHealthy ? 200 : 503).end();
    state.prompts.push(prompt);
    if (state.isHolding) state.held.push(response);
    else if (prompt === 'poison') crash();
    else response.writeHead(prompt === 'invalid' ? 400 : 200).end(prompt);
  });
  function crash(): void {
    Object.assign(state, { isHolding: false, held: [] });
    server.close().closeAllConnections();
  }
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  crash();
  onTestFinished(crash);
  return Object.assign(state, { port, crash, start: () => once(server.listen(port, '127.0.0.1'), 'listening') });
}

interface Setup {
  readonly pool: NonNullable<LaunchOptions['pool']> | 'TypeScript';
  readonly broker: 'Redis' | 'RabbitMQ';
  readonly launch?: Partial<LaunchOptions>;
  readonly queue?: object;
}

interface Pod {
  metadata: { name: string; uid: string };
  spec: { nodeName?: string; containers: [{ env: { name: string; value?: string }[] }] };
}

async function openLab({ pool, broker, launch, queue = {} }: Setup) {
  const name = `servers-${(labs += 1)}`;
  const connection = forRelease(
    launch?.release,
    withBroker(redis.connection(labs), broker === 'Redis' ? undefined : rabbit.url),
  );
  const server = await openModelServer();
  const space = await openTestNamespace(cluster.api, name, connection);
  await space.create('TaskQueue', 'default', { queueName: name, ...queue });
  const readinessProbe = { httpGet: { path: '/health', port: server.port }, periodSeconds: 1, failureThreshold: 2 };
  await space.create('WorkerPool', name, {
    queues: ['default'],
    image: 'prompts:1',
    ...(pool !== 'TypeScript' && { runtime: 'Celery', celery: { app: 'prompts' } }),
    concurrency,
    autoscaling: { minReplicas: 1, maxReplicas: 3, tasksPerSlot: 2 },
    sidecars: [{ name: 'model', image: 'model:1', readinessProbe }],
    neededSidecars: ['model'],
  });
  const listPods = async () =>
    ((await cluster.api.expect('GET', `/api/v1/namespaces/${name}/pods`)) as { items: Pod[] }).items;
  const { metadata, spec } = await vi.waitUntil(
    async () => (await listPods()).find((each) => each.spec.nodeName),
    patiently,
  );
  const env = {
    ARPEGGIO_POOL: name,
    ARPEGGIO_POD_NAMESPACE: name,
    ARPEGGIO_POD_NAME: metadata.name,
    ARPEGGIO_SERVERS: spec.containers[0].env.find((each) => each.name === 'ARPEGGIO_SERVERS')?.value ?? '',
    SERVER_PORT: String(server.port),
  };
  const common = { connection, podUid: metadata.uid, concurrency, env };
  const packages = pool === 'prefork' ? {} : { requirements: withGreenPools };
  const worker = await (pool === 'TypeScript'
    ? startWorker({ ...common, tasks, queues: name })
    : startLaunched({ ...common, app, queues: [name], pool, ...packages, ...launch }));
  onTestFinished(({ task }) => {
    if (task.result?.state === 'fail') console.log(worker.output());
    worker.child.kill('SIGKILL');
  });
  const status = async () =>
    ((await readObject(cluster.api, 'WorkerPool', name, name)) as unknown as WorkerPool).status;
  const ready = async () => (await status())?.conditions?.find(({ type }) => type === 'Ready');
  const untilReady = (reason: string) => expect.poll(ready, patiently).toMatchObject({ reason });
  const resultOf = async (id: string): Promise<unknown> =>
    JSON.parse((await resultKeysOf(connection).get(`celery-task-meta-${id}`)) ?? 'null');
  return {
    server,
    space,
    worker,
    listPods,
    status,
    ready,
    untilReady,
    resultOf,
    untilResult: (id: string, result: object) => expect.poll(() => resultOf(id), patiently).toMatchObject(result),
    statusOfRun: async (run: string) => (await readObject(cluster.api, 'Workflow', name, run)).status,
    /** The prompt is also the id of its call. */
    send: (calls: Readonly<Record<string, string>>) =>
      runPython(
        { connection, app },
        `for prompt, task in ${JSON.stringify(calls)}.items():\n  app.send_task(task, [prompt], task_id=prompt, queue='${name}')`,
      ),
  };
}

const onBoth = (setup: Omit<Setup, 'broker'>): Setup[] => [
  { ...setup, broker: 'Redis' },
  { ...setup, broker: 'RabbitMQ' },
];
const keyed = { perKey: { key: { argument: 0 }, maxInFlight: 1 } };

test.for<Setup>([
  { pool: 'prefork', broker: 'RabbitMQ' },
  { pool: 'TypeScript', broker: 'Redis' },
  ...inFullRun<Setup[]>(
    { pool: 'prefork', broker: 'Redis' },
    { pool: 'TypeScript', broker: 'RabbitMQ' },
    ...(['threads', 'gevent', 'asyncio'] as const).flatMap((pool) => onBoth({ pool })),
    ...onBoth({ pool: 'prefork', queue: keyed }),
    { pool: 'TypeScript', broker: 'RabbitMQ', queue: keyed },
    { pool: 'prefork', broker: 'Redis', launch: { attached: true } },
    { pool: 'prefork', broker: 'Redis', launch: { release: '5.2.7' } },
  ),
])(
  'an input that kills the server of a $pool pod on $broker is poison, and its neighbours succeed (case %#)',
  async (setup) => {
    const { server, worker, send, status, ready, untilReady, untilResult, resultOf, listPods } = await openLab(setup);
    await send({ a: 'ask', poison: 'ask', b: 'ask_retrying', c: 'ask', later: 'ask', invalid: 'ask' });
    await expect.poll(status, patiently).toMatchObject({ readyReplicas: 0, slots: { busy: 0, free: 0 } });
    expect(await ready()).toMatchObject({ reason: 'Progressing' });

    server.isHolding = true;
    await server.start();
    await expect.poll(() => server.prompts.toSorted(), patiently).toEqual(['a', 'b', 'c', 'poison']);
    server.crash();
    await untilReady('ServerDown');
    expect((await ready())?.message).toMatch(/takes no tasks until its server model is ready: it refuses connections/);
    expect(await Promise.all(['a', 'b', 'c', 'poison', 'later'].map(resultOf))).not.toContainEqual(
      expect.objectContaining({ status: expect.stringMatching(/FAILURE|RETRY/) as string }),
    );

    const count = (prompt: string): number => server.prompts.filter((each) => each === prompt).length;
    for (const runs of [2, 3, 4]) {
      await server.start();
      await expect.poll(() => count('poison'), patiently).toBe(runs);
      const losses = () => worker.output().match(/\[poison\] is lost|"taskId":"poison".*has lost its server/g);
      await expect.poll(losses, patiently).toHaveLength(runs);
    }
    await server.start();
    const exc_message = [expect.stringMatching(/^server model went down: 3 workers died/) as string];
    await untilResult('poison', { status: 'FAILURE', result: { exc_type: 'PoisonMessage', exc_message } });
    for (const prompt of ['a', 'c', 'later']) await untilResult(prompt, { status: 'SUCCESS', result: prompt });
    await untilResult('b', { status: 'SUCCESS', result: 'b after 0 retries' });
    await untilResult('invalid', { status: 'FAILURE', traceback: expect.stringContaining('HTTP Error 400') as string });
    expect(['a', 'b', 'c', 'poison', 'later', 'invalid'].map(count)).toEqual([2, 2, 2, 4, 1, 1]);
    expect(worker.output()).not.toMatch(/task_failure for (a|b|c|poison)\./);
    await untilReady('Ready');
    expect(await listPods()).toHaveLength(1);
  },
);

test.for<Setup>(inFullRun<Setup[]>(...onBoth({ pool: 'prefork' }), ...onBoth({ pool: 'TypeScript' })))(
  'a $pool pod on $broker takes nothing while its server fails the probe, and repeats no task that must not run twice',
  async (setup) => {
    const { server, space, send, untilReady, ready, untilResult, statusOfRun } = await openLab(setup);
    server.isHolding = true;
    await server.start();
    await send({ slow: 'ask' });
    await expect.poll(() => server.prompts, patiently).toEqual(['slow']);
    server.isHealthy = false;
    await untilReady('ServerDown');
    expect((await ready())?.message).toContain('it fails its probe');
    const early = setup.pool === 'TypeScript' ? [] : ['early'];
    await send(Object.fromEntries(early.map((prompt) => [prompt, 'ask_early'])));
    await space.create('Workflow', 'once', { task: 'ask', args: ['once'], retry: { maxRetries: 3, onLost: 'Fail' } });
    await expect.poll(() => statusOfRun('once'), patiently).toMatchObject({ state: expect.any(String) as string });
    server.held.pop()?.end('slow');
    await untilResult('slow', { status: 'SUCCESS' });
    expect(server.prompts).toEqual(['slow']);

    server.isHealthy = true;
    await expect.poll(() => server.held, patiently).toHaveLength(early.length + 1);
    server.crash();
    await expect.poll(() => statusOfRun('once'), patiently).toMatchObject({ state: 'Failed' });
    expect(JSON.stringify(await statusOfRun('once'))).toContain('server model went down');
    for (const id of early) await untilResult(id, { status: 'FAILURE', result: { exc_type: 'RemoteDisconnected' } });
    await server.start();
    await send({ last: 'ask' });
    await untilResult('last', { status: 'SUCCESS' });
    expect(server.prompts.toSorted()).toEqual([...early, 'last', 'once', 'slow']);
  },
);
