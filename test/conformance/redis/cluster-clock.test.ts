import { beforeEach, expect, test } from 'vitest';
import { isoOf } from '#core/base/iso-date.ts';
import { ClusterClock, storeRedisOffset } from '#io/redis/cluster-clock.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { idsOf, ofTenant, openLab } from '../keyed-queues/keyed-queues-lab.ts';

// Redis runs on this machine, so a stored offset makes both clocks wrong by that much.
const redis = redisFixture();
beforeEach(() => redis.client().flushall());

async function measuredSeconds(): Promise<number> {
  const clock = new ClusterClock(redis.client(), '');
  await clock.measureIfDue();
  return Math.round(clock.offsetMs() / 1_000);
}

test.each([-90, 0, 90])(
  'a worker learns that the clock of Redis is off by %d s, even while Redis is out of memory',
  async (seconds) => {
    const client = redis.client();
    await client.config('SET', 'maxmemory', 1);
    await storeRedisOffset(client, '', seconds * 1_000).finally(() => client.config('SET', 'maxmemory', 0));
    await expect.poll(measuredSeconds).toBe(seconds);
  },
);

test("a worker discards its stored correction for Redis's clock error if Redis's clock has been set back since the measurement", async () => {
  await storeRedisOffset(redis.client(), '', 90_000);
  await redis.client().pexpire('arp:clock', 150_000);
  expect(await measuredSeconds()).toBe(0);
});

test.each([
  { offset: -90, eta: 60, claimed: 'a1' },
  { offset: 90, eta: -30, claimed: '' },
])(
  'a queue with `perKey` delivers a message with an eta at the right time, although the clock of Redis is off by $offset s',
  async ({ offset, eta, claimed }) => {
    const { send, worker, client } = await openLab(() => redis.client(), { perKey: { key: 'kwargs.tenant' } });
    await storeRedisOffset(client, '', offset * 1_000);
    await send([ofTenant('a1', { eta: isoOf(Date.now() + eta * 1_000) })]);
    expect(idsOf(await (await worker()).claim(1))).toBe(claimed);
  },
);
