// `async def` tasks in real workers of each pool type. `celery-endings.test.ts` has the endings of the pool `asyncio`.
import { describe, test, vi, type TestContext } from 'vitest';
import { trafficRulesOf } from '#core/resources/task-queue/traffic-rules-of.ts';
import { encodeTrafficRules } from '#core/queues/traffic/traffic-rules.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { CeleryWorkflows } from '../../support/celery/celery-workflows.ts';
import { forRelease, runPython, withGreenPools, withOldestGreenlet } from '../../support/celery/celery.ts';
import { startLocalCelery } from '../../support/celery/local-celery.ts';
import { withBroker } from '../../support/connection.ts';
import { startLaunched, type LaunchOptions } from '../../support/launched-celery.ts';
import { NEWEST_PYTHON, OLDEST_PYTHON } from '../../support/python/interpreters.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerKeysOf, resultKeysOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { inFullRun } from '../../support/vitest/full-run.ts';

const app = new URL('../celery/async_tasks.py', import.meta.url).pathname;
const endingsApp = new URL('../celery/async_endings.py', import.meta.url).pathname;
const redis = redisFixture();
const rabbit = rabbitFixture();
const fullRedis = redisFixture();
const patience = { timeout: 90_000, interval: 100 };
const pythons = {
  [OLDEST_PYTHON]: { pythonVersion: OLDEST_PYTHON, requirements: withOldestGreenlet },
  [NEWEST_PYTHON]: { pythonVersion: NEWEST_PYTHON, requirements: withGreenPools },
};
let databases = 0;

type Kind = Partial<LaunchOptions> & { readonly python: keyof typeof pythons; readonly broker: string };

/** A worker with its own queue and database, and a client of the same Python. */
async function open({ onTestFinished }: TestContext, { python, broker, ...more }: Kind) {
  const db = ++databases;
  const queue = `async-${db}`;
  const amqpUrl = broker === 'RabbitMQ' ? rabbit.url : undefined;
  const options = {
    app,
    connection: forRelease(python === OLDEST_PYTHON ? '5.2.7' : undefined, withBroker(redis.connection(db), amqpUrl)),
    env: { QUEUE: queue },
    ...pythons[python],
  };
  const pod = await startLaunched({ ...options, podUid: queue, queues: [queue], args: ['--without-mingle'], ...more });
  onTestFinished(() => pod.stop(0));
  let log = '';
  for (const stream of [pod.child.stdout, pod.child.stderr])
    stream?.on('data', (chunk: Buffer) => (log += String(chunk)));
  const evaluate = async (expression: string): Promise<unknown> => {
    const source = `import json\nfrom async_tasks import *\n${more.app === endingsApp ? 'from async_endings import *' : ''}\nprint(json.dumps(${expression}))`;
    const printed = await runPython(options, source).catch((error: unknown) => {
      throw new Error(pod.output(), { cause: error });
    });
    return JSON.parse(printed);
  };
  return { ...options, pod, queue, evaluate, client: redis.client({ db }), log: () => log };
}

const basics = {
  loops: 1,
  ordinary: true,
  retries: 2,
  replaced: 3,
  widened: 13,
  mapped: [3, 7],
  failed: ['ValueError', true],
  wrapped: [true, ['own class', false], ['own decorator', false], false, true],
  softLimit: ['SoftTimeLimitExceeded', true],
  softLimitCaught: [2, true],
};
const canvas = {
  chain: [
    { group: [{ task: 'replaced', args: [2] }, { task: 'flaky' }] },
    { task: 'total' },
    { task: 'add', args: [5] },
  ],
};

