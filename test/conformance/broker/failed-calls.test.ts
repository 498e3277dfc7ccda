// The decisions of `failed-calls.lua`, on a real Redis.
import type { Redis } from 'ioredis';
import { afterAll, beforeEach, expect, test } from 'vitest';
import type { PoolReleaseRecord } from '#io/brokers/broker-records.ts';
import { FailedCalls } from '#io/brokers/failing-releases/failed-calls.ts';
import { pruneDeadLetters } from '#io/brokers/redis/dead-letters.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const redis = redisFixture();
const failing = { failingTasks: ['receipt'] };
const roomy = { maxKept: { mail: 10_000 } };
const mebibyte = 1024 * 1024;
const large = 'x'.repeat(500_000);
let client: Redis;
let serial = 0;

beforeEach(async () => {
  client = redis.client();
  await client.flushall();
  await client.config('SET', 'maxmemory', 0);
  serial = 0;
});
afterAll(() => client.config('SET', 'maxmemory', 0));

function review(changes: Partial<PoolReleaseRecord> = {}, pool = 'ml:shop') {
  const release = { release: 'B', isJudged: true, otherPods: { old: 'A' }, running: ['A', 'B'] };
  const tasks = { failingTasks: [], workingTasks: [], namesOnlySome: false };
  return new FailedCalls(client, 'p:', pool).review({ ...release, ...tasks, maxKept: { mail: 30 }, ...changes });
}

/** Fails calls as a worker does. Returns how many of them the script has taken. */
async function fail(count: number, call = {}) {
  const defaults = { pool: 'ml:shop', pod: 'new', queue: 'mail', task: 'receipt', text: '', needsKeepFailed: true };
  const { pool, pod, task, ...letter } = { ...defaults, ...call };
  const calls = new FailedCalls(client, 'p:', pool);
  let taken = 0;
  for (let at = 0; at < count; at += 1)
    taken += Number(await calls.keep(pod, task, { ...letter, reason: 'Failed', message: `call-${++serial}` }));
  return taken;
}

const dead = async () =>
  (await client.lrange('p:arp:dead:mail', 0, -1)).map((text) => JSON.parse(text) as object).reverse();
const counts = async (queue = 'mail') => ({
  kept: await client.llen(`p:arp:dead:${queue}`),
  notKept: Number(await client.get(`p:arp:dead:${queue}$notKept`)),
});
const pendingLists = () => client.keys('p:*:pending:*');

test('the verdict turns the earlier failures of its task into dead letters that name the release', async () => {
  await review();
  await fail(2);
  await fail(1, { task: 'other' });
  await fail(1, { pod: 'old' });
  expect(await dead()).toEqual([]);
  await review(failing);
  await fail(1);
  expect(await dead()).toMatchObject([1, 2, 5].map((at) => ({ release: 'B', message: `call-${at}` })));
});

test.each([
  ['without an operator', undefined, []],
  ["on a pool's first release", { isJudged: false }, []],
  ['of a task that has worked on the release', { workingTasks: ['receipt'] }, ['p:arp:failing:ml:shop:release']],
])('failures %s are not stored', async (_, record, keys) => {
  if (record !== undefined) await review(record);
  expect(await fail(50)).toBe(0);
  expect(await client.keys('p:*')).toEqual(keys);
});

test.each([
  ['the task works', { workingTasks: ['receipt'] }],
  ['the release has no pod any more', { release: 'C', running: ['C'] }],
])('the calls that wait for a verdict are deleted once %s', async (_, record) => {
  await review();
  await fail(3);
  expect(await pendingLists()).toHaveLength(1);
  await review(record);
  expect([await pendingLists(), await dead()]).toEqual([[], []]);
});

test('calls beyond `maxKept` are counted, before the verdict and after it, and displace no dead letter', async () => {
  await client.lpush('p:arp:dead:mail', '{"reason":"Poison"}');
  await review();
  await fail(35);
  expect(await counts()).toEqual({ kept: 1, notKept: 0 });
  await review(failing);
  await fail(5);
  expect(await counts()).toEqual({ kept: 30, notKept: 11 });
  expect(await dead()).toContainEqual({ reason: 'Poison' });
});

test.each([
  ['of a failing release', {}],
  ['of an unknown task', { task: 'renamed', needsKeepFailed: false }],
])('large calls %s take a twentieth of Redis, and dropping them makes room again', async (_, call) => {
  await client.config('SET', 'maxmemory', 32 * mebibyte);
  await review(roomy);
  await fail(1, call);
  await review({ ...roomy, ...failing });
  await fail(60, { ...call, text: large });
  expect(await counts()).toEqual({ kept: 4, notKept: 57 });
  await client.rpop('p:arp:dead:mail', 3);
  await fail(5, { ...call, text: large });
  expect(await counts()).toEqual({ kept: 3, notKept: 60 });
});

test('all pools share one bound, which is 32 MiB without `maxmemory`', async () => {
  for (const queue of ['mail', 'scans']) {
    const call = { pool: `ml:${queue}`, queue };
    await review({ maxKept: {} }, call.pool);
    await fail(1, call);
    await review({ maxKept: {}, ...failing }, call.pool);
    await fail(50, { ...call, text: large });
  }
  expect([await counts('mail'), await counts('scans')]).toEqual([
    { kept: 51, notKept: 0 },
    { kept: 18, notKept: 33 },
  ]);
});

test('a task that keeps failing without a verdict leaves room for the calls of another', async () => {
  await client.config('SET', 'maxmemory', 100 * mebibyte);
  await review(roomy);
  await fail(20, { task: 'hopeless', text: large });
  await fail(2, { text: large });
  await review({ ...roomy, ...failing });
  expect(await counts()).toEqual({ kept: 2, notKept: 0 });
});

test.each([
  ['three quarters full', 16],
  ['full', 12],
])('a Redis that is %s keeps no call, and counts them', async (_, limit) => {
  await review();
  await fail(1);
  await review(failing);
  for (let at = 0; at < 24; at += 1) await client.lpush('backlog', large);
  await client.config('SET', 'maxmemory', limit * mebibyte);
  await fail(2);
  expect(await counts()).toEqual({ kept: 1, notKept: 2 });
});

test('with `keepFailed`, the newest calls are kept whatever their size, and name their release', async () => {
  await client.config('SET', 'maxmemory', 16 * mebibyte);
  await client.hset('p:arp:traffic:failed', 'mail', 3);
  await review({ maxKept: { mail: 3 } });
  await fail(5, { text: large });
  expect(await dead()).toMatchObject([3, 4, 5].map((at) => ({ release: 'B', message: `call-${at}` })));
});

test('dead letters that format 10 has kept beyond `maxKept` are not trimmed', async () => {
  await client.lpush('p:arp:dead:mail', '{}', '{}', '{}');
  await client.set('p:arp:dead:mail$excess', 2);
  expect(await pruneDeadLetters(client, 'p:arp:dead:mail', { maxCount: 1, sinceMs: undefined })).toBe(0);
});

test('if status has no room for all failing tasks, the calls of the others are kept too', async () => {
  await review();
  await fail(5, { task: 'eleventh' });
  await fail(1, { task: 'unlucky' });
  await review({ ...failing, namesOnlySome: true, workingTasks: ['unlucky'] });
  expect(await dead()).toHaveLength(5);
});
