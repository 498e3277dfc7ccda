import { randomUUID } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { parseJson, stringifyJson } from '#core/base/json-text.ts';
import { apiVersion } from '#core/resources/api-group.ts';
import type { ObjectlessRun } from '#core/resources/objectless-run.ts';
import { MemoryObjectlessStore } from '#io/objectless/memory/memory-objectless-store.ts';
import {
  rememberedMs,
  type ObjectlessStore,
  type ObjectlessWrite,
  type Shelf,
} from '#io/objectless/objectless-store.ts';
import { parseRun } from '#io/objectless/objectless-text.ts';
import { RedisObjectlessStore } from '#io/objectless/redis/redis-objectless-store.ts';
import { MemoryRunStore } from '#io/runs/memory/memory-run-store.ts';
import { readHeld } from '#io/runs/redis/read-held.ts';
import { RedisRunStore } from '#io/runs/redis/redis-run-store.ts';
import { redisOfFile } from '../support/redis-of-file.ts';
import { releasedScripts } from '../support/released-objectless.ts';
import { changeOf, endOf, messageTo, nextWrite, recordOf, smallRunOf, uidOf, writeSmall } from './small-run-records.ts';
import { smallRunSuite, type SmallPlace } from './small-run-suite.ts';

const redis = redisOfFile();
const inRedis = (namespaceUid: string = randomUUID()): ObjectlessStore =>
  new RedisObjectlessStore({ client: redis.client(), prefix: 'app*:', namespaceUid, connection: 'main' });
const roomy = { nowMs: 0, succeeded: 100, failed: 100, bytes: 1e6 };

function runOf(name: string, state?: string): ObjectlessRun {
  const metadata = { name, namespace: 'shop', uid: `uid-${name}`, resourceVersion: '', generation: 1 };
  return {
    ...{ apiVersion, kind: 'Workflow', metadata: { ...metadata, creationTimestamp: '2026-01-01T00:00:00Z' } },
    spec: parseJson('{"task":"add","args":[1.0],"ttlAfterFinished":"1h"}'),
    objectless: { connection: 'main', notes: [] },
    ...(state === undefined ? {} : { status: { state } }),
  };
}

async function write(store: ObjectlessStore, nowMs: number, ...writes: ObjectlessWrite[]) {
  return store.write({ from: (await store.look()).revision, to: randomUUID(), nowMs, writes });
}

const add = (name: string): ObjectlessWrite => ({ is: 'Add', run: runOf(name) });
const ended = (name: string, state: string, expiresAtMs = 1e6): ObjectlessWrite[] => [
  add(name),
  { is: 'End', run: runOf(name, state), expiresAtMs },
];
const namesOn = async (store: ObjectlessStore, shelf: Shelf): Promise<string[]> =>
  (await store.list(shelf, { most: 100 })).map(({ run }) => run.metadata.name);