describe.concurrent.for([
  { python: NEWEST_PYTHON, broker: 'Redis' },
  { python: OLDEST_PYTHON, broker: 'RabbitMQ' },
] as const)('a worker with the `asyncio` execution pool (Python $python, $broker)', (kind) => {
  test('runs a hundred coroutines at once, each with its own task request, and never blocks its event loop', async (context) => {
    const { expect } = context;
    const { evaluate, log } = await open(context, { ...kind, pool: 'asyncio', concurrency: 100 });
    expect(await evaluate('[basics(), among_many(100)]'), log().slice(-6_000)).toEqual([
      basics,
      {
        mixedUp: [],
        threads: expect.toSatisfy((count: number) => count < 50) as number,
        orchestrated: [4, 'SUCCESS', 3, 3, [1, 2]],
        applied: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9],
        hardLimit: ['TimeLimitExceeded', true],
        terminated: ['TaskRevokedError', true],
        waitsOnLoop: [],
        hog: null,
        stubborn: 'TimeLimitExceeded',
        bystander: ['PROGRESS', null, 'TaskRevokedError'],
      },
    ]);
    expect(log().match(/meet\[(\S+)\]: I am \1/g)).toHaveLength(100);
    expect(log()).toMatch(/hog\[\S+\] has blocked the event loop for 2 s, at async_tasks\.py:\d+/);
    expect(log()).toMatch(/stubborn\[\S+\] still runs 5 s after it was cancelled/);
    expect(log()).toMatch(/overrun\[\S+\] has exceeded its time limit of 1 s, but runs in a thread/);
    expect(log().match(/waits for one of the 32 threads/g)).toHaveLength(1);
    expect(log()).not.toMatch(/never awaited|never retrieved|could not handle/);
  });

  test("runs the steps of Workflows, obeys a queue's `perKey` limit, and finishes its tasks before it stops", async (context) => {
    const { expect } = context;
    const worker = await open(context, { ...kind, pool: 'asyncio', concurrency: 10 });
    const { pod, queue, client, connection } = worker;
    const workflows = await CeleryWorkflows.open(connection, queue);
    context.onTestFinished(() => workflows.close());
    expect((await workflows.run(canvas)).result, pod.output()).toBe('10');

    const rules = trafficRulesOf({ perKey: { key: 'kwargs.tenant', maxInFlight: 2 } }) ?? {};
    await brokerKeysOf(connection).hset(new BrokerKeys('').traffic, queue, encodeTrafficRules(rules));
    // The worker reads the rules when it renews its lease.
    const lease = `arp:w:${queue}.1`;
    await brokerKeysOf(connection).del(lease);
    await vi.waitFor(async () => expect(await brokerKeysOf(connection).exists(lease)).toBe(1), patience);
    const send = (names: string) =>
      `[gated.apply_async([n], {'tenant': n[0]}, task_id=n).id for n in '${names}'.split()]`;
    await worker.evaluate(send('a1 a2 a3 b1'));
    const begun = async () => (await client.lrange('begun', 0, -1)).toSorted();
    await vi.waitFor(async () => expect(await begun()).toEqual(['a1', 'a2', 'b1']), patience);

    const stopped = pod.stop(patience.timeout);
    await vi.waitFor(() => expect(pod.output()).toContain('Warm shutdown'), patience);
    await client.set('open', '');
    await stopped;
    const stored = await resultKeysOf(connection).exists(['a1', 'a2', 'b1'].map((id) => `celery-task-meta-${id}`));
    expect([pod.child.exitCode, stored, await begun()], pod.output()).toEqual([0, 3, ['a1', 'a2', 'b1']]);
  });
});

test.concurrent.for([
  { pool: 'prefork', python: OLDEST_PYTHON, broker: 'Redis', stop: 'terminated()', error: 'TaskRevokedError' },
  { pool: 'prefork', python: NEWEST_PYTHON, broker: 'RabbitMQ', stop: 'terminated()', error: 'TaskRevokedError' },
  {
    pool: 'threads',
    python: NEWEST_PYTHON,
    broker: 'Redis',
    stop: 'limited(time_limit=3)',
    error: 'TimeLimitExceeded',
  },
  { pool: 'solo', python: OLDEST_PYTHON, broker: 'Redis', stop: 'limited(time_limit=3)', error: 'TimeLimitExceeded' },
] as const)(
  'a Celery worker runs `async def` tasks on one long-lived event loop ($pool pool, Python $python, $broker)',
  async (kind, context) => {
    const { evaluate, pod } = await open(context, kind);
    context.expect(await evaluate(`[basics(), ${kind.stop}]`), pod.output()).toEqual([basics, [kind.error, true]]);
  },
);

test.concurrent.for<Pick<Kind, 'pool' | 'python'>>([
  { pool: 'prefork', python: NEWEST_PYTHON },
  { pool: 'asyncio', python: OLDEST_PYTHON },
  ...inFullRun(
    { pool: 'prefork', python: OLDEST_PYTHON },
    { pool: 'asyncio', python: NEWEST_PYTHON },
    { pool: 'threads', python: OLDEST_PYTHON },
    { pool: 'threads', python: NEWEST_PYTHON },
    { pool: 'solo', python: OLDEST_PYTHON },
    { pool: 'solo', python: NEWEST_PYTHON },
  ),
])(
  'a Celery worker cancels the coroutines that an ended async task left running, and awaits async hooks ($pool pool, Python $python)',
  async (kind, context) => {
    const { evaluate, log } = await open(context, { ...kind, broker: 'Redis', app: endingsApp, concurrency: 1 });
    const cancelled = ['as_completed', 'gather', 'grandchild', 'wait'];
    const hooked = [null, 'acme', ['started'], true];
    context.expect(await evaluate(`endings('${kind.pool}')`), log().slice(-6_000)).toEqual({
      afterSuccess: [],
      afterFailure: cancelled,
      afterSoftLimit: cancelled,
      afterStop: cancelled,
      survivor: [true, 'RuntimeError', 'PENDING', 'FAILURE'],
      hooks: [hooked, hooked, hooked],
      applied: [0, 1, 2, 'eager', 'sender'],
      softLimits: ['handled'],
      errbackAfterHardLimit: true,
    });
    context.expect(log()).not.toMatch(/never awaited|could not handle|still runs/);
  },
);

