import { expect, test } from 'vitest';
import { RedisSchedule } from '#io/brokers/redis/redis-schedule.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { eta, HOUR, textOf } from './schedule-suite.ts';

// `INFO` shows the same for a server whose folder is an `emptyDir`.
const redis = redisFixture(() => ({ appendOnly: true }));

function lab(prefix: string) {
  const sent: unknown[] = [];
  const schedule = new RedisSchedule({
    client: redis.client(),
    prefix,
    lists: { listFor: () => '' },
    sendDue: (messages) => Promise.resolve(messages.map((each) => sent.push(each) > 0)),
  });
  const store = async (id: string, delayMs = HOUR) => {
    const delivery = { queue: 'q', tag: id, text: textOf('q', id) };
    return (await schedule.store([{ delivery, id, retries: 0, eta, delayMs }]))[0];
  };
  return { schedule, store, sent };
}

test('a countdown stays in RabbitMQ although Redis has an append-only file, and is counted and found', async () => {
  const { schedule, store } = lab('default:');
  expect(await store('one')).toBe('Hold');
  expect((await schedule.count(['q'])).held).toEqual(new Map([['q', 1]]));
  expect(await schedule.find(['other', 'one'])).toEqual(['one']);
});

test('a countdown moves to Redis with `etaWaitsIn: Redis`, and is sent when it is due although the field is gone by then', async () => {
  const { schedule, store, sent } = lab('moved:');
  await schedule.setTrusted(new Map([['q', true]]));
  expect(await store('stored', -10)).toBe('Stored');
  await schedule.setTrusted(new Map([['q', false]]));
  expect(await store('held')).toBe('Hold');
  await schedule.releaseAll();
  expect(sent).toMatchObject([{ text: textOf('q', 'stored') }]);
});
