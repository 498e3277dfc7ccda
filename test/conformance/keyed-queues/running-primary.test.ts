/* The scripts that serve a running survivor: the lease of a replacement, pages of merged calls, and revoking for all. */
import { beforeEach, describe, expect, test } from 'vitest';
import { mergedHeader, uniqueHeader } from '#core/celery/headers/merged-call.ts';
import { CANCELLED_LEASE_MS, REPLACEMENT_LEASE_MS } from '#core/celery/headers/running-primary.ts';
import { keyHeader } from '#core/celery/task-message.ts';
import { BrokerKeys } from '#io/brokers/broker-keys.ts';
import { endUniqueLua } from '#io/brokers/lua-scripts.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { call, headerOf, idsOf, openLab } from './keyed-queues-lab.ts';

const redis = redisFixture();
beforeEach(() => redis.client().flushall());

const base = new BrokerKeys('').keyQueues('jobs');
const calls = (count: number): string[] => Array.from({ length: count }, (_each, at) => call(`m${at}`));

/** The call `one` runs, and these messages are merged into it. */
async function running(merged: readonly string[]) {
  const lab = await openLab(() => redis.client(), { unique: [{ task: 'work' }] });
  const worker = await lab.worker();
  await lab.send([call('one'), ...merged]);
  await lab.tend();
  const taken = await worker.claim(9);
  const survivor = { id: 'one', header: headerOf(taken[0], uniqueHeader) };
  const [name = ''] = survivor.header.split(' ');
  /** Lets time pass for the group. */
  const pass = async (ms: number): Promise<void> => {
    const text = (await lab.client.hget(`${base}calls`, name)) ?? '';
    const earlier = text.replaceAll(/("(?:awayUntil|polledAt)":)(\d+)/g, (_all, field, at) => `${field}${at - ms}`);
    await lab.client.hset(`${base}calls`, name, earlier);
    await lab.client.zadd(`${base}timers`, 'XX', 'INCR', -ms, name);
    await lab.tend();
  };
  const replace = async (): Promise<void> => {
    await lab.client.eval(endUniqueLua, 0, '', survivor.header, 'one', 'Replaced');
    await worker.end(taken);
  };
  return { ...lab, survivor, pass, replace, claim: () => worker.claim(9) };
}

describe('a `unique` call that has replaced itself with other tasks', () => {
  const almost = REPLACEMENT_LEASE_MS - 600_000;

  test.each([
    [false, 'm0'],
    [true, ''],
  ])(
    'keeps its duplicates waiting past the timeout only while those tasks are active (active: %s, runs next: %j)',
    async (isActive, next) => {
      const { lines, survivor, pass, replace, claim } = await running(calls(2));
      await replace();
      await pass(almost);
      expect(idsOf(await claim())).toBe('');
      expect(await lines.pollPrimary(survivor, isActive)).toMatchObject({ status: 'Away' });
      await pass(almost);
      expect(idsOf(await claim())).toBe(next);
    },
  );

  test('lets a duplicate run soon after one of those tasks is revoked', async () => {
    const { lines, survivor, pass, replace, claim } = await running(calls(1));
    await replace();
    await lines.endPrimary({ ...survivor, outcome: undefined, isMember: true });
    expect(idsOf(await claim())).toBe('');
    await pass(CANCELLED_LEASE_MS);
    expect(idsOf(await claim())).toBe('m0');
  });

  test('stays revoked after a `revoke_unique` command, even once a worker has discarded one of those tasks', async () => {
    const { lines, survivor, replace, client } = await running([]);
    await replace();
    await lines.revokeUnique('one');
    await lines.endPrimary({ ...survivor, outcome: undefined });
    const revoked = { status: 'Revoked', replacedAt: expect.any(Number) as number };
    expect(await lines.pollPrimary(survivor, false)).toEqual(revoked);
    await client.zincrby(new BrokerKeys('').revoked, -2 * CANCELLED_LEASE_MS, '\nreplaced one');
    expect(await lines.pollPrimary(survivor, true)).toEqual(revoked);
    expect(await lines.pollPrimary(survivor, false)).toEqual({ status: 'Ended' });
  });
});

describe('a worker that asks Redis for the duplicates of its running `unique` call', () => {
  test('gets at most 200 at a time: always the newest, and the others in rotation', async () => {
    const { lines, survivor, pass } = await running(calls(500));
    const seen = new Set<string>();
    for (let polls = 0; polls < 3; polls += 1) {
      const { merged = [] } = await lines.pollPrimary(survivor, true);
      expect([merged.length, merged[0]]).toEqual([200, 'm499']);
      for (const id of merged) seen.add(id);
      await pass(1_000);
    }
    expect(seen.size).toBe(500);
  });

  test('gets no duplicates that are steps of Workflows or that ignore their result', async () => {
    const unwanted = [{ [keyHeader]: 'run/step' }, { ignore_result: true }].map((each) => call('x', '[]', '{}', each));
    const { lines, survivor } = await running([...unwanted, call('plain')]);
    expect(await lines.pollPrimary(survivor, true)).toEqual({ status: 'Running', merged: ['plain'] });
  });
});

test('`revoke_unique` revokes a call and its duplicates but not an equal call sent later, even when a slow worker repeats the command', async () => {
  const { lines, survivor, send, tend, claim } = await running(calls(2));
  expect(await lines.revokeUnique('m1')).toEqual(['m1', 'one']);
  await send([call('later')]);
  await tend();
  expect([await lines.revokeUnique('m1'), await lines.revokeUnique('none')]).toEqual([['m1', 'one'], ['none']]);
  const ended = await claim();
  expect([idsOf(ended), JSON.parse(headerOf(ended[0], mergedHeader))]).toMatchObject(['m0 m1', { isRevoked: true }]);
  await lines.endPrimary({ ...survivor, outcome: () => 'too late' });
  const next = await claim();
  expect([idsOf(next), headerOf(next[0], mergedHeader)]).toEqual(['later', '']);
});
