import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { queueKeys } from '#core/celery/queue-key.ts';
import { openRedisConsumer } from '#io/brokers/redis/redis-consumer.ts';
import { operatorBrokerOnRedis } from '#io/brokers/redis/redis-operator-broker.ts';
import { redisOfFile } from '../support/redis-of-file.ts';

/** What idle workers and the operator send to Redis must not grow with the number of queues or pods. */

const redis = redisOfFile();
beforeEach(() => redis.client().flushall());

const queues = Array.from({ length: 20 }, (_, index) => `q${index}`);
const podUids = ['a', 'b', 'c', 'd', 'e'];
const bookOf = (podUid: string): string => `cluster:ml:pool:${podUid}.1`;

/** The commands of an action, those inside scripts too. It runs twice, so that loading a script does not count. */
async function commandsOf(action: () => Promise<unknown>): Promise<number> {
  const client = redis.client();
  const total = async () => Number(/total_commands_processed:(\d+)/.exec(await client.info('stats'))?.[1]);
  await action();
  const before = await total();
  await action();
  return (await total()) - before - 1;
}

async function operatorBroker() {
  const client = redis.client();
  for (const podUid of podUids) await client.hset('p:arp:books', bookOf(podUid), '{}');
  const broker = operatorBrokerOnRedis({ client, db: 0, prefix: 'p:', openSubscriber: () => redis.client() });
  await broker.readDepths({ queues, podUids });
  return broker;
}

test('the operator reads 20 empty queues and five Celery pods with 14 commands at most', async () => {
  const broker = await operatorBroker();
  expect(await commandsOf(() => broker.readDepths({ queues, podUids }))).toBeLessThanOrEqual(14);
  expect(await commandsOf(async () => expect(await broker.hasMessages?.(queues)).toBe(false))).toBe(1);
});

test.each([...queueKeys('q7'), 'arp:lines:q7$texts', 'unacked', `unacked:${bookOf('c')}`])(
  'between two readings it notices a message in %j',
  async (key) => {
    const broker = await operatorBroker();
    await redis.client().lpush(`p:${key}`, 'message');
    expect(await broker.hasMessages?.(queues)).toBe(true);
  },
);

test('an idle worker asks neither each list nor each schedule, and still finds any message', async () => {
  const [client, results] = [redis.client(), { db: 0, prefix: '', expiresSeconds: 60 }];
  const own = queues.slice(0, 4);
  const options = { client, openBlocking: () => redis.client(), db: 0, prefix: '', queues: own, podUid: 'a', results };
  const consumer = await openRedisConsumer(options);
  onTestFinished(() => consumer.close());
  expect(await commandsOf(() => consumer.schedule.release(own))).toBe(2);
  await client.config('RESETSTAT');
  expect(await consumer.claim(1)).toEqual([]);
  expect(await client.info('commandstats')).not.toContain('cmdstat_llen');
  await client.lpush(queueKeys('q3').at(-1) ?? '', '{}');
  expect(await consumer.claim(1)).toMatchObject([{ queue: 'q3' }]);
});