describe.each([
  ['in memory', (): ObjectlessStore => new MemoryObjectlessStore()],
  ['in Redis', () => inRedis()],
])('runs without an object %s', (_, open) => {
  test('a run is read as it was changed, and lists leave its canvas out', async () => {
    const store = open();
    const changed = { ...runOf('a', 'Running'), spec: { ttlAfterFinished: '1h', cancel: true } };
    await write(store, 1, { is: 'Add', run: runOf('a'), apart: 'large' }, { is: 'Change', run: changed });
    const read = await store.read('a');
    expect(stringifyJson(read?.spec)).toBe('{"task":"add","args":[1.0],"ttlAfterFinished":"1h","cancel":true}');
    expect((await store.load()).runs).toEqual([read]);
    expect(await store.list('Live', { most: 5 })).toEqual([{ atMs: 1, run: changed }]);
    await write(store, 2, { is: 'Remove', name: 'a' });
    expect([await store.read('a'), await store.uids(), await store.apart('uid-a')]).toEqual([undefined, [], 'large']);
    await store.removeApart('uid-a');
    expect(await store.apartUids()).toEqual([]);
  });

  test('a change that builds on an older revision changes nothing', async () => {
    const store = open();
    await write(store, 1, add('a'));
    expect(await store.write({ from: '', to: 'other', nowMs: 2, writes: [add('b')] })).toBe('Outdated');
    expect(await store.uids()).toEqual(['uid-a']);
  });

  test('a name is refused for a day, also when its run is gone', async () => {
    const store = open();
    expect(await write(store, 1, add('a'), ...ended('b', 'Succeeded'), add('a'))).toEqual({ refused: [3] });
    await store.trim({ ...roomy, succeeded: 0 });
    expect(await write(store, 2, add('b'))).toEqual({ refused: [0] });
    expect(await write(store, rememberedMs + 2, add('b'), add('a'))).toEqual({ refused: [1] });
  });

  test('pages neither skip nor repeat runs of the same moment', async () => {
    const store = open();
    await write(store, 1, add('z'));
    await write(store, 2, add('a'), add('c'), add('b'));
    const page = await store.list('Live', { after: { atMs: 2, name: 'b' }, most: 2 });
    expect(page.map(({ run }) => run.metadata.name)).toEqual(['a', 'z']);
  });

  test('ended runs are bounded by number, age and size, and live ones stay', async () => {
    const store = open();
    await write(store, 1, add('live'), ...ended('s1', 'Succeeded'), ...ended('f1', 'Failed'));
    await write(store, 2, ...ended('s2', 'Succeeded'), ...ended('f2', 'Cancelled'), ...ended('f3', 'Failed', 5));
    expect(await store.trim({ ...roomy, nowMs: 5, succeeded: 1 })).toBe(2);
    expect([await namesOn(store, 'Succeeded'), await namesOn(store, 'Failed')]).toEqual([['s2'], ['f2', 'f1']]);
    await write(store, 3, { is: 'Restore', run: runOf('f1', 'Failed') });
    await store.trim({ ...roomy, bytes: 1 });
    expect(await store.counts()).toEqual({ Live: 2, Succeeded: 0, Failed: 0 });
  });

  test('a canvas that is kept apart counts among the bytes until its run goes', async () => {
    const store = open();
    const withCanvas = (name: string): ObjectlessWrite => ({ is: 'Add', run: runOf(name), apart: 'x'.repeat(5_000) });
    await write(store, 1, withCanvas('a'), { is: 'End', run: runOf('a', 'Succeeded'), expiresAtMs: 1e6 });
    await write(store, 2, withCanvas('b'), { is: 'Remove', name: 'b' }, ...ended('c', 'Succeeded'));
    await store.trim({ ...roomy, bytes: 4_000 });
    expect(await namesOn(store, 'Succeeded')).toEqual(['c']);
  });

  test('requests wait in their order until they are answered', async () => {
    const store = open();
    await write(store, 1, add('a'));
    const asked = [await store.ask('a', 'Retry'), await store.ask('a', 'Cancel'), await store.ask('b', 'Cancel')];
    expect(asked).toEqual([true, true, false]);
    expect((await store.look()).asked.map(({ request }) => request)).toEqual(['Retry', 'Cancel']);
    await write(store, 2, { is: 'Answer', name: 'a', request: 'Retry' });
    expect((await store.look()).asked).toEqual([{ name: 'a', request: 'Cancel' }]);
  });
});

test('the keys of a dropped run expire soon, and those of the store only while no run is live', async () => {
  const [client, store] = [redis.client(), inRedis('shop')];
  await client.set('app*:arp:r:uid-a:s', '');
  await write(store, 1, ...ended('a', 'Succeeded'), ...ended('b', 'Failed'));
  await store.trim({ ...roomy, succeeded: 0 });
  expect(await client.ttl('app*:arp:r:uid-a:s')).toBeGreaterThan(0);
  expect(await client.ttl('app*:arp:objectless:shop:main:heads')).toBeGreaterThan(0);
  await write(store, 2, add('c'));
  await store.trim(roomy);
  expect(await client.ttl('app*:arp:objectless:shop:main:heads')).toBe(-1);
});

/** Small runs have keys beside those of their store, so each place has a prefix of its own. */
function smallInRedis() {
  const [client, queue] = [redis.client(), randomUUID()];
  const prefix = `${queue}*:`;
  const storeOf = (connection: string) =>
    new RedisObjectlessStore({ client, prefix, namespaceUid: 'shop', connection });
  const waiting = async () => (await client.lrange(queue, 0, -1)).toReversed();
  const runs = new RedisRunStore({ client, prefix });
  return {
    client,
    prefix,
    start: `${prefix}arp:objectless:shop:main:`,
    store: storeOf('main'),
    storeOf,
    runs,
    queue,
    waiting,
  };
}

function smallInMemory(): SmallPlace {
  const pushed: string[] = [];
  const around = { nowMs: Date.now, push: (_: unknown, message: string) => void pushed.push(message) };
  const runs = new MemoryRunStore(around);
  return {
    store: new MemoryObjectlessStore({ ...around, runs }),
    runs,
    queue: 'q',
    waiting: () => Promise.resolve(pushed),
  };
}

