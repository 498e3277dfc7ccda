// `spec.throttle` with real workers and brokers, and a local API that refuses each prompt as often as its URL says.
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFailed, test } from 'vitest';
import { stringifyJson } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { onLostHeader, type TaskMessageDraft } from '#core/celery/task-message.ts';
import { trafficRulesOf } from '#core/resources/task-queue/traffic-rules-of.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { RedisBroker } from '#io/brokers/redis/redis-broker.ts';
import { CeleryWorkflows } from '../../support/celery/celery-workflows.ts';
import { withGreenPools } from '../../support/celery/celery.ts';
import { withBroker, type TestConnection } from '../../support/connection.ts';
import { startLaunched, type LaunchOptions } from '../../support/launched-celery.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerKeysOf, brokerOf, resultKeysOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { inFullRun } from '../../support/vitest/full-run.ts';
import { startWorker } from '../../support/worker-process.ts';

const redis = redisFixture();
const rabbit = rabbitFixture();
const within = { timeout: 90_000 };
const fileOf = (name: string): string => new URL(`throttle-tasks/${name}`, import.meta.url).pathname;

let requests: { readonly prompt: string; readonly atMs: number; readonly size: number }[] = [];
const requestsOf = (prompt: string) => requests.filter((each) => each.prompt === prompt);
const api = createServer(({ url = '' }, response) => {
  const query = new URL(url, 'http://api').searchParams;
  const prompt = query.get('prompt') ?? '';
  const isRefused = requestsOf(prompt).length < Number(query.get('refusals'));
  requests.push({ prompt, atMs: Date.now(), size: Number(query.get('size')) });
  response.writeHead(isRefused ? 429 : 200, { 'Retry-After': query.get('wait') ?? '1' }).end('ok');
});
api.keepAliveTimeout = 0;
const urlOf = (prompt: string, refusals = 0, wait = 1): string =>
  `http://127.0.0.1:${(api.address() as AddressInfo).port}/?prompt=${prompt}&refusals=${refusals}&wait=${wait}`;
const msBetween = (first: string, second: string, nth = 0): number =>
  (requestsOf(second)[nth]?.atMs ?? 0) - (requestsOf(first)[0]?.atMs ?? Infinity);

