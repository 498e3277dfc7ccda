import { once } from 'node:events';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { queueKeys } from '#core/celery/queue-key.ts';
import { operatorBrokerOnRedis } from '#io/brokers/redis/redis-operator-broker.ts';
import { withGreenPools } from '../../support/celery/celery.ts';
import { startLaunched, type LaunchOptions } from '../../support/launched-celery.ts';
import { openLossyLink } from '../../support/network/lossy-link.ts';
import { callRedis } from '../../support/redis/call.ts';
import { brokerOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const app = new URL('../celery/pods.py', import.meta.url).pathname;
const server = redisFixture();
const within = { timeout: 60_000, interval: 20 };

beforeEach(() => server.client().flushall());

/** A task that ends at once. All have the same delivery tag, as some clients send them. */
function nap(id: string, queue = 'celery'): string {
  const argsText = JSON.stringify([id, 0]) as JsonText;
  return encodeTaskMessage({ id, task: 'nap', argsText, kwargsText: '{}' as JsonText, queue, deliveryTag: 'same' });
}

/** A worker that reaches Redis over a link that can lose data. */
async function lab(options: Partial<LaunchOptions> = {}) {
  const client = server.brokerKeys();
  const url = new URL(server.connection().broker);
  const link = await openLossyLink(Number(url.port));
  url.port = String(link.port);
  const env = { CELERY_BROKER_URL: url.href, ...options.env };
  const pod = await startLaunched({
    app,
    connection: server.connection(),
    podUid: 'pod-a',
    cluster: 'here',
    ...options,
    env,
  });
  onTestFinished(async () => {
    await pod.stop(0);
    link.close();
  });
  const begun = (): Promise<string[]> => server.client().lrange('begun', 0, -1);
  /** Resolves when Redis has handed out the message, and the worker has not heard of it. */
  const sendUnheard = async (id: string) => {
    const held = link.hold('answer', async (data) => data.includes(id) && (await client.llen('celery')) === 0);
    await client.lpush('celery', nap(id));
    return held;
  };
  const untilSettled = () => expect.poll(() => client.keys('unacked:*'), within).toEqual([]);
  return { client, link, pod, begun, sendUnheard, untilSettled };
}

test('a message is requeued if its worker is killed after Redis has handed the message out but before it arrives', async () => {
  const { client, pod, sendUnheard } = await lab();
  await sendUnheard('on-its-way');
  process.kill(-pod.pid, 'SIGKILL');
  await once(pod.child, 'exit');
  const broker = operatorBrokerOnRedis({
    ...brokerOf(server.connection()),
    openSubscriber: () => server.client(),
    cluster: 'here',
  });
  expect(await broker.retire('pod-a', 'Died')).toBe(1);
  expect(await client.lrange('celery', 0, -1)).toEqual([expect.stringContaining('on-its-way')]);
});

test.each<Partial<LaunchOptions>>([
  { release: '5.7.0', pool: 'prefork' },
  { release: '5.2.7', pool: 'solo' },
  { requirements: withGreenPools, pool: 'gevent' },
])(
  'a message that is on its way from Redis to the worker when the connection breaks runs once ($pool pool)',
  async (options) => {
    const { begun, sendUnheard, untilSettled } = await lab(options);
    (await sendUnheard('on-its-way')).cut();
    await expect.poll(begun, within).toEqual(['on-its-way']);
    await untilSettled();
    expect(await begun()).toEqual(['on-its-way']);
  },
);

test("a worker's fetch request that reaches Redis after the worker has given up on it takes no message from the queue", async () => {
  const { client, link, begun, untilSettled } = await lab();
  /** An idle worker claims when it sees that a further list is in use. */
  const holdClaim = async (step: number) => {
    const held = link.hold('request', (data) => data.includes('"atWork"'));
    await client.set(`arp:used:celery\u0006\u0016${step}`, '');
    return held;
  };
  const request = await holdClaim(3);
  request.cut();
  await client.lpush('celery', nap('first'));
  await expect.poll(begun, within).toEqual(['first']);
  await untilSettled();
  const next = await holdClaim(6);
  await client.lpush('celery', nap('second'));
  await request.arrive();
  expect(await client.llen('celery')).toBe(1);
  next.cut();
  await expect.poll(begun, within).toEqual(['first', 'second']);
});

test.each([
  { acks: 'Late', want: ['ended', 'ended', 'next'] },
  { acks: 'Early', want: ['ended', 'next'] },
])(
  'a task whose acknowledgement Redis lost stops counting against `maxInFlight` when its worker reconnects (acks: $acks)',
  async ({ acks, want }) => {
    const { client, begun, untilSettled } = await lab({ pool: 'threads', settings: { acks } });
    await client.hset('arp:traffic', 'celery', '0 1 0');
    await client.lpush('celery', nap('ended'));
    await expect.poll(begun, within).toEqual(['ended']);
    await untilSettled();
    const [book = '', tag = ''] = (await client.zrange('arp:traffic:places:celery', '0', '0')).join().split('\n');
    // The name of the set already has the prefix.
    await brokerOf(server.connection()).client.hset(book, tag, `[${nap('ended')}, "", "celery"]`);
    await client.lpush('celery', nap('next'));
    await client.call('CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes');
    await expect.poll(begun, within).toEqual(want);
    await untilSettled();
  },
);

test.each([
  { order: 'round_robin', want: 'a1 b1 a2 b2 a3 a4 a5 late' },
  { order: 'priority', want: 'a1 a2 a3 a4 a5 b1 b2 late' },
])(
  "messages that a worker fetches in one request keep their priorities and Celery's queue order strategy ($order)",
  async ({ order, want }) => {
    const OWN_SETTINGS = JSON.stringify({
      broker_transport_options: { queue_order_strategy: order, ack_emulation: 0 },
    });
    const own = { queues: ['a', 'b'], pool: 'threads', settings: { prefetch: 8 }, env: { OWN_SETTINGS } } as const;
    const { client, begun, untilSettled } = await lab(own);
    // Celery shuffles the queues. After one message of b, it is the turn of a.
    await client.lpush('b', nap('b0', 'b'));
    await expect.poll(begun, within).toEqual(['b0']);
    const texts = (queue: string, count: number) =>
      Array.from({ length: count }, (_, n) => nap(`${queue}${n + 1}`, queue));
    const sending = client.multi().lpush('a\u0006\u00169', nap('late', 'a'));
    await sending
      .lpush('a', ...texts('a', 5))
      .lpush('b', ...texts('b', 2))
      .exec();
    await expect.poll(begun, within).toHaveLength(9);
    const reversed = 'b1 b2 a1 a2 a3 a4 a5 late';
    expect(order === 'priority' ? [want, reversed] : [want]).toContain((await begun()).slice(1).join(' '));
    await untilSettled();
  },
);

async function countClients(pattern: RegExp): Promise<number> {
  return String(await callRedis(server.url(), 'CLIENT', 'LIST')).match(pattern)?.length ?? 0;
}
const watching = () => countClients(/ flags=b .* cmd=blmove /g);

test('an idle Celery worker blocks on at most sixteen Redis lists, and still receives messages from its other queues and priorities', async () => {
  const queues = ['a', 'b', 'c', 'd', 'e'];
  const OWN_SETTINGS = JSON.stringify({ task_default_priority: 5 });
  // Behind the link the broker would count as another server than the results, and the worker would ping the latter.
  const env = { OWN_SETTINGS, CELERY_BROKER_URL: server.connection().broker };
  const { client, begun } = await lab({ queues, pool: 'threads', env });
  await expect.poll(watching, within).toBe(5);
  await expect.poll(() => countClients(/ cmd=ping /g), within).toBe(0);
  await client.lpush('e\u0006\u00163', nap('default', 'e'));
  await client.lpush('e\u0006\u00169', nap('last', 'e'));
  await expect.poll(begun, within).toEqual(['default', 'last']);
  expect(await client.exists('arp:used:e\u0006\u00163')).toBe(0);
  await expect.poll(watching, within).toBe(6);
  for (const list of queues.flatMap((queue) => queueKeys(queue))) await client.set(`arp:used:${list}`, '');
  await expect.poll(watching, within).toBe(16);
  await client.lpush('d\u0006\u00169', nap('unwatched', 'd'));
  await expect.poll(begun, within).toContain('unwatched');
  await expect.poll(watching, within).toBe(16);
});

test('an idle worker still finds a new message by polling when only dead workers are registered to watch its Redis queue', async () => {
  const { client, pod, begun } = await lab({ pool: 'threads' });
  const whole = brokerOf(server.connection()).client;
  await expect.poll(watching, within).toBe(1);
  const [watchers = ''] = await whole.keys('*arp:watchers:*');
  await whole.multi().del(watchers).sadd(watchers, 'a', 'b', 'c', 'd').exec();
  // A wake-up without a message: the server runs both commands before the worker claims.
  await client.pipeline().lpush('celery', '{}').del('celery').exec();
  await expect
    .poll(async () => [await watching(), await countClients(/ flags=b .* cmd=blpop /g)], within)
    .toEqual([0, 1]);
  await client.lpush('celery', nap('polled'));
  await expect.poll(begun, within).toEqual(['polled']);
  // As a watcher, it leaves the set when it stops.
  await whole.srem(watchers, 'a');
  await client.set('arp:used:celery\u0006\u00163', '');
  await expect.poll(async () => [await whole.scard(watchers), await watching()], within).toEqual([4, 2]);
  await pod.stop(60_000);
  expect(await whole.scard(watchers)).toBe(3);
});
