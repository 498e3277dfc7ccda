import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { openRedisConsumer, type RedisConsumer } from '#io/brokers/redis/redis-consumer.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const redis = redisFixture();
const never = new AbortController().signal;
const priorityList = 'q\x06\x163';

// No worker polls unless a test advances the time.
beforeEach(async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  await redis.client().flushall();
});
afterEach(() => vi.useRealTimers());

/** `expect.poll` would advance the fake timers. */
async function until(isMet: () => boolean | Promise<boolean>): Promise<void> {
  const deadline = AbortSignal.timeout(20_000);
  while (!(await isMet())) {
    deadline.throwIfAborted();
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
}

/** Idle workers of the queue q. Each takes one message, and is then busy for ever. The first four are the watchers. */
async function lab(count: number) {
  const client = redis.client().setMaxListeners(0);
  const seen = { claims: 0, taken: 0 };
  const stopped = new Set<RedisConsumer>();
  const stop = (worker: RedisConsumer): void => {
    stopped.add(worker);
    worker.close();
  };
  const serve = async (worker: RedisConsumer): Promise<void> => {
    do {
      await worker.awaitWork(never);
      if (stopped.has(worker)) return;
      seen.claims += 1;
    } while ((await worker.claim(1)).length === 0);
    seen.taken += 1;
    stop(worker);
  };
  const workers: RedisConsumer[] = [];
  const results = { db: 0, prefix: '', expiresSeconds: 60 };
  const options = { client, openBlocking: () => redis.client(), db: 0, prefix: 'p:', queues: ['q'], results };
  for (let n = 0; n < count; n += 1) workers.push(await openRedisConsumer({ ...options, podUid: `pod-${n}` }));
  for (const worker of workers) await worker.claim(1);
  const [watchersKey = ''] = await client.keys('p:arp:watchers:*');
  // Succeeds only for a key that would expire. Here the tests decide when it does.
  expect(await client.persist(watchersKey)).toBe(1);
  const serving = workers.map(serve);
  onTestFinished(async () => {
    workers.forEach(stop);
    await Promise.all(serving);
  });
  /** Each idle worker also pops from the wake-up list. */
  const untilBlocked = (blmove: number, blpop: number) =>
    until(async () => {
      const clients = String(await client.client('LIST'));
      const blocked = (name: string) => clients.match(new RegExp(` flags=b .* cmd=${name} `, 'g'))?.length ?? 0;
      return blocked('blmove') === blmove && blocked('blpop') === blpop;
    });
  const watchers = Math.min(4, count);
  await untilBlocked(watchers, 2 * count - watchers);
  return { client, seen, workers, stop, untilBlocked, watchersKey };
}

test('a new message in Redis wakes at most five idle workers, however many workers are idle', async () => {
  const { client, seen, untilBlocked } = await lab(30);
  for (let sent = 1; sent <= 10; sent += 1) {
    await client.lpush('p:q', '{}');
    await untilBlocked(4, 2 * (30 - sent) - 4);
  }
  expect(seen.taken).toBe(10);
  expect(seen.claims).toBeLessThanOrEqual(50);
});

test('a busy worker that asks for one more message does not take the place of an idle one', async () => {
  const { client, watchersKey } = await lab(1);
  const results = { db: 0, prefix: '', expiresSeconds: 60 };
  const options = { client, openBlocking: () => redis.client(), db: 0, prefix: 'p:', queues: ['q'], results };
  const busy = await openRedisConsumer({ ...options, podUid: 'busy' });
  onTestFinished(() => busy.close());
  await client.del(watchersKey);
  await busy.claim(1, 1, true);
  expect(await client.scard(watchersKey)).toBe(0);
  await busy.claim(1, 1);
  expect(await client.scard(watchersKey)).toBe(1);
});

test("a burst of messages wakes all idle workers without polling, including those that do not block on the queue's Redis lists", async () => {
  const { client, seen } = await lab(30);
  await client.lpush('p:q', ...Array.from({ length: 31 }, () => '{}'));
  await until(() => seen.taken === 30);
  expect(await client.llen('p:q')).toBe(1);
});

test('when the workers that do blocking reads on a Redis queue die, other idle workers find the next message by polling', async () => {
  const { client, seen, workers, stop, untilBlocked, watchersKey } = await lab(7);
  await client.multi().del(watchersKey).sadd(watchersKey, 'a', 'b', 'c', 'd').exec();
  workers.slice(0, 4).forEach(stop);
  await untilBlocked(0, 6);
  await client.lpush('p:q', '{}');
  vi.advanceTimersByTime(1_000);
  await until(() => seen.taken === 1);
  await client.del(watchersKey);
  await until(async () => {
    vi.advanceTimersByTime(10_000);
    return (await client.scard(watchersKey)) === 2;
  });
  await client.lpush('p:q', '{}');
  await until(() => seen.taken === 2);
});

test("when the idle workers that block on a queue's Redis lists stop, other idle workers replace them without polling", async () => {
  const { client, workers, stop, watchersKey } = await lab(6);
  workers.slice(0, 4).forEach(stop);
  await until(async () => (await client.scard(watchersKey)) === 2);
  expect((await client.smembers(watchersKey)).toSorted().join()).toMatch(/pod-4.*pod-5/);
});

test("a worker that gets a task stops blocking on the queue's Redis lists, so that the next task goes to another idle worker", async () => {
  const { client, workers, stop, watchersKey } = await lab(2);
  const taker = workers[0]!;
  workers.forEach(stop);
  await client.multi().sadd(watchersKey, 'other').lpush('p:q', '{}').exec();
  expect(await taker.claim(8)).toHaveLength(1);
  // As a successor does.
  await client.del(`${watchersKey}:standby`);
  await taker.claim(7, 1);
  expect(await client.smembers(watchersKey)).toEqual(['other']);
});

test('an idle worker also waits on the Redis list of a non-default priority once a message has been taken from that list', async () => {
  const { client, seen, workers, untilBlocked } = await lab(2);
  await client.lpush(`p:${priorityList}`, '{}');
  expect(await workers[0]!.claim(1)).toHaveLength(1);
  expect(await client.ttl(`p:arp:used:${priorityList}`)).toBeGreaterThan(3_000);
  await client.lpush('p:arp:bell:q', '1', '1');
  await untilBlocked(4, 2);
  await client.lpush(`p:${priorityList}`, '{}', '{}');
  await until(() => seen.taken === 2);
});

test('an idle worker starts waiting on a newly used Redis priority list at its next poll', async () => {
  const { client, seen, untilBlocked } = await lab(1);
  await client.set(`p:arp:used:${priorityList}`, '');
  vi.advanceTimersByTime(250);
  await untilBlocked(2, 1);
  vi.advanceTimersByTime(250);
  await client.ping();
  await client.ping();
  expect(seen.claims).toBe(1);
});

test('idle workers still receive messages if their Redis account may not read the set of waiting workers', async () => {
  const { client, seen } = await lab(6);
  await client.call('ACL', 'SETUSER', 'default', '-smembers', '-srem', '-mget');
  onTestFinished(async () => {
    await client.call('ACL', 'SETUSER', 'default', '+@all');
  });
  vi.advanceTimersByTime(10_000);
  await until(() => seen.claims === 6);
  await client.lpush('p:q', ...Array.from({ length: 7 }, () => '{}'));
  await until(() => seen.taken === 6);
  expect(await client.llen('p:q')).toBe(1);
});
