import { beforeEach, describe, expect, test } from 'vitest';
import { mergedHeader, uniqueHeader } from '#core/celery/headers/merged-call.ts';
import { markRequeued, markYielded } from '#core/celery/headers/redelivery.ts';
import { requeue } from '../../../worker-image/runtime/intake/requeue-unstarted.ts';
import type { WorkerPorts } from '../../../worker-image/runtime/worker-ports.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { call, headerOf, idsOf, openLab, type Rules } from './keyed-queues-lab.ts';

const redis = redisFixture();
beforeEach(() => redis.client().flushall());

const first = { task: 'work' };
const last = { task: 'work', keep: 'Last' } as const;
const ids = (count: number, head = 'm'): string[] => Array.from({ length: count }, (_each, at) => `${head}${at}`);

/** Equal calls, whose survivor a worker has. */
async function running(rules: Rules, sent: readonly string[]) {
  const lab = await openLab(() => redis.client(), rules);
  const one = await lab.worker();
  await lab.send(sent.map((id) => call(id)));
  await lab.tend();
  const taken = await one.claim(9);
  return { ...lab, one, taken, survivor: { id: idsOf(taken), header: headerOf(taken[0], uniqueHeader) } };
}

describe('in a queue with `unique`, which merges equal calls, an outdated call never runs after the newest one', () => {
  test.each([
    [last, 'v1 v2', 'why'],
    [first, 'v2', ''],
  ])(
    "if the running call's result cannot be shared with its duplicates (with the rule %j, a worker next receives %s)",
    async (rule, next, outcome) => {
      const { lines, one, survivor } = await running({ unique: [rule] }, ['v1', 'v2', 'v3']);
      await lines.endPrimary({ ...survivor, outcome: () => 'why', isUnshared: true });
      const taken = await one.claim(9);
      expect([idsOf(taken), headerOf(taken[0], mergedHeader)]).toEqual([next, outcome]);
    },
  );

  test.each(['runs', 'is parked again'])(
    "if the queue's `unique` rules are edited while the first of the equal calls %s",
    async (where) => {
      const { lines, one, survivor, taken, setRules, tend } = await running({ unique: [last] }, ['v1', 'v2', 'v3']);
      if (where !== 'runs') await one.requeue(taken);
      await tend();
      await setRules({ unique: [last, { task: 'other' }] });
      await tend();
      expect(idsOf(await one.claim(9))).toBe(where === 'runs' ? '' : 'v3');
      await lines.endPrimary({ ...survivor, outcome: () => 'done' });
      expect((await one.claim(9)).map((each) => headerOf(each, mergedHeader))).toEqual(['done', 'done']);
    },
  );
});

test('the count of calls merged by `unique` does not fall when one of the duplicates has to run after all', async () => {
  const { lines, survivor, tend } = await running({ unique: [first] }, ids(3));
  await lines.endPrimary({ ...survivor, outcome: undefined });
  expect(await tend()).toMatchObject({ merged: 2 });
});

test('all messages with the same task id are found and removed from the per-key queues', async () => {
  const { lines, send, tend } = await running({ perKey: { key: 'task', maxInFlight: 1 } }, ['same', 'same', 'same2']);
  expect(await lines.find('jobs', ['same', 'sam'])).toEqual(['same']);
  await send(ids(450).map(() => call('same')));
  await tend();
  expect([...(await lines.withdraw('jobs', ['same']))]).toEqual(['same']);
  expect(await tend()).toMatchObject({ parked: 1 });
});

describe('the token that a message took from a `perKey` rate limit', () => {
  const hourly = { perKey: { key: 'task', rateLimit: '1/h' } };

  test("is refunded when a worker requeues the message unstarted, but not when a worker's pod stops while holding the message", async () => {
    const { one, taken, broker, worker } = await running(hourly, ['m1', 'm2']);
    await requeue(taken, { consumer: one, lease: { released: () => undefined } } as unknown as WorkerPorts);
    expect(idsOf(await one.claim(9))).toBe('m1');
    await broker.retire('pod', 'Stopped');
    expect(idsOf(await (await worker('other')).claim(9))).toBe('');
  });

  test.each([
    ['is given back for a message that is passed on', markYielded, 'm1'],
    ['stays used by a task that requeues itself', (text, tag) => markYielded(markRequeued(text)!, tag), ''],
    ['stays used by a task whose id is sent again', (text) => text, ''],
  ] satisfies [string, typeof markYielded, string][])(
    'is refunded only if the task did not run: the token %s',
    async (_name, mark, next) => {
      const { one, taken } = await running(hourly, ['m1', 'm2']);
      const { text, tag } = taken[0]!;
      const publications = [{ queue: 'jobs', priority: 0, text: mark(text, tag) }];
      await one.settle([{ publications, results: [], deadLetters: [], tag }]);
      expect(idsOf(await one.claim(9))).toBe(next);
    },
  );
});

describe('in a queue with `unique`, one Redis script call does a bounded amount of work', () => {
  test('after 1,500 duplicates of an already finished call were cancelled', async () => {
    const { lines, one, survivor, tend } = await running({ unique: [first] }, [...ids(1_500), 'stays']);
    await lines.endPrimary({ ...survivor, outcome: () => 'done' });
    await lines.withdraw('jobs', ids(1_500));
    expect(await lines.maintain('jobs', 0)).toMatchObject({ hasWorkLeft: true });
    await tend();
    expect(idsOf(await one.claim(9))).toBe('stays');
  });

  test('when `unique` is turned off after thousands of duplicates were cancelled', async () => {
    const { lines, one, survivor, tend, setRules, client } = await running({ unique: [first] }, ids(3_000));
    await lines.endPrimary({ ...survivor, outcome: () => 'done' });
    await lines.withdraw('jobs', ids(3_000).toSpliced(1_500, 1));
    await setRules({});
    await tend();
    expect((await one.claim(9)).map((each) => headerOf(each, mergedHeader))).toEqual(['done']);
    expect(await client.keys('arp:line*')).toEqual([]);
  });

  test('when `unique` is removed and duplicates return to the queue carrying a large result', async () => {
    const { lines, survivor, setRules } = await running({ unique: [first] }, ids(5));
    await lines.endPrimary({ ...survivor, outcome: () => 'x'.repeat(300_000) });
    await setRules({});
    expect(await lines.maintain('jobs', 0)).toMatchObject({ parked: 3 });
  });
});
