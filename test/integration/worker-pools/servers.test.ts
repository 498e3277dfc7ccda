// A worker takes tasks only while the server of its pod is ready. The server is in this process.
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { onLostHeader } from '#core/celery/task-message.ts';
import { encodeTrafficRules } from '#core/queues/traffic/traffic-rules.ts';
import { trafficRulesOf } from '#core/resources/task-queue/traffic-rules-of.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { serverCheckOf } from '#operator/desired/servers.ts';
import { forRelease, runPython, withGreenPools } from '../../support/celery/celery.ts';
import { withBroker } from '../../support/connection.ts';
import { startLaunched, type LaunchOptions } from '../../support/launched-celery.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerKeysOf, resultKeysOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { inFullRun } from '../../support/vitest/full-run.ts';
import { startWorker } from '../../support/worker-process.ts';

const tasks = join(import.meta.dirname, 'server-tasks');
const app = join(tasks, 'prompts.py');
const redis = redisFixture();
const rabbit = rabbitFixture();
const patiently = { timeout: 60_000, interval: 100 };
let labs = 0;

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
  readonly isKeyed?: boolean;
}

async function openLab({ pool, broker, launch, isKeyed }: Setup) {
  const name = `servers-${(labs += 1)}`;
  const connection = forRelease(
    launch?.release,
    withBroker(redis.connection(labs), broker === 'Redis' ? undefined : rabbit.url),
  );
  const keys = brokerKeysOf(connection);
  const rules = encodeTrafficRules(trafficRulesOf({ perKey: { key: 'args[0]', maxInFlight: 1 } }) ?? {});
  if (isKeyed) await keys.hset(new BrokerKeys('').traffic, name, rules);
  const server = await openModelServer();
  const readinessProbe = { httpGet: { path: '/health', port: server.port }, periodSeconds: 1, failureThreshold: 2 };
  const checks = [serverCheckOf({ name: 'model', readinessProbe })];
  const env = { ARPEGGIO_SERVERS: JSON.stringify(checks), SERVER_PORT: String(server.port) };
  const common = { connection, podUid: name, concurrency: 4, env };
  const packages = pool === 'prefork' ? {} : { requirements: withGreenPools };
  const worker = await (pool === 'TypeScript'
    ? startWorker({ ...common, tasks, queues: name })
    : startLaunched({ ...common, app, queues: [name], pool, ...packages, ...launch }));
  onTestFinished(({ task }) => {
    if (task.result?.state === 'fail') console.log(worker.output());
    worker.child.kill('SIGKILL');
  });
  // `worker.output()` has only the end.
  const printed: Buffer[] = [];
  for (const stream of [worker.child.stdout, worker.child.stderr])
    stream?.on('data', (chunk: Buffer) => printed.push(chunk));
  const lease = async (): Promise<unknown> => JSON.parse((await keys.get(`arp:w:${name}.1`)) ?? '{}');
  const resultOf = async (id: string): Promise<unknown> =>
    JSON.parse((await resultKeysOf(connection).get(`celery-task-meta-${id}`)) ?? '{}');
  return {
    server,
    output: () => Buffer.concat(printed).toString(),
    keys,
    resultOf,
    untilLease: (report: object) => expect.poll(lease, patiently).toMatchObject(report),
    untilResult: (id: string, result: object) => expect.poll(() => resultOf(id), patiently).toMatchObject(result),
    /** The prompt is also the id of its call. */
    send: (calls: Readonly<Record<string, string>>, headers = {}) =>
      runPython(
        { connection, app },
        `for prompt, task in ${JSON.stringify(calls)}.items():
  app.send_task(task, [prompt], task_id=prompt, queue='${name}', headers=${JSON.stringify(headers)})`,
      ),
  };
}

const onBoth = (setup: Omit<Setup, 'broker'>): Setup[] => [
  { ...setup, broker: 'Redis' },
  { ...setup, broker: 'RabbitMQ' },
];

