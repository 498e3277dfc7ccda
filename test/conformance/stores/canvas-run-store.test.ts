import { randomUUID } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { parseJson, stringifyJson } from '#core/base/json-text.ts';
import { apiVersion } from '#core/resources/api-group.ts';
import type { StoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import {
  recentNameTtlMs,
  type CanvasRunStore,
  type CanvasRunWrite,
  type CanvasRunList,
} from '#io/canvas-runs/canvas-run-store.ts';
import { canvasRunKey, RedisCanvasRunStore } from '#io/canvas-runs/redis/redis-canvas-run-store.ts';
import { MemoryChordCounter } from '#io/results/memory/memory-chord-counter.ts';
import { RedisChordCounter } from '#io/results/redis/redis-chord-counter.ts';
import { RunKeys } from '#io/runs/run-keys.ts';
import { RecordWriter, currentResultKeyPrefix } from '#io/worker-driven-runs/redis/record-writer.ts';
import { RedisStepClaims } from '#io/worker-driven-runs/redis/redis-step-claims.ts';
import { MemoryCanvasRunStore } from '../../../tools/simulation/stores/memory-canvas-run-store.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { recordSuite, type RecordPlace } from '../run-store/worker-driven-record-suite.ts';

const redis = redisFixture();
const inRedis = (namespaceUid: string = randomUUID()): CanvasRunStore =>
  new RedisCanvasRunStore({ client: redis.client(), prefix: 'app*:', namespaceUid, connection: 'main' });
const roomy = { nowMs: 0, succeeded: 100, failed: 100, bytes: 1e6 };

function runOf(name: string, state?: string): StoredCanvasRun {
  const metadata = { name, namespace: 'shop', uid: `uid-${name}`, resourceVersion: '', generation: 1 };
  return {
    apiVersion,
    kind: 'Workflow',
    metadata: { ...metadata, creationTimestamp: '2026-01-01T00:00:00Z' },
    spec: parseJson('{"task":"add","args":[1.0],"ttlAfterFinished":"1h"}'),
    objectless: { connection: 'main', notes: [] },
    ...(state === undefined ? {} : { status: { state } }),
  };
}

async function write(store: CanvasRunStore, nowMs: number, ...writes: CanvasRunWrite[]) {
  return store.write({ from: (await store.poll()).revision, to: randomUUID(), nowMs, writes });
}

const add = (name: string): CanvasRunWrite => ({ is: 'Add', run: runOf(name) });
const ended = (name: string, state: string, expiresAtMs = 1e6): CanvasRunWrite[] => [
  add(name),
  { is: 'End', run: runOf(name, state), expiresAtMs },
];
const namesOn = async (store: CanvasRunStore, shelf: CanvasRunList): Promise<string[]> =>
  (await store.list(shelf, { limit: 100 })).map(({ run }) => run.metadata.name);

describe.each([
  ['in memory', (): CanvasRunStore => new MemoryCanvasRunStore()],
  ['in Redis', () => inRedis()],
])('the store of CanvasRuns (canvas runs without a Workflow object) %s', (_, open) => {
  test('returns a run with its latest changes, and lists runs without their canvas', async () => {
    const store = open();
    const changed = { ...runOf('a', 'Running'), spec: { ttlAfterFinished: '1h', cancel: true } };
    await write(store, 1, { is: 'Add', run: runOf('a'), offloadedCanvas: 'large' }, { is: 'Change', run: changed });
    const read = await store.read('a');
    expect(stringifyJson(read?.spec)).toBe('{"task":"add","args":[1.0],"ttlAfterFinished":"1h","cancel":true}');
    expect((await store.load()).runs).toEqual([read]);
    expect(await store.list('Live', { limit: 5 })).toEqual([{ atMs: 1, run: changed }]);
    await write(store, 2, { is: 'Remove', name: 'a' });
    expect([await store.read('a'), await store.uids(), await store.readOffloadedCanvas('uid-a')]).toEqual([
      undefined,
      [],
      'large',
    ]);
    await store.removeOffloadedCanvas('uid-a');
    expect(await store.offloadedUids()).toEqual([]);
  });

  test('ignores a change that is based on an older revision', async () => {
    const store = open();
    await write(store, 1, add('a'));
    expect(await store.write({ from: '', to: 'other', nowMs: 2, writes: [add('b')] })).toBe('Outdated');
    expect(await store.uids()).toEqual(['uid-a']);
  });

  test("refuses to reuse a run's name for a day, even after the run is gone", async () => {
    const store = open();
    expect(await write(store, 1, add('a'), ...ended('b', 'Succeeded'), add('a'))).toEqual({ refused: [3] });
    await store.trim({ ...roomy, succeeded: 0 });
    expect(await write(store, 2, add('b'))).toEqual({ refused: [0] });
    expect(await write(store, recentNameTtlMs + 2, add('b'), add('a'))).toEqual({ refused: [1] });
  });

  test('neither skips nor repeats runs with the same timestamp across pages', async () => {
    const store = open();
    await write(store, 1, add('z'));
    await write(store, 2, add('a'), add('c'), add('b'));
    const page = await store.list('Live', { after: { atMs: 2, name: 'b' }, limit: 2 });
    expect(page.map(({ run }) => run.metadata.name)).toEqual(['a', 'z']);
  });

  test('limits the finished runs that it keeps by number, age and size, and keeps all active runs', async () => {
    const store = open();
    await write(store, 1, add('live'), ...ended('s1', 'Succeeded'), ...ended('f1', 'Failed'));
    await write(store, 2, ...ended('s2', 'Succeeded'), ...ended('f2', 'Cancelled'), ...ended('f3', 'Failed', 5));
    expect(await store.trim({ ...roomy, nowMs: 5, succeeded: 1 })).toBe(2);
    expect([await namesOn(store, 'Succeeded'), await namesOn(store, 'Failed')]).toEqual([['s2'], ['f2', 'f1']]);
    await write(store, 3, { is: 'Restore', run: runOf('f1', 'Failed') });
    await store.trim({ ...roomy, bytes: 1 });
    expect(await store.counts()).toEqual({ Live: 2, Succeeded: 0, Failed: 0 });
  });

  test('counts a separately stored canvas definition towards its size limit until the run is removed', async () => {
    const store = open();
    const withCanvas = (name: string): CanvasRunWrite => ({
      is: 'Add',
      run: runOf(name),
      offloadedCanvas: 'x'.repeat(5_000),
    });
    await write(store, 1, withCanvas('a'), { is: 'End', run: runOf('a', 'Succeeded'), expiresAtMs: 1e6 });
    await write(store, 2, withCanvas('b'), { is: 'Remove', name: 'b' }, ...ended('c', 'Succeeded'));
    await store.trim({ ...roomy, bytes: 4_000 });
    expect(await namesOn(store, 'Succeeded')).toEqual(['c']);
  });

  test('keeps requests to retry or cancel a run in order until the operator has handled them', async () => {
    const store = open();
    await write(store, 1, add('a'));
    const asked = [
      await store.requestChange('a', 'Retry'),
      await store.requestChange('a', 'Cancel'),
      await store.requestChange('b', 'Cancel'),
    ];
    expect(asked).toEqual([true, true, false]);
    expect((await store.poll()).requests.map(({ request }) => request)).toEqual(['Retry', 'Cancel']);
    await write(store, 2, { is: 'Answer', name: 'a', request: 'Retry' });
    expect((await store.poll()).requests).toEqual([{ name: 'a', request: 'Cancel' }]);
  });
});

test('the Redis keys that list canvas runs have an expiry only while no run is active', async () => {
  const client = redis.client();
  const store = inRedis('shop');
  await client.set('app*:arp:r:uid-a:s', '');
  await write(store, 1, ...ended('a', 'Succeeded'), ...ended('b', 'Failed'));
  await store.trim({ ...roomy, succeeded: 0 });
  expect(await client.ttl('app*:arp:r:uid-a:s')).toBeGreaterThan(0);
  expect(await client.ttl('app*:arp:objectless:shop:main:heads')).toBeGreaterThan(0);
  await write(store, 2, add('c'));
  await store.trim(roomy);
  expect(await client.ttl('app*:arp:objectless:shop:main:heads')).toBe(-1);
});

test('when Redis is full, the records of succeeded canvas runs are dropped, unless a Workflow object must still be created from them', async () => {
  const client = redis.client();
  const store = inRedis();
  const run = runOf('owed', 'Succeeded');
  const owed = { ...run, objectless: { ...run.objectless, isOwed: true } };
  await write(store, 1, add('owed'), { is: 'End', run: owed, expiresAtMs: 1e6 }, ...ended('failed', 'Failed'));
  await write(store, 2, ...ended('other', 'Succeeded'));
  await client.config('SET', 'maxmemory', '100000');
  await store.trim(roomy).finally(() => client.config('SET', 'maxmemory', '0'));
  expect([await namesOn(store, 'Succeeded'), await namesOn(store, 'Failed')]).toEqual([['owed'], ['failed']]);
});

test.each([
  { state: 'Succeeded', otherBytes: 0, kept: 3 },
  { state: 'Succeeded', otherBytes: 16e6, kept: 0 },
  { state: 'Failed', otherBytes: 0, kept: 16 },
] as const)(
  'a Redis of 20 MB keeps the newest $kept runs of 300 KB that have $state, beside $otherBytes bytes of other data',
  async ({ state, otherBytes, kept }) => {
    const client = redis.client();
    await client.flushall();
    const store = inRedis();
    const names = Array.from({ length: 20 }, (_, at) => `run-${at + 10}`);
    for (const [at, name] of names.entries()) {
      const end = { is: 'End', run: runOf(name, state), expiresAtMs: 1e6 } as const;
      await write(store, at, { is: 'Add', run: runOf(name), offloadedCanvas: 'x'.repeat(300_000) }, end);
    }
    await client.setrange('other', otherBytes, 'x');
    await client.config('SET', 'maxmemory', String(20e6));
    await store.trim({ ...roomy, bytes: 1e9 }).finally(() => client.config('SET', 'maxmemory', '0'));
    await client.del('other');
    expect(await namesOn(store, state)).toEqual(names.toReversed().slice(0, kept));
  },
);

function recordsInMemory(): RecordPlace {
  const results = new Map<string, string>();
  const runs = new Set<string>();
  const chords = new MemoryChordCounter();
  const store = new MemoryCanvasRunStore({
    nowMs: Date.now,
    results,
    hasRun: (uid) => runs.has(uid),
    expectChord: (id, reports) => void chords.expect(id, reports),
  });
  return {
    store,
    chords,
    claims: store.records,
    addAsClient: (record) => store.records.add(record, 'canvases'),
    setResult: (id, text) => Promise.resolve(results.set(id, text)),
    hasResult: (id) => Promise.resolve(results.has(id)),
    beginRun: (uid) => Promise.resolve(runs.add(uid)),
  };
}

/** Records have keys beside those of their store, so each place has a prefix of its own. */
function recordsInRedis(): RecordPlace {
  const client = redis.client();
  const prefix = `${randomUUID()}*:`;
  const place = { client, prefix, namespaceUid: 'shop', connection: 'main' };
  const writer = new RecordWriter({ client, prefix, indexPrefix: canvasRunKey(place, '') }, 'canvases');
  return {
    store: new RedisCanvasRunStore(place),
    chords: new RedisChordCounter(client, prefix),
    claims: new RedisStepClaims(client, prefix),
    addAsClient: (record) => writer.add(record),
    setResult: (id, text) => client.set(currentResultKeyPrefix(prefix) + id, text),
    hasResult: async (id) => (await client.exists(currentResultKeyPrefix(prefix) + id)) === 1,
    beginRun: (uid) => client.set(new RunKeys(prefix).head(uid), ''),
    setFull: (isFull) => client.config('SET', 'maxmemory', isFull ? '1' : '0'),
  };
}

describe('in-memory records of canvases whose workers send each next step themselves', () =>
  recordSuite(recordsInMemory));
describe('Redis records of canvases whose workers send each next step themselves', () => recordSuite(recordsInRedis));
