import { describe, expect, test } from 'vitest';
import { RedisSchedule } from '#io/brokers/redis/redis-schedule.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { eta, HOUR, scheduleSuite, textOf } from './schedule-suite.ts';

const redis = redisFixture();
let last = 0;

describe('the store for messages with a future eta, with a Redis broker,', () =>
  scheduleSuite('Redis', redis, () => redis.url()));

describe('a message whose eta has come and that is being moved from Redis to RabbitMQ', () => {
  async function lending(send: (schedule: RedisSchedule) => Promise<boolean | undefined>) {
    const batches: number[] = [];
    const schedule: RedisSchedule = new RedisSchedule({
      client: redis.client(),
      prefix: `lent${(last += 1)}:`,
      lists: { listFor: () => '' },
      sendDue: async (messages) => {
        batches.push(messages.length);
        const fate = await send(schedule);
        return messages.map(() => fate);
      },
    });
    await schedule.setTrusted(new Map([['q', true]]));
    const count = async (): Promise<number> => (await schedule.count(['q'])).counts.get('q') ?? 0;
    return { schedule, batches, count };
  }
  const early = (id: string, delayMs = -10) => {
    return { delivery: { queue: 'q', tag: id, text: textOf('q', id) }, id, retries: 0, eta, delayMs };
  };

  test.each([false, undefined])(
    'stays in Redis, and can be found, if RabbitMQ does not confirm the publish (confirmation: %s)',
    async (fate) => {
      const { schedule } = await lending(() => Promise.resolve(fate));
      await schedule.store([early('one')]);
      await expect(schedule.releaseAll()).rejects.toThrow('did not accept');
      expect(await schedule.find(['one', 'other'])).toEqual(['one']);
    },
  );

  test('stays in Redis if a worker with a slower clock stores the message there again before the move is confirmed', async () => {
    const { schedule, count } = await lending((own) => own.store([early('one', HOUR)]).then(() => true));
    await schedule.store([early('one')]);
    await schedule.releaseAll();
    expect(await count()).toBe(1);
  });

  test('is sent in a small batch, however many messages are due', async () => {
    const { schedule, batches, count } = await lending(() => Promise.resolve(true));
    await schedule.store(Array.from({ length: 450 }, (_each, at) => early(`id${at}`)));
    while ((await schedule.releaseAll()) === 0);
    expect([batches, await count()]).toEqual([[200, 200, 50], 0]);
  });
});
