import { expect, test } from 'vitest';
import type { StoredLog } from '#core/tasks/logs/stored-log.ts';
import { ORPHANED_SECONDS } from '#io/brokers/broker-keys.ts';
import { TaskLogStore } from '#io/logs/log-store.ts';
import { renewKeys } from '#io/redis/renew-keys.ts';
import { keepKeysAlive } from '#operator/maintenance/retention/keep-keys-alive.ts';
import { trimRecords } from '#operator/maintenance/retention/trim-records.ts';
import { jobHarnessOf } from '../../support/fixtures/job-harness.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const redis = redisFixture();
const day = 86_400;
const ref = { namespace: 'ml', name: 'arpeggio' };

test('the Redis keys of a deleted queue expire after 90 days, unless its TaskQueue is recreated', async () => {
  const client = redis.client();
  const side = { client, prefix: 'p:' };
  const renew = (...queues: string[]) => renewKeys({ broker: side, results: side, scope: 's', queues, podUids: ['u'] });
  for (const queue of ['mail', 'gone', 'back']) {
    await client.lpush(`p:arp:dead:${queue}`, 'letter');
    await client.hset('p:arp:traffic:taken', queue, 1);
  }
  await client.sadd('p:arp:eta:off', 'gone', 'back');
  await client.mset('p:arp:i:u', 1, 'p:arp:fence:255', 1, 'p:arp:declared', '{}', 'p:arp:claim', 'ml');
  await renew('mail');
  const lasting = await Promise.all(
    (await client.keys('p:*')).map(async (key) => ((await client.ttl(key)) > 89 * day ? [] : key)),
  );
  expect([lasting.flat(), await client.ttl('p:arp:dead:mail')]).toEqual([['p:arp:dead:mail'], -1]);

  for (const queue of ['gone', 'back']) await client.zincrby('p:arp:queues', -89 * day, queue);
  expect(await renew('mail', 'back')).toMatchObject([{ queue: 'gone', count: 1 }]);
  expect(await client.ttl('p:arp:dead:gone')).toBeLessThanOrEqual(day);
  expect(await client.ttl('p:arp:dead:back')).toBe(-1);

  await client.zincrby('p:arp:queues', -day, 'gone');
  expect(await renew('mail', 'back')).toEqual([]);
  expect(await client.exists('p:arp:dead:gone')).toBe(0);
  expect((await client.hkeys('p:arp:traffic:taken')).toSorted()).toEqual(['back', 'mail']);
  expect(await client.smembers('p:arp:eta:off')).toEqual(['back']);
});

test('on a Redis with an eviction policy, the operator sets no expiry on its keys and removes existing expiries', async () => {
  const client = redis.client();
  const side = { client, prefix: 'e:' };
  const renew = () => renewKeys({ broker: side, results: side, scope: 's', queues: [], podUids: ['u'] });
  await client.lpush('e:arp:dead:gone', 'letter');
  await client.sadd('e:arp:eta:off', 'gone');
  await client.mset('e:arp:i:u', 1, 'e:arp:fence:255', 1, 'e:arp:claim', 'ml');
  await renew();
  await client.config('SET', 'maxmemory-policy', 'volatile-lru');
  await renew().finally(() => client.config('SET', 'maxmemory-policy', 'noeviction'));
  const ttls = await Promise.all((await client.keys('e:*')).map((key) => client.ttl(key)));
  expect(ttls).toEqual([-1, -1, -1, -1, -1, -1]);
});

test('the operator warns at once and then daily that the dead letters of a deleted queue will expire', async () => {
  const orphans = [
    { queue: 'gone', count: 3, absentSeconds: ORPHANED_SECONDS - day },
    { queue: 'of-another-connection', count: 1, absentSeconds: 3_600 },
  ];
  const none = { list: () => [], group: () => [], subscribe: () => () => undefined };
  const ports = { renewKeys: () => Promise.resolve(orphans) };
  const bench = jobHarnessOf({ keepKeysAlive }, { ports, reflectors: { taskQueues: none, pods: none } });
  const connection = { ref, settings: {} };
  bench.open(connection);
  for (let hour = 0; hour < 30; hour += 1) await bench.clock.advance(3_600_000);
  bench.end();
  const warning = { level: 'warn', fields: { queue: 'gone', count: 3 } };
  expect(bench.logged).toMatchObject([warning, { fields: { queue: 'of-another-connection' } }, warning]);
});

test("a run's name stays reserved in Redis for at least ten minutes, even if the retention setting `records.maxAge` is shorter", async () => {
  const client = redis.client();
  const logs = new TaskLogStore(client, '', 'ml');
  const log: Omit<StoredLog, 'id'> = {
    task: 't',
    retries: 0,
    beganAtMs: 1,
    savedAtMs: 1,
    pod: 'p',
    pool: 'p',
    state: 'Failed',
    isCut: false,
    text: 'x',
  };
  await logs.write(Array.from({ length: 600 }, (_, at) => ({ ...log, id: `old-${at}` })));
  await client.zunionstore('arp:logs:ml:ages', 1, 'arp:logs:ml:ages', 'WEIGHTS', 0.5);
  const nowMs = Date.now();
  const names = 'arp:objectless:uid:arpeggio:taken';
  const [entry = ''] = await client.zrange('arp:logs:ml:ages', '0', '0');
  await client.zadd('arp:logs:ml:ages', nowMs + 3_600_000, entry);
  await client.zadd(names, nowMs - 660_000, 'old', nowMs - 540_000, 'recent');
  const bench = jobHarnessOf({ trimRecords }, { config: { recordsMaxAgeMs: 60_000 }, nowMs: () => nowMs });
  const connection = { ref, results: client, namespaceUid: 'uid', settings: { resultKeyPrefix: '' } };
  bench.open(connection);
  await bench.clock.advance(15_000);
  await expect.poll(() => client.zrange(names, '0', '-1')).toEqual(['recent']);
  bench.end();
  expect(await logs.read(undefined, 9)).toMatchObject([{ id: 'old-0' }]);
  expect(await client.hlen('arp:logs:ml:texts')).toBe(2);
});
