import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { inFullRun } from '../../support/vitest/full-run.ts';
import type { TrafficRules } from '#core/queues/traffic/traffic-rules.ts';
import { RedisBroker } from '#io/brokers/redis/redis-broker.ts';
import { withBroker } from '../../support/connection.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { forRelease, runPython, type CeleryRelease } from '../../support/celery/celery.ts';
import { startLaunched, type LaunchOptions } from '../../support/launched-celery.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { brokerKeysOf, brokerOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const app = new URL('../celery/pods.py', import.meta.url).pathname;
const server = redisFixture();
const rabbit = rabbitFixture();
const pods: BoundProcess[] = [];
let count = 0;
const until = (check: () => Promise<void>): Promise<void> => vi.waitFor(check, { timeout: 90_000, interval: 20 });

beforeEach(() => server.client().flushall());
afterEach(async () => {
  await Promise.all(pods.splice(0).map((pod) => pod.stop(0)));
});

async function labOn(
  place: 'Redis' | 'RabbitMQ',
  release: CeleryRelease,
  pool: LaunchOptions['pool'],
  rules: TrafficRules,
) {
  const queue = `ruled${(count += 1)}`;
  const free = `${queue}-free`;
  const client = server.client();
  const connection = forRelease(release, withBroker(server.connection(), place === 'Redis' ? undefined : rabbit.url));
  const broker = new RedisBroker(brokerOf(connection));
  const setRules = (next?: TrafficRules): Promise<void> => broker.setRules(new Map([[queue, next]]));
  await setRules(rules);
  const start = async (podUid: string): Promise<void> => {
    const options = { app, connection, podUid, release, ...(pool === undefined ? {} : { pool }) };
    pods.push(await startLaunched({ ...options, concurrency: 2, queues: [queue, free] }));
  };
  const send = async (task: string, ids: readonly string[], to = queue): Promise<void> => {
    const lines = ids.map((id) => `app.send_task('${task}', ['${id}'], task_id='${id}', queue='${to}')`);
    await runPython(
      { app, connection },
      [`app.conf.broker_write_url = '${rabbit.url}'`, ...lines].slice(place === 'Redis' ? 1 : 0).join('\n'),
    );
  };
  const begun = (): Promise<string[]> => client.lrange('begun', 0, -1);
  const taken = (): Promise<Record<string, string>> => brokerKeysOf(connection).hgetall('arp:traffic:taken');
  return { client, connection, queue, free, setRules, start, send, begun, taken };
}

const kinds: readonly (readonly ['Redis' | 'RabbitMQ', CeleryRelease, LaunchOptions['pool']])[] = [
  ['Redis', '5.7.0', 'prefork'],
  ...inFullRun(['Redis', '5.2.7', 'threads']),
  ['RabbitMQ', '5.7.0', 'prefork'],
  ...inFullRun(['RabbitMQ', '5.2.7', 'threads']),
];

describe.each(kinds)('a worker on %s with Celery %s and the pool %s', (place, release, pool) => {
  const lab = (rules: TrafficRules) => labOn(place, release, pool, rules);

  test('obeys maxInFlight, and takes nothing from a paused queue while it serves another', async () => {
    const { client, connection, queue, free, setRules, start, send, begun, taken } = await lab({ maxInFlight: 1 });
    await Promise.all([start('pod-a'), start('pod-b')]);
    await send('wait', ['one', 'two', 'three']);
    await send('wait', ['free'], free);
    await until(async () => expect(await begun()).toHaveLength(2));
    const [first = ''] = (await begun()).filter((each) => each !== 'free');
    await client.set(`open:${first}`, '1');
    await until(async () => expect(await begun()).toHaveLength(3));
    await setRules({ isPaused: true });
    // Workers read the rules every two seconds.
    await brokerKeysOf(connection).del(...(await brokerKeysOf(connection).keys('*unacked_index:*')));
    await until(async () => expect(await brokerKeysOf(connection).keys('*unacked_index:*')).toHaveLength(2));
    await client.set('open', '1');
    await send('wait', ['more'], free);
    await until(async () => expect(await begun()).toContain('more'));
    expect(await begun()).toHaveLength(4);
    await setRules();
    await until(async () => expect(await begun()).toHaveLength(5));
    // An operator tells from this how fast the queues are.
    await until(async () => expect(await taken()).toEqual({ [queue]: '3', [free]: '2' }));
  });

  test("starts tasks no faster than the queue's rate limit", async () => {
    const everyMs = 500;
    const { setRules, start, send, begun } = await lab({ isPaused: true });
    await Promise.all([start('pod-a'), start('pod-b')]);
    await send('wait', ['a', 'b', 'c', 'd']);
    const sinceMs = performance.now();
    await setRules({ everyMs });
    let aheadMs = 0;
    await until(async () => {
      const seen = (await begun()).length;
      aheadMs = Math.max(aheadMs, (seen - 1) * everyMs - (performance.now() - sinceMs));
      expect(seen).toBe(4);
    });
    // Workers and servers count whole milliseconds.
    expect(aheadMs).toBeLessThan(5);
  });
});

test.each(['Redis', 'RabbitMQ'] as const)(
  "a running task that was acknowledged early counts against its queue's `maxInFlight` on %s",
  async (place) => {
    const { client, free, start, send, begun } = await labOn(place, '5.7.0', 'threads', { maxInFlight: 1 });
    await start('pod-a');
    await send('wait early', ['one', 'two']);
    await until(async () => expect(await begun()).toEqual(['one']));
    // The worker has a free slot, which it has to give to this later task.
    await send('wait', ['free'], free);
    await until(async () => expect(await begun()).toHaveLength(2));
    expect(await begun()).toEqual(['one', 'free']);
    await client.set('open:one', '1');
    await until(async () => expect(await begun()).toEqual(['one', 'free', 'two']));
  },
);

test("a finished task that RabbitMQ redelivers after a lost connection does not count against the queue's `maxInFlight`", async () => {
  const { client, start, send, begun } = await labOn('RabbitMQ', '5.7.0', 'threads', { maxInFlight: 1 });
  await start('pod-a');
  await send('wait', ['one', 'two']);
  await until(async () => expect(await begun()).toEqual(['one']));
  await start('pod-b');
  await rabbit.closeConnections();
  await client.set('open', '1');
  await until(async () => expect(await begun()).toEqual(['one', 'two']));
});

test('a Celery worker starts more tasks from the queue with the higher weight, without starving the other', async () => {
  const { client, free, start, send, begun } = await labOn('Redis', '5.7.0', 'threads', { weight: 9 });
  await client.set('open', '1');
  const ids = (word: string): string[] => Array.from({ length: 60 }, (_, at) => `${word}${at}`);
  await send('wait', ids('heavy'));
  await send('wait', ids('light'), free);
  await start('pod-a');
  await until(async () => expect((await begun()).length).toBeGreaterThanOrEqual(120));
  const first = (await begun()).slice(0, 60);
  expect(first.filter((id) => id.startsWith('heavy')).length).toBeGreaterThan(40);
  expect((await begun()).slice(0, 70).some((id) => id.startsWith('light'))).toBe(true);
});