describe('small runs in memory', () => smallRunSuite(smallInMemory));

describe('small runs in Redis', () => {
  smallRunSuite(smallInRedis);

  test('a queue that refuses messages names its runs, and nothing is written', async () => {
    const { client, store, queue, waiting } = smallInRedis();
    await client.set(`${queue}-text`, 'no list');
    await writeSmall(store, { adds: ['a', 'b', 'c'].map((name) => recordOf(name)) });
    const changes = Object.entries({ a: queue, b: `${queue}-text`, c: `${queue}-text` }).map(([name, to]) =>
      changeOf(name, 1, messageTo(to, name)),
    );
    const made = await nextWrite(store, { changes, adds: [recordOf('d')] });
    expect(await store.writeSmall(made)).toEqual({ is: 'Unsendable', names: new Set(['b', 'c']) });
    expect([await store.readSmall(['a', 'd']), await waiting()]).toEqual([[recordOf('a'), undefined], []]);
    expect(await store.writeSmall({ ...made, changes: changes.slice(0, 1) })).toEqual({
      is: 'Written',
      adds: ['Added'],
    });
    expect(await waiting()).toEqual(['a']);
  });

  test('messages that go first are taken before those that wait, in their own order', async () => {
    const { store, queue, waiting } = smallInRedis();
    await writeSmall(store, { adds: [recordOf('a')] });
    const first = ['2', '3'].map((text) => ({ ...messageTo(queue, text), goesFirst: true }));
    await writeSmall(store, { changes: [changeOf('a', 1, messageTo(queue, '1'), ...first)] });
    expect(await waiting()).toEqual(['2', '3', '1']);
  });

  test('pools see the tasks that the small runs of all connections hold back', async () => {
    const { client, prefix, store, storeOf } = smallInRedis();
    await writeSmall(store, {
      ledger: [
        ['x', 4],
        ['y', 1],
      ],
    });
    await writeSmall(storeOf('other'), { ledger: [['x', 3]] });
    await writeSmall(store, { ledger: [['y', 0]] });
    expect([...(await readHeld(client, prefix, ['x', 'y'])).values()]).toEqual([7, 0]);
  });

  test('no key expires while a run is live, and all do afterwards with no bytes left', async () => {
    const { client, prefix, start, store } = smallInRedis();
    const keys = (pattern: string) => client.keys(`${pattern.replace('*', '\\*')}*`);
    const lives = async (pattern: string) => Promise.all((await keys(pattern)).map((key) => client.ttl(key)));
    await writeSmall(store, { adds: [recordOf('a', { apart: 'hidden' }), recordOf('b')] });
    await writeSmall(store, { ends: [endOf('a')] });
    await store.trim({ ...roomy, succeeded: 0 });
    await store.removeApart(uidOf('a'));
    await store.trim(roomy);
    expect(new Set(await lives(start))).toEqual(new Set([-1]));
    await write(
      store,
      2,
      { is: 'TakeOver', run: smallRunOf('b'), state: recordOf('b').state },
      { is: 'Remove', name: 'b' },
    );
    await store.trim(roomy);
    expect(await client.get(`${start}bytes`)).toBe('0');
    expect(Math.min(...(await lives(prefix)))).toBeGreaterThan(0);
    await writeSmall(store, { adds: [recordOf('c')] });
    expect(new Set(await lives(start))).toEqual(new Set([-1]));
  });

  test('the released operator leaves live ones whole, and the next leader keeps them from expiring', async () => {
    const { client, start, store } = smallInRedis();
    const released = releasedScripts(client, start);
    await writeSmall(store, { adds: [recordOf('live'), recordOf('ended')] });
    await writeSmall(store, { ends: [endOf('ended', { isOwed: true })] });
    expect(parseRun(await client.hget(`${start}heads`, 'live'))).toBeUndefined();
    expect([await released.add('live'), await released.trim()]).toEqual([[0], 1]);
    expect(await client.ttl(`${start}heads`)).toBeGreaterThan(86_400);
    await writeSmall(store, { from: undefined });
    expect([await client.ttl(`${start}heads`), await store.readSmall(['live'])]).toEqual([-1, [recordOf('live')]]);
    expect([await store.read('ended'), (await store.look()).owed]).toEqual([undefined, ['ended']]);
    await write(store, 6, { is: 'Remove', name: 'ended' }, { is: 'Remove', name: 'live' });
    expect([(await store.look()).owed, await client.get(`${start}bytes`)]).toEqual([[], '0']);
  });
});
