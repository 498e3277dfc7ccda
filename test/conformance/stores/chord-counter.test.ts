import { describe, expect, test } from 'vitest';
import { RedisChordCounter } from '#io/results/redis/redis-chord-counter.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const redis = redisFixture();
const entry = (taskId: string): string => `[1, "${taskId}", "SUCCESS", 1]`;
const part = (groupId: string, taskId: string, index = Number(taskId.slice(1))) => ({
  groupId,
  taskId,
  index,
  entry: entry(taskId),
});

/** The keys as Celery's releases write them for a client whose `global_keyprefix` is `ns:`. */
describe.each([
  { release: '5.7', key: 'ns:celery-taskset-meta-' },
  { release: '5.4', key: 'ns:_celery-taskset-meta-' },
])('the header tasks of a chord, counted as Celery $release counts them under a key prefix,', ({ release, key }) => {
  test("can finish on both TypeScript and Celery workers, and only one worker gets to send the chord's body", async () => {
    const client = redis.client();
    const counter = new RedisChordCounter(client, 'ns:');
    const group = `g${release}`;
    expect(await counter.report(part(group, 't0'))).toBeUndefined();
    await client.set(`${key}${group}.s`, '3');
    // As a Celery worker reports.
    await client.zadd(`${key}${group}.j`, 1, entry('t1'));
    await client.sadd(`${key}${group}.d`, 't1:1');
    const token = await counter.report(part(group, 't2'));
    expect(await counter.entries(group, token ?? '')).toEqual([entry('t0'), entry('t1'), entry('t2')]);
    expect(await counter.report(part(group, 't2'))).toBeUndefined();
    await counter.finish(group, token ?? '');
    expect(await counter.report(part(group, 't0'))).toBeUndefined();
    expect((await client.keys(`ns:*${group}.[jstd]`)).sort()).toEqual([]);
  });
});

test('a chord that a TypeScript worker starts completes once, whichever of its header tasks are delivered twice', async () => {
  const counter = new RedisChordCounter(redis.client(), 'ns:');
  await counter.expect('own', 2);
  const tokens: (string | undefined)[] = [];
  for (const id of ['t0', 't0', 't1', 't1', 't0']) tokens.push(await counter.report(part('own', id)));
  expect(tokens.map((token) => token !== undefined)).toEqual([false, false, true, false, false]);
});

test("a redelivered header task sends its chord's body only if the worker that first finished the task died before sending the body", async () => {
  const client = redis.client();
  const counter = new RedisChordCounter(client, 'ns:');
  for (const group of ['died', 'lives']) await counter.expect(group, 1);
  await counter.report(part('died', 't0'));
  const token = await counter.report(part('lives', 't0'));
  const again = ['died', 'lives'].map((group) => counter.report(part(group, 't0'), { takesOver: true }));
  // The same connection: both have found the claim before it ends.
  await client.del(await client.keys('ns:*died.c'));
  await counter.finish('lives', token ?? '');
  expect(await Promise.all(again)).toEqual([expect.any(String), undefined]);
});
