import { createHash } from 'node:crypto';
import { beforeEach, describe, expect, test } from 'vitest';
import { mergedHeader, uniqueHeader } from '#core/celery/headers/merged-call.ts';
import { markLength } from '#core/queues/contents/entry-name.ts';
import { pruneDeadLetters, resendDeadLetter } from '#io/brokers/redis/dead-letters.ts';
import { operatorBrokerOnRedis } from '#io/brokers/redis/redis-operator-broker.ts';
import { dropOldDeadLetters } from '#operator/maintenance/retention/drop-old-dead-letters.ts';
import { jobHarnessOf } from '../../support/fixtures/job-harness.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const redis = redisFixture();
const list = 'arp:dead:mail';
const hourMs = 3_600_000;
const nowMs = Date.now();

beforeEach(async () => {
  await redis.client().del(list);
});

/** Letters that died so many hours ago, the oldest first. Undefined: as older operators wrote some, without a time. */
async function bury(...hours: readonly (number | undefined)[]): Promise<void> {
  const letters = hours.map((ago) => {
    const at = ago === undefined ? undefined : new Date(nowMs - ago * hourMs).toISOString();
    return JSON.stringify({ reason: 'Poison', message: `${ago}`, at, text: '{"at":"1970-01-01T00:00:00.000Z"}' });
  });
  await redis.client().lpush(list, ...letters);
}

async function left(): Promise<string[]> {
  const texts = await redis.client().lrange(list, 0, -1);
  return texts.reverse().map((text) => (JSON.parse(text) as { message: string }).message);
}

describe('trimming dead letters', () => {
  test.each([
    { why: 'keeps the newest ones', hours: [4, 3, 2, 1], most: 2, sinceHours: undefined, kept: ['2', '1'] },
    { why: 'drops those beyond the maximum age', hours: [4, 3, 2, 1], most: 9, sinceHours: 2.5, kept: ['2', '1'] },
    { why: 'may drop all of them', hours: [4, 3], most: 9, sinceHours: 1, kept: [] },
    {
      why: 'drops one without a timestamp together with the next',
      hours: [undefined, 3, undefined, 1],
      most: 9,
      sinceHours: 2,
      kept: ['undefined', '1'],
    },
    {
      why: 'drops none by age without a maximum age',
      hours: [9_999, 1],
      most: 9,
      sinceHours: undefined,
      kept: ['9999', '1'],
    },
  ])('enforces the maximum count and age: $why', async ({ hours, most, sinceHours, kept }) => {
    await bury(...hours);
    const sinceMs = sinceHours === undefined ? undefined : nowMs - sinceHours * hourMs;
    expect(await pruneDeadLetters(redis.client(), list, { maxCount: most, sinceMs })).toBe(hours.length - kept.length);
    expect(await left()).toEqual(kept);
  });

  test('drops all expired dead letters at once, however many there are', async () => {
    await bury(...new Array<number>(1_700).fill(3), 1);
    expect(await pruneDeadLetters(redis.client(), list, { maxCount: 10_000, sinceMs: nowMs - 2 * hourMs })).toBe(1_700);
    expect(await left()).toEqual(['1']);
  });

  test('is done by the operator, as the TaskQueue specifies', async () => {
    await bury(3, 2, 1);
    const ref = { namespace: 'shop', name: 'arpeggio' };
    const broker = operatorBrokerOnRedis({
      client: redis.client(),
      db: 0,
      prefix: '',
      openSubscriber: () => redis.client(),
    });
    const queue = { metadata: { name: 'mail' }, spec: { connection: 'arpeggio', deadLetters: { ttl: '90m' } } };
    const reflectors = { taskQueues: { group: () => [queue] } };
    const bench = jobHarnessOf({ dropOldDeadLetters }, { reflectors, nowMs: Date.now });
    bench.open({ ref, broker });
    await bench.clock.advance(30_000);
    await expect.poll(left).toEqual(['1']);
    bench.end();
  });
});

test.each([mergedHeader, uniqueHeader])(
  'a resent dead letter loses its deduplication header %s, so that it runs as a new call',
  async (name) => {
    const client = redis.client();
    const letter = JSON.stringify({ reason: 'Failed', text: JSON.stringify({ headers: { id: 'a', [name]: 'x' } }) });
    const mark = createHash('sha1').update(`${letter.length}:${letter}`).digest('hex').slice(0, markLength);
    await client.lpush(list, letter);
    await resendDeadLetter(client, { list, mark }, { list: 'mail', wakeList: undefined });
    const { headers } = JSON.parse((await client.rpop('mail')) ?? '') as { readonly headers: object };
    expect([headers, name in headers]).toMatchObject([{ id: 'a' }, false]);
  },
);