beforeAll(() => once(api.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => void api.close());
beforeEach(() => void (requests = []));

interface Row {
  readonly broker: 'Redis' | 'RabbitMQ';
  readonly kind: 'TypeScript' | NonNullable<LaunchOptions['pool']>;
  readonly options?: Partial<LaunchOptions>;
}

const queueSpecs = {
  plain: { throttle: {} },
  brief: { throttle: { maxPause: '100ms' } },
  keyed: { throttle: { maxPause: '2s' }, perKey: { key: 'args[1]' } },
  tenants: { throttle: {}, perKey: { key: 'args[1]' } },
  unthrottled: {},
};
type QueueName = keyof typeof queueSpecs;

describe.each<Row>([
  { broker: 'Redis', kind: 'TypeScript' },
  { broker: 'RabbitMQ', kind: 'prefork' },
  ...inFullRun<Row[]>(
    { broker: 'Redis', kind: 'prefork' },
    { broker: 'RabbitMQ', kind: 'TypeScript' },
    { broker: 'Redis', kind: 'asyncio', options: { requirements: withGreenPools } },
    { broker: 'RabbitMQ', kind: 'gevent', options: { requirements: withGreenPools } },
    { broker: 'Redis', kind: 'threads', options: { release: '5.2.7' } },
  ),
])('with a $kind worker on $broker', ({ broker, kind, options }) => {
  const suffix = randomUUID().slice(0, 8);
  const wireNameOf = (queue: string): string => `${queue}-${suffix}`;
  const queues = Object.keys(queueSpecs).map(wireNameOf);
  let connection: TestConnection;
  let records: RedisBroker;
  let transport: ReturnType<typeof openAmqp> | undefined;
  let worker: { output(): string; stop(): Promise<unknown> };

  beforeAll(async () => {
    connection = withBroker(redis.connection(), broker === 'Redis' ? undefined : rabbit.url);
    // Celery 5.2 has no prefix for results.
    if (options?.release !== undefined) connection = { ...connection, resultKeyPrefix: '' };
    records = new RedisBroker(brokerOf(connection));
    const specs = Object.entries(queueSpecs);
    await records.setRules(new Map(specs.map(([queue, spec]) => [wireNameOf(queue), trafficRulesOf(spec)])));
    transport = broker === 'Redis' ? undefined : openAmqp({ address: rabbit.address, name: 'test' });
    // A quorum queue that drops a message when it is requeued for the third time.
    await transport?.prepare({ queue: wireNameOf('brief'), type: 'quorum', arguments: { 'x-delivery-limit': 2 } });
    const pod = { connection, podUid: suffix, concurrency: 2 };
    if (kind === 'TypeScript') {
      const started = await startWorker({ ...pod, tasks: fileOf('tasks.ts'), queues: queues.join(',') });
      worker = { output: started.output, stop: () => started.stop('SIGTERM') };
    } else worker = await startLaunched({ ...pod, ...options, app: fileOf('hosted_api.py'), pool: kind, queues });
    for (const queue of queues) if (!queue.startsWith('brief')) await transport?.prepare({ queue });
  });
  afterAll(async () => {
    await worker.stop();
    await transport?.close();
  });
  beforeEach(async () => {
    onTestFailed(() => console.error(worker.output().slice(-6_000), requests));
    await brokerKeysOf(connection).del(stateKeyOf('plain'));
  });

  const stateKeyOf = (queue: QueueName): string => `arp:traffic:throttled:${wireNameOf(queue)}`;
  const untilThrottled = (queue: QueueName) =>
    expect.poll(() => brokerKeysOf(connection).exists(stateKeyOf(queue)), within).toBe(1);

  async function send(name: QueueName, task: string, calls: unknown[][], more: Partial<TaskMessageDraft> = {}) {
    const queue = wireNameOf(name);
    const ids = calls.map(() => randomUUID());
    const publications = ids.map((id, at) => {
      const texts = { argsText: stringifyJson(calls[at]), kwargsText: stringifyJson({}) };
      return { queue, priority: 0, text: encodeTaskMessage({ id, task, queue, deliveryTag: id, ...texts, ...more }) };
    });
    await (transport ?? records).publish(publications);
    return ids;
  }

  async function endsOf(ids: readonly string[]): Promise<readonly unknown[]> {
    const read = async (id: string) => {
      const text = await resultKeysOf(connection).get(`celery-task-meta-${id}`);
      const { status, result } = JSON.parse(text ?? '{}') as { status?: string; result?: unknown };
      return status === 'SUCCESS' ? result : ['FAILURE', 'REVOKED'].find((each) => each === status);
    };
    await expect.poll(() => Promise.all(ids.map(read)), within).not.toContain(undefined);
    return Promise.all(ids.map(read));
  }

  test.each([
    ['an HTTP error', 'ask', 'ok'],
    ['an error that the task would retry, and uses no retry', 'ask_with_retries', 0],
    ['TooManyRequests', 'ask_explicitly', 'ok'],
  ])('a call and its queue wait for Retry-After after %s', async (_case, task, result) => {
    const refused = await send('plain', task, [[urlOf('refused', 1)]]);
    await untilThrottled('plain');
    const later = await send('plain', 'ask', [[urlOf('later')]]);
    expect(await endsOf([...refused, ...later])).toEqual([result, 'ok']);
    expect(msBetween('refused', 'refused', 1)).toBeGreaterThanOrEqual(1_000);
    expect(msBetween('refused', 'later')).toBeGreaterThanOrEqual(1_000);
  });

  test('a call that is always refused ends with its error while others succeed', async () => {
    const oversized = await send('brief', 'ask', [[urlOf('oversized', 99)]]);
    for (const times of [1, 2]) {
      await expect.poll(() => requestsOf('oversized').length, within).toBeGreaterThanOrEqual(times);
      expect(await endsOf(await send('brief', 'ask', [[urlOf('small')]]))).toEqual(['ok']);
    }
    expect(await endsOf(oversized)).toEqual(['FAILURE']);
    expect(requestsOf('oversized').length).toBeGreaterThan(5);
  });

  test('a call that must not run twice keeps its error, and pauses the queue', async () => {
    const headers = new Map([[onLostHeader, stringifyJson('Fail')]]);
    const call = [[urlOf('once', 1)]];
    const ids = await (kind === 'TypeScript'
      ? send('plain', 'ask', call, { headers })
      : send('plain', 'ask_once', call));
    expect(await endsOf(ids)).toEqual(['FAILURE']);
    await endsOf(await send('plain', 'ask', [[urlOf('later')]]));
    expect(msBetween('once', 'later')).toBeGreaterThanOrEqual(1_000);
  });

  test('only the key of a refused call waits, until throttle is removed', async () => {
    const [waiting = ''] = await send('tenants', 'ask', [[urlOf('first', 1, 600), 'acme']]);
    await untilThrottled('tenants');
    await send('tenants', 'ask', [[urlOf('second'), 'acme']]);
    expect(await endsOf(await send('tenants', 'ask', [[urlOf('other'), 'globex']]))).toEqual(['ok']);
    expect(requests.map(({ prompt }) => prompt)).toEqual(['first', 'other']);
    await records.setRules(new Map([[wireNameOf('tenants'), trafficRulesOf({ perKey: { key: 'args[1]' } })]]));
    expect(await endsOf([waiting])).toEqual(['ok']);
  });

  test('a call of a key runs after its second refusal, for which it has waited alone', async () => {
    expect(await endsOf(await send('keyed', 'ask', [[urlOf('twice', 2), 'acme']]))).toEqual(['ok']);
    expect(msBetween('twice', 'twice', 2)).toBeGreaterThanOrEqual(2_500);
  });

  test('a refused call does not run after its expires', async () => {
    const expires = new Date(Math.ceil(Date.now() / 1_000) * 1_000 + 2_000).toISOString();
    expect(await endsOf(await send('plain', 'ask', [[urlOf('late', 1, 3)]], { expires }))).toEqual(['REVOKED']);
    expect(requests.length).toBeLessThanOrEqual(1);
  });

  test('a refused batch returns whole, and is halved when it is refused again', async () => {
    const calls = Array.from({ length: 4 }, () => [urlOf('batch', 2)]);
    expect(await endsOf(await send('plain', 'ask_many', calls))).toEqual(['ok', 'ok', 'ok', 'ok']);
    expect(requests.slice(0, 3).map(({ size }) => size)).toEqual([4, 4, 2]);
    expect(msBetween('batch', 'batch', 2)).toBeGreaterThanOrEqual(2_000);
  });

  test('a step is throttled without a retry, and without throttle its retry waits for Retry-After', async () => {
    const workflows = await CeleryWorkflows.open(connection, wireNameOf('plain'));
    try {
      const retry = { maxRetries: 1, backoff: '1ms' };
      const retried = { task: 'ask', args: [urlOf('retried', 1, 2)], queue: wireNameOf('unthrottled'), retry };
      const { result } = await workflows.run({ group: [{ task: 'ask', args: [urlOf('step', 2)] }, retried] });
      expect(JSON.parse(result)).toEqual(['ok', 'ok']);
      expect(msBetween('retried', 'retried', 1)).toBeGreaterThanOrEqual(1_900);
    } finally {
      workflows.close();
    }
  });
});
