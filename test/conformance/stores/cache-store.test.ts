import { describe, expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { defaultCacheLimits, type CacheLimits, type NewEntry } from '#core/tasks/cache/cache-entry.ts';
import { maxCacheReplyBytes, type CacheStore } from '#io/cache/cache-store.ts';
import { MemoryCacheStore } from '#io/cache/memory/memory-cache-store.ts';
import { cacheKeys } from '#io/cache/redis/cache-scripts.ts';
import { CachedValues } from '#io/cache/redis/cached-values.ts';
import { RedisCacheStore } from '#io/cache/redis/redis-cache-store.ts';
import { indexCachedValues } from '#io/migrations/index-old-data.ts';
import { ValueIndex } from '#io/values/redis/value-index.ts';
import { deleteStaleValues } from '#operator/maintenance/retention/delete-stale-values.ts';
import { jobHarnessOf } from '../../support/fixtures/job-harness.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const redis = redisFixture();
const hour = 3_600_000;
let namespaces = 0;

function onRedis(bounds: CacheLimits = defaultCacheLimits): RedisCacheStore {
  return new RedisCacheStore({ client: redis.client(), prefix: 'p:', namespaceUid: `n${(namespaces += 1)}`, bounds });
}

function entry(key: string, more: Partial<NewEntry> = {}): NewEntry {
  const origin = { task: 'a task', version: 'ü "1"\n', workflow: 'w' };
  return { key, origin, result: `"of ${key}"` as JsonText, ttlMs: hour, bytes: 10, largeBytes: 0, folder: '', ...more };
}

const large = (key: string, largeBytes: number): NewEntry => entry(key, { largeBytes, folder: `cache-${key}` });

/** Items of one batch, with a letter for each. */
const sharing = (keys: string, largeBytes: number): NewEntry[] =>
  keys.split('').map((key) => entry(key, { largeBytes, folder: `cache-batch-${keys}` }));

/** Those of the keys, one letter each, that have an entry. */
async function found(store: CacheStore, keys: string, maxAgeMs = hour): Promise<string> {
  const questions = keys.split('').map((key) => ({ key, maxAgeMs }));
  return (await store.find(questions, 'run')).map((each) => each?.key ?? '').join('');
}

describe.each([
  { name: 'memory', open: (bounds: CacheLimits): CacheStore => new MemoryCacheStore({ nowMs: Date.now, bounds }) },
  { name: 'Redis', open: onRedis },
])('the cache of task results in $name', ({ open }) => {
  const bounded = (bounds: Partial<CacheLimits> = {}): CacheStore => open({ ...defaultCacheLimits, ...bounds });

  test('returns the most recently stored entry for a key with all its fields, and no entry of another namespace', async () => {
    const store = bounded();
    const { ttlMs: _, ...kept } = entry('a', { result: '[NaN, 1.0]' as JsonText });
    await store.put([entry('a'), { ...kept, ttlMs: 8_760 * hour }]);
    const [first] = await store.find([{ key: 'a', maxAgeMs: hour }], 'run');
    expect(first).toMatchObject(kept);
    expect((first?.expiresAtMs ?? 0) - (first?.storedAtMs ?? 0)).toBe(8_760 * hour);
    expect(await found(bounded(), 'a')).toBe('');
  });

  test('returns no entry that has expired, or is older than the lookup allows', async () => {
    const store = bounded();
    await store.put([entry('a', { ttlMs: 1 }), entry('b')]);
    await expect.poll(() => found(store, 'ab')).toBe('b');
    expect(await found(store, 'b', 1)).toBe('');
  });

  test.each([{ maxEntries: 3 }, { maxBytes: 39 }])(
    'evicts the least recently used entries to stay within its limit: %o',
    async (bounds) => {
      const store = bounded(bounds);
      await store.put([entry('a'), entry('b'), entry('c')]);
      await found(store, 'a');
      expect(await store.put([entry('d'), entry('d')])).toEqual({ refused: 0, evicted: 1 });
      expect(await found(store, 'abcd')).toBe('acd');
    },
  );

  test('drops expired entries before others', async () => {
    const store = bounded({ maxEntries: 2 });
    await store.put([entry('a'), entry('b', { ttlMs: 1 })]);
    await expect.poll(() => found(store, 'b')).toBe('');
    expect(await store.put([entry('c')])).toEqual({ refused: 0, evicted: 0 });
    expect(await found(store, 'abc')).toBe('ac');
  });

  test('does not evict small entries when only the size limit for large values is exceeded', async () => {
    const store = bounded({ maxLargeBytes: 2 ** 37 });
    await store.put([entry('a'), large('b', 2 ** 36), large('c', 2 ** 36), large('d', 1)]);
    expect(await found(store, 'abcd')).toBe('acd');
    await store.dropValues(['cache-c', 'cache-none']);
    expect(await found(store, 'abcd')).toBe('ad');
  });

  test('refuses an entry that alone exceeds a size limit, and also drops the older entry under the same key', async () => {
    const store = bounded({ maxBytes: 100 });
    await store.put([entry('a'), entry('b')]);
    expect(await store.put([entry('a', { bytes: 101 })])).toEqual({ refused: 1, evicted: 0 });
    expect(await found(store, 'ab')).toBe('b');
    expect(await bounded({ maxEntries: 0 }).put([entry('a')])).toEqual({ refused: 1, evicted: 0 });
  });

  test('counts a large value that several entries share only once, and evicts all those entries together with the value', async () => {
    const store = bounded({ maxLargeBytes: 10 });
    expect(await store.put([...sharing('abc', 6), ...sharing('d', 4)])).toEqual({ refused: 0, evicted: 0 });
    expect(await store.put(sharing('e', 1))).toEqual({ refused: 0, evicted: 3 });
    await store.put(sharing('ab', 5));
    await store.dropValues(['cache-batch-ab']);
    expect(await store.put(sharing('f', 5))).toEqual({ refused: 0, evicted: 0 });
    expect(await found(store, 'abcdef')).toBe('def');
  });

  test('can peek at an entry, or at the newest entry of a task, without counting that as a use', async () => {
    const store = bounded({ maxEntries: 2 });
    const { origin } = entry('a');
    await store.put([entry('a'), entry('b', { origin: { images: ['app:1'], ...origin } })]);
    const questions = [origin, { ...origin, key: 'a' }, { ...origin, key: 'c' }, { ...origin, version: '2' }];
    const newest = { key: 'b', origin: { images: ['app:1'] } };
    expect(await store.peek(questions)).toMatchObject([newest, { key: 'a' }, undefined, undefined]);
    await store.put([entry('c')]);
    expect(await found(store, 'abc')).toBe('bc');
  });

  test('cuts off a reply that exceeds the size limit', async () => {
    const store = bounded();
    await store.put(['a', 'b', 'c'].map((key) => entry(key, { bytes: maxCacheReplyBytes })));
    expect(await found(store, 'abc')).toBe('ab');
  });
});

test('a large cached task result is kept while its cache entry exists, and afterwards for the runs that used the result', async () => {
  const store = onRedis();
  const values = new CachedValues(redis.client(), 'p:');
  await store.put([large('e', 5), large('f', 5)]);
  await found(store, 'e');
  expect(await values.withoutEntry(['cache-e', 'cache-f'])).toEqual(new Map());
  expect(await store.drop(['e', 'f', '0'])).toBe(2);
  expect(Object.fromEntries(await values.withoutEntry(['cache-e', 'cache-f']))).toEqual({
    'cache-e': ['run'],
    'cache-f': [],
  });
  await values.forget('cache-e');
  expect(await redis.client().keys('*cache-e')).toEqual([]);
});

test('a large value that several cache entries share is kept until the last of those entries is gone', async () => {
  const store = onRedis();
  const values = new CachedValues(redis.client(), 'p:');
  await store.put(sharing('789', 5).map((each) => (each.key === '9' ? { ...each, ttlMs: 1 } : each)));
  await expect.poll(() => found(store, '9')).toBe('');
  await store.drop(['8', '9']);
  expect(await values.withoutEntry(['cache-batch-789'])).toEqual(new Map());
  await store.put([entry('7')]);
  expect([...(await values.withoutEntry(['cache-batch-789'])).keys()]).toEqual(['cache-batch-789']);
});

test('cache entries of format 3 cannot be looked up by task name, but are deleted with their large values once they are migrated', async () => {
  const store = onRedis();
  const client = redis.client();
  const keys = cacheKeys('p:', `n${namespaces}`);
  await store.put([large('0', 5)]);
  await client.multi().del(keys.sharers, keys.newest).exec();
  await store.put([entry('a', { origin: { task: 'other', version: '', workflow: 'w' } })]);
  expect(await store.peek([entry('0').origin])).toEqual([undefined]);
  await indexCachedValues({ client, prefix: 'p:', owner: `n${namespaces}` });
  await store.dropValues(['cache-0']);
  expect([await found(store, '0a'), await client.hget(keys.sums, 'large')]).toEqual(['a', '0']);
});

test('a finished run no longer prevents the deletion of a large cached result that it used', async () => {
  const store = onRedis();
  const values = new CachedValues(redis.client(), 'p:');
  await store.put([large('1', 5), large('2', 5)]);
  const questions = ['1', '2'].map((key) => ({ key, maxAgeMs: hour }));
  for (const run of ['gone', 'live', 'old']) await store.find(questions, run);
  const folders = [...Array.from({ length: 499 }, (_, at) => `cache-none${at}`), 'cache-1', 'cache-2'];
  await values.dropStaleUsers(folders, (runs) => Promise.resolve(runs.filter((run) => run !== 'live')));
  expect(await found(store, '1')).toBe('1');
  await store.drop(['2']);
  expect(Object.fromEntries(await values.withoutEntry(['cache-1', 'cache-2']))).toEqual({ 'cache-2': ['live'] });
});

test("the Redis keys of a namespace's task result cache are deleted with its last entry", async () => {
  await onRedis().put([entry('a', { ttlMs: 1 })]);
  const client = redis.client();
  await expect.poll(() => client.keys(`p:arp:cache:n${namespaces}:*`)).toEqual([]);
});

test("the operator drops a deleted Workflow's reference to a large cached result, and keeps the reference of an existing Workflow", async () => {
  const client = redis.client();
  const store = new RedisCacheStore({ client, prefix: 'o:', namespaceUid: 'n' });
  await Promise.all([store.put([large('3', 5)]), new ValueIndex(client, 'o:').register('cache-3')]);
  for (const run of ['deleted', 'live']) await store.find([{ key: '3', maxAgeMs: hour }], run);
  const values = { url: 's3://results', tls: false, host: 'store', port: 9000 };
  const connection = {
    ref: { namespace: 'ml', name: 'arpeggio' },
    settings: { resultKeyPrefix: 'o:', values },
    results: client,
  };
  const list = () => [{ metadata: { uid: 'live' }, spec: {} }];
  const reflectors = { workflows: { list, listUncached: list, subscribe: () => () => undefined } };
  const canvasRuns = { selectUnknownUids: (uids: string[]) => uids };
  const bench = jobHarnessOf({ deleteStaleValues }, { reflectors, canvasRuns, config: {} });
  bench.open(connection);
  await bench.clock.advance(5_000);
  await expect.poll(() => client.smembers('o:arp:values:users:cache-3')).toEqual(['live']);
  bench.end();
});
