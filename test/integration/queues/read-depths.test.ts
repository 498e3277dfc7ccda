import { Redis } from 'ioredis';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { queueKeys } from '#core/celery/queue-key.ts';
import { RedisBroker } from '#io/brokers/redis/redis-broker.ts';
import { readBrokerDepths } from '#io/brokers/redis/depths/read-depths.ts';
import { readBacklogCounts } from '#io/runs/redis/read-backlog-counts.ts';
import { type RunningRedis, startRedis } from '../../support/redis.ts';

let server: RunningRedis;
let redis: Redis;
beforeAll(async () => {
  server = await startRedis();
  redis = new Redis(server.url);
});
afterAll(async () => {
  redis.disconnect();
  await server.stop();
});
beforeEach(() => redis.flushall());

describe('reading queue depths from Redis', () => {
  test('counts the messages of all four priorities, only under the configured key prefix', async () => {
    for (const [at, key] of queueKeys('gpu').entries()) {
      await redis.lpush(`p:${key}`, ...Array.from({ length: at + 1 }, () => 'x'));
    }
    await redis.lpush('gpu', 'of another prefix');
    const { waiting } = await readBrokerDepths(redis, 'p:', { queues: ['gpu', 'empty'], podUids: [] });
    expect(waiting).toEqual(
      new Map([
        ['gpu', 10],
        ['empty', 0],
      ]),
    );
  });

  test('still reads other queues when one key is not a list', async () => {
    await redis.set('p:other', 'no list');
    await redis.lpush('p:gpu', 'x');
    const { waiting } = await readBrokerDepths(redis, 'p:', { queues: ['other', 'gpu'], podUids: [] });
    expect([...waiting]).toEqual([
      ['other', 0],
      ['gpu', 1],
    ]);
  });

  test('counts unacknowledged messages by worker and queue, except for workers that Arpeggio does not manage', async () => {
    const uid = '7c9e6679-7425-40de-944b-e07fc1f90ae7';
    const tags = [
      `arp:${uid}.2:gpu:a`,
      `arp:${uid}.2:gpu:b`,
      `arp:${uid}.3:my.queue:c`,
      'b1f6a0a2-0000-4000-8000-000000000000',
    ];
    for (const tag of tags) await redis.hset('unacked', tag, '[]');
    const { taken } = await readBrokerDepths(redis, '', { queues: ['gpu'], podUids: [] });
    expect(taken).toHaveLength(2);
    expect(taken).toEqual(
      expect.arrayContaining([
        { podUid: uid, incarnation: 2, queue: 'gpu', count: 2 },
        { podUid: uid, incarnation: 3, queue: 'my.queue', count: 1 },
      ]),
    );
  });

  test('detects each queue that Celery workers outside Arpeggio consume, even if another queue has far more unacknowledged messages', async () => {
    const entry = (queue: string, bytes = 0): string => JSON.stringify([{ body: 'x'.repeat(bytes) }, '', queue]);
    const entries = Array.from({ length: 300 }, (_, at) => [`tag-${at}`, entry('busy', at < 20 ? 10_000 : 0)]);
    const held = Object.fromEntries([...entries, ['tag-last', entry('quiet')]]) as Record<string, string>;
    await redis.hset('unacked', held);
    const { servedElsewhere } = await readBrokerDepths(redis, '', { queues: ['busy', 'quiet'], podUids: [] });
    expect(servedElsewhere).toEqual(new Set(['busy', 'quiet']));
  });

  test('reports the number of unacknowledged messages as unknown when there are too many to scan', async () => {
    const pipeline = redis.pipeline();
    for (let i = 0; i <= 20_000; i += 1) pipeline.hset('unacked', `arp:u.1:q:${String(i)}`, '');
    await pipeline.exec();
    const depths = await readBrokerDepths(redis, '', { queues: ['q'], podUids: [] });
    expect(depths.taken).toBeUndefined();
    expect(depths.waiting.get('q')).toBe(0);
  });

  test('reads the heartbeat of the newest worker process in each pod, and ignores malformed heartbeats', async () => {
    await redis.mset('arp:i:u1', '2', 'arp:w:u1.1', '{"slots":9,"busy":9}', 'arp:w:u1.2', '{"slots":4,"busy":1}');
    await redis.mset('arp:i:u2', '1', 'arp:i:u3', '1', 'arp:w:u3.1', 'nonsense');
    const { leases } = await readBrokerDepths(redis, '', { queues: [], podUids: ['u1', 'u2', 'u3', 'u4'] });
    expect(leases).toEqual([{ podUid: 'u1', slots: 4, busy: 1 }]);
  });

  test('reports which pods were told to take no more tasks, and which workers support that instruction', async () => {
    await new RedisBroker({ client: redis, prefix: 'p:' }).cordon(['u1'], 60_000);
    await redis.mset('p:arp:i:u1', '1', 'p:arp:w:u1.1', '{"slots":4,"busy":1}');
    const { leases, cordoned } = await readBrokerDepths(redis, 'p:', { queues: [], podUids: ['u1', 'u2'] });
    expect(leases).toEqual([{ podUid: 'u1', slots: 4, busy: 1 }]);
    expect([...cordoned.keys()]).toEqual(['u1']);
    expect(cordoned.get('u1')).toBeGreaterThan(30_000);
  });

  test('adds up, for each queue, the tasks of all Workflows that the operator has not yet sent to the broker', async () => {
    await redis.hset('arp:q:0:gpu', 'run-a', '3', 'run-b', '4');
    await redis.hset('arp:q:255:gpu', 'run-c', '5');
    expect(await readBacklogCounts(redis, '', ['gpu', 'cpu'])).toEqual(
      new Map([
        ['gpu', 12],
        ['cpu', 0],
      ]),
    );
  });

  test('handles hundreds of queues at once', async () => {
    const queues = Array.from({ length: 450 }, (_, i) => `q${String(i)}`);
    await redis.lpush('q449', 'x');
    await redis.hset('arp:q:7:q449', 'run', '2');
    const { waiting } = await readBrokerDepths(redis, '', { queues, podUids: [] });
    expect([waiting.size, waiting.get('q449')]).toEqual([450, 1]);
    expect((await readBacklogCounts(redis, '', queues)).get('q449')).toBe(2);
  });
});