test.concurrent.for(['gevent', 'eventlet'] as const)(
  'a Celery worker with the %s pool fails `async def` tasks with an explanation, and runs ordinary tasks',
  async (pool, context) => {
    const { evaluate } = await open(context, { pool, python: NEWEST_PYTHON, broker: 'Redis' });
    const outcomes = await evaluate('[repr(add.delay().get(90, propagate=False)), outcome_of(ordinary.delay())]');
    const refusal = `add is an async def task, which the pool ${pool} cannot run: set spec.celery.pool to asyncio`;
    context.expect(outcomes).toEqual([context.expect.stringContaining(refusal), true]);
  },
);

test.concurrent('with `canvasQueue` set, a canvas that an async task starts is sent to the operator', async (context) => {
  const kind = { pool: 'asyncio', python: NEWEST_PYTHON, broker: 'Redis' } as const;
  const { evaluate, connection, pod } = await open(context, { ...kind, settings: { canvasQueue: 'workflows' } });
  const rules = { isPaused: false, takesCanvases: true };
  await brokerKeysOf(connection).hset(new BrokerKeys('').traffic, 'workflows', encodeTrafficRules(rules));
  const senders = 'send_canvas, send_canvas_from_thread, report_waits';
  const outcomes = await evaluate(`[outcome_of(each.delay()) for each in (${senders})]`);
  context
    .expect([outcomes, await brokerKeysOf(connection).llen('workflows')], pod.output())
    .toEqual([[null, null, []], 2]);
});

test.concurrent('when Redis is full, an async task waits to store its result, even beyond its time limits, without blocking other tasks', async (context) => {
  const connection = forRelease('5.2.7', fullRedis.connection());
  const options = { app, connection, ...pythons[OLDEST_PYTHON] };
  const sending = 'import json, async_tasks; print(json.dumps(async_tasks.send_for_full_redis()))';
  const [waiting, small] = JSON.parse(await runPython(options, sending)) as [string[], string[]];
  const client = fullRedis.client();
  await client.config('SET', 'maxmemory', 1);
  const pod = await startLaunched({ ...options, podUid: 'full', pool: 'asyncio', concurrency: 20 });
  context.onTestFinished(() => pod.stop(0));
  const statesOf = async (ids: readonly string[]) =>
    (await resultKeysOf(connection).mget(ids.map((id) => `celery-task-meta-${id}`))).map(
      (text) => text?.match(/[A-Z]{5,}/)?.[0],
    );
  await context.expect.poll(() => statesOf(small), patience).toEqual(small.map(() => 'SUCCESS'));
  context.expect(await statesOf(waiting)).toEqual(waiting.map(() => undefined));
  await client.config('SET', 'maxmemory', 0);
  await context.expect.poll(() => statesOf(waiting), patience).toEqual(waiting.map(() => 'SUCCESS'));
});

test.concurrent('Django queries in async tasks run concurrently, and their database connections are closed', async (context) => {
  const djangoApp = new URL('../celery/async_django.py', import.meta.url).pathname;
  const options = { app: djangoApp, connection: redis.connection(++databases), ...pythons[NEWEST_PYTHON] };
  const pod = await startLaunched({ ...options, podUid: 'django', pool: 'asyncio', concurrency: 10 });
  context.onTestFinished(() => pod.stop(0));
  const printed = await runPython(options, 'from async_django import report; print(report())');
  context.expect(printed, pod.output()).toBe('5 opened, 0 open');
});

test.concurrent('the local runner `arpeggio run` awaits `async def` tasks', async ({ expect, onTestFinished }) => {
  const connection = redis.connection();
  const local = await startLocalCelery({ app, connection, concurrency: 1 });
  onTestFinished(() => local.stop());
  const workflows = CeleryWorkflows.overLocal(connection, local);
  onTestFinished(() => workflows.close());
  expect((await workflows.run(canvas)).result, local.output()).toBe('10');
  const limited = await workflows.run({ task: 'linger', args: [true], softTimeLimit: '3s' });
  expect(limited.result, local.output()).toBe('2');
});
