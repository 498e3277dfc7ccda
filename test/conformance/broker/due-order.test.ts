import { expect, test } from 'vitest';
import { messageId } from '#io/brokers/message-text.ts';
import { QueueLists } from '#io/brokers/redis/queue-lists.ts';
import { RedisSchedule } from '#io/brokers/redis/redis-schedule.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { idsOf, openLab, type Rules } from '../keyed-queues/keyed-queues-lab.ts';
import { textOf } from './schedule-suite.ts';

const redis = redisFixture();
const named = (head: string, count: number): string[] => Array.from({ length: count }, (_each, at) => `${head}${at}`);

async function lab() {
  await redis.client().flushall();
  const { client, broker, send, worker, setRules } = await openLab(() => redis.client(), {});
  const schedule = new RedisSchedule({ client, prefix: '', lists: new QueueLists({ client, prefix: '' }) });
  const consumer = await worker();
  const sendAll = (ids: readonly string[], priority = 0) =>
    send(
      ids.map((id) => textOf('jobs', id, priority)),
      priority,
    );
  /** Passes the messages through a worker into the schedule, where they are overdue in this order. */
  const store = async (ids: readonly string[], priority = 0): Promise<void> => {
    await sendAll(ids, priority);
    const claimed = await consumer.claim(ids.length);
    const early = claimed.map((delivery, at) => {
      return { delivery, id: messageId(delivery.text) ?? '', retries: 0, eta: '', delayMs: (at - ids.length) * 60_000 };
    });
    await schedule.store(early);
  };
  const release = async (): Promise<void> => {
    while ((await schedule.releaseAll()) === 0);
  };
  /** Makes only the first scheduled message due. */
  const releaseFirst = async (): Promise<void> => {
    const [, ...others] = await client.zrange('arp:eta:due:jobs', '0', '-1');
    for (const id of others) await client.zincrby('arp:eta:due:jobs', 1e9, id);
    await release();
    for (const id of others) await client.zincrby('arp:eta:due:jobs', -1e9, id);
    await client.zadd('arp:eta:queues', 0, 'jobs');
  };
  const waiting = async () => (await client.lrange('jobs', 0, -1)).map(messageId).toReversed();
  return { client, broker, consumer, setRules, send: sendAll, store, release, releaseFirst, waiting };
}

test.each([
  [1, 0],
  [3, 5],
  [450, 1_500],
  [1_500, 450],
])('%i messages whose eta has come are queued ahead of %i messages sent later, in eta order', async (due, later) => {
  const { broker, send, store, release, waiting } = await lab();
  await store(named('due', due));
  await send(named('later', later));
  await release();
  expect(await waiting()).toEqual([...named('due', due), ...named('later', later)]);
  expect((await broker.waiting(['jobs'])).get('jobs')).toBe(due + later);
});

test('thousands of messages whose eta has come are all queued ahead of a long backlog', async () => {
  const { send, store, release, waiting } = await lab();
  await store(named('due', 1_500));
  await send(named('later', 1_500));
  await release();
  const ids = await waiting();
  expect(new Set(ids.slice(0, 1_500))).toEqual(new Set(named('due', 1_500)));
  expect(ids.slice(1_500)).toEqual(named('later', 1_500));
});

test('messages whose eta has come keep their eta order in the queue, while workers take and requeue messages', async () => {
  const { client, consumer, send, store, releaseFirst, waiting } = await lab();
  await store(['a', 'b', 'c', 'd']);
  await releaseFirst();
  await send(['x', 'y']);
  await releaseFirst();
  expect(idsOf(await consumer.claim(1))).toBe('a');
  await client.rpush('jobs', textOf('jobs', 'requeued1'), textOf('jobs', 'requeued0'));
  await releaseFirst();
  expect(idsOf(await consumer.claim(4))).toBe('requeued0 requeued1 b c');
  await releaseFirst();
  expect(await waiting()).toEqual(['d', 'x', 'y']);
});

test('a message whose eta has come is queued ahead of others only within its own priority', async () => {
  const { consumer, send, store, release } = await lab();
  await store(['due'], 3);
  await Promise.all([send(['urgent'], 0), send(['equal'], 3), send(['low'], 6)]);
  await release();
  expect(idsOf(await consumer.claim(4))).toBe('urgent due equal low');
});

test.each<[string, Rules, string]>([
  ['a paused queue delivers no due message', { paused: true }, ''],
  ['a due message counts towards maxInFlight', { maxInFlight: 1 }, 'due'],
  ['with perKey, a due message goes behind the waiting ones', { perKey: { key: 'kwargs.tenant' } }, 'later due'],
])("a queue's settings also apply to a message whose eta has come: %s", async (_, rules, expected) => {
  const { client, consumer, setRules, store, release } = await lab();
  await store(['due']);
  await setRules(rules);
  // A keyed queue would schedule a message with a future eta again.
  for (const [id, entry] of Object.entries(await client.hgetall('arp:eta:entries:jobs')))
    await client.hset('arp:eta:entries:jobs', id, entry.replace('2100-', '2020-'));
  await client.lpush('jobs', textOf('jobs', 'later', 0, null));
  await release();
  expect(idsOf(await consumer.claim(2))).toBe(expected);
});
