import { beforeEach, expect, test } from 'vitest';
import { redisFixture } from '../../support/redis/fixture.ts';
import { idsOf, ofTenant, openLab, type Rules } from './keyed-queues-lab.ts';

const redis = redisFixture();
beforeEach(() => redis.client().flushall());
const perKey = { key: 'kwargs.tenant' };
const HOUR_MS = 3_600_000;

/** The first messages are parked, and those of `aside` are set aside. */
async function withAside(rules: Rules, ids: string, aside: string) {
  const lab = await openLab(() => redis.client(), rules);
  await lab.send(ids.split(' ').map((id) => ofTenant(id)));
  await lab.tend();
  const setAside = (forMs: number): Promise<void> => lab.lines.setAside('jobs', aside.split(' '), forMs);
  await setAside(HOUR_MS);
  return { ...lab, setAside, one: await lab.worker() };
}

test('suspended messages in a `perKey` queue are not delivered, and get their old positions back when they are resumed', async () => {
  const { tend, broker, one, setAside } = await withAside({ perKey }, 'a1 a2 a3 a4 b1', 'a1 a3 b1 gone');
  expect(await tend()).toMatchObject({ parked: 5, startable: 2 });
  expect(await broker.find('jobs', new Set(['a1']))).toEqual(new Set(['a1']));
  expect(idsOf(await one.claim(1))).toBe('a2');
  expect(await broker.withdraw('jobs', new Set(['b1']))).toEqual(new Set(['b1']));
  await setAside(0);
  expect(idsOf(await one.claim(9))).toBe('a1 a3 a4');
});

test('suspended messages in a `perKey` queue resume automatically unless the suspension is renewed', async () => {
  const { tend, setAside } = await withAside({ perKey }, 'a1 a2', 'a1 a2');
  await setAside(1);
  await expect.poll(tend, { timeout: 30_000 }).toMatchObject({ startable: 2 });
});

test('suspended messages return to the ordinary queue with all other messages when `perKey` is removed', async () => {
  const { tend, setRules, client } = await withAside({ perKey }, 'a1 a2', 'a1');
  await setRules({});
  await tend();
  expect([await client.llen('jobs'), await client.keys('arp:lines:jobs*')]).toEqual([2, []]);
});

test.each([
  { keep: 'First', before: 'a1', after: 'b1' },
  { keep: 'Last', before: 'a2', after: 'b2' },
] as const)(
  'in a queue with `unique` and `keep: $keep`, no call waits for an equal call that is suspended',
  async ({ keep, before, after }) => {
    const rules = { unique: [{ task: 'work', keep }] };
    const { send, one, setAside } = await withAside(rules, 'a1 a2 b1 c1', 'a1 a2 b1 c1');
    expect(idsOf(await one.claim(9))).toBe(before);
    await send([ofTenant('b2')]);
    expect(idsOf(await one.claim(9))).toBe(after);
    await setAside(0);
    expect(idsOf(await one.claim(9))).toBe('c1');
  },
);