test.for<Setup>([
  { pool: 'prefork', broker: 'RabbitMQ' },
  { pool: 'TypeScript', broker: 'Redis' },
  ...inFullRun<Setup[]>(
    { pool: 'prefork', broker: 'Redis' },
    { pool: 'TypeScript', broker: 'RabbitMQ' },
    ...(['threads', 'gevent', 'asyncio'] as const).flatMap((pool) => onBoth({ pool })),
    ...onBoth({ pool: 'prefork', isKeyed: true }),
    { pool: 'TypeScript', broker: 'RabbitMQ', isKeyed: true },
    { pool: 'prefork', broker: 'Redis', launch: { attached: true } },
    { pool: 'prefork', broker: 'Redis', launch: { release: '5.2.7' } },
  ),
])(
  'an input that kills the server of a $pool pod on $broker is poison, and its neighbours succeed (case %#)',
  async (setup) => {
    const { server, output, keys, send, untilLease, untilResult, resultOf } = await openLab(setup);
    await send({ a: 'ask', poison: 'ask', b: 'ask_retrying', c: 'ask' });
    await untilLease({ room: 0, downServer: { name: 'model', isStarting: true } });

    server.isHolding = true;
    await server.start();
    await expect.poll(() => server.prompts.toSorted(), patiently).toEqual(['a', 'b', 'c', 'poison']);
    await send({ later: 'ask', invalid: 'ask' });
    server.crash();
    await untilLease({ room: 0, downServer: { name: 'model', refuses: true, isStarting: false } });
    const stored = await Promise.all(['a', 'b', 'c', 'poison', 'later'].map(resultOf));
    expect(JSON.stringify(stored)).not.toMatch(/FAILURE|RETRY/);

    const losses = () => output().match(/\[poison\] is lost|"taskId":"poison".*has lost its server/g);
    for (const runs of [2, 3, 4]) {
      await server.start();
      await expect.poll(losses, patiently).toHaveLength(runs);
    }
    await server.start();
    const exc_message = [expect.stringMatching(/^server model went down: 3 workers died/) as string];
    await untilResult('poison', { status: 'FAILURE', result: { exc_type: 'PoisonMessage', exc_message } });
    for (const prompt of ['a', 'c', 'later']) await untilResult(prompt, { status: 'SUCCESS', result: prompt });
    await untilResult('b', { status: 'SUCCESS', result: 'b after 0 retries' });
    await untilResult('invalid', { status: 'FAILURE', traceback: expect.stringMatching(/HTTP ?Error/) as string });
    const count = (prompt: string): number => server.prompts.filter((each) => each === prompt).length;
    expect(['a', 'b', 'c', 'poison', 'later', 'invalid'].map(count)).toEqual([2, 2, 2, 4, 1, 1]);
    expect(output()).not.toMatch(/task_failure for (a|b|c|poison)\./);
    expect(await keys.llen(new BrokerKeys('').deadLetters(`servers-${labs}`))).toBeGreaterThan(0);
  },
);

test.for<Setup>([
  { pool: 'prefork', broker: 'Redis' },
  ...inFullRun<Setup[]>({ pool: 'prefork', broker: 'RabbitMQ' }, ...onBoth({ pool: 'TypeScript' })),
])(
  'a $pool pod on $broker takes nothing while its server fails the probe, and repeats no task that must not run twice',
  async (setup) => {
    const { server, send, untilLease, untilResult } = await openLab(setup);
    server.isHolding = true;
    await server.start();
    await send({ slow: 'ask' });
    await expect.poll(() => server.prompts, patiently).toEqual(['slow']);
    server.isHealthy = false;
    await untilLease({ room: 1, downServer: { refuses: false } });
    const early = setup.pool === 'TypeScript' ? [] : ['early'];
    await send(Object.fromEntries(early.map((prompt) => [prompt, 'ask_early'])));
    await send({ once: 'ask' }, { [onLostHeader]: 'Fail' });
    server.held.pop()?.end('slow');
    await untilResult('slow', { status: 'SUCCESS' });
    await untilLease({ room: 0 });
    expect(server.prompts).toEqual(['slow']);

    server.isHealthy = true;
    await expect.poll(() => server.held, patiently).toHaveLength(early.length + 1);
    server.crash();
    const exc_message = ['server model went down, and retry.onLost is Fail'];
    await untilResult('once', { status: 'FAILURE', result: { exc_type: 'WorkerLostError', exc_message } });
    for (const id of early) await untilResult(id, { status: 'FAILURE', result: { exc_type: 'RemoteDisconnected' } });
    await server.start();
    await send({ last: 'ask' });
    await untilResult('last', { status: 'SUCCESS' });
    expect(server.prompts.toSorted()).toEqual([...early, 'last', 'once', 'slow']);
  },
);
