import type { Redis } from 'ioredis';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Destination } from '#core/runs/workflow/state/destination.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { planOf } from '#core/runs/canvas/compile.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import { deliverSignal } from '#io/runs/deliver-signal.ts';
import { RedisRunStore } from '#io/runs/redis/redis-run-store.ts';
import { endedRunTtlSeconds, RunKeys, unstartedSignalsTtlSeconds } from '#io/runs/run-keys.ts';
import { startRedis, type RunningRedis } from '../../support/redis.ts';
import { openMemoryRunStore, openRedisRunStore, redisClient } from '../../support/runs/run-stores.ts';
import { beginRun, newUid, outbox, push, request, shard, succeeded } from '../../support/runs/run-requests.ts';
import { runStoreLossSuite } from './run-store-loss-suite.ts';
import { runStoreMapsSuite } from './run-store-maps-suite.ts';
import { runStoreSignalsSuite } from './run-store-signals-suite.ts';
import { runStoreSuite } from './run-store-suite.ts';
import { lengthsSuite, runStoreTextsSuite } from './run-store-texts-suite.ts';

let redis: RunningRedis;
const clients: Redis[] = [];

function client(db = 0): Redis {
  const opened = redisClient(redis.url, db);
  clients.push(opened);
  return opened;
}

beforeAll(async () => {
  redis = await startRedis({ appendOnly: true, inContainer: true });
});

afterAll(async () => {
  for (const each of clients) each.disconnect();
  await redis.stop();
});

describe.each([
  { where: 'in memory', open: () => openMemoryRunStore() },
  { where: 'in Redis', open: () => openRedisRunStore(client(), '', client()) },
  { where: 'in Redis under a prefix', open: () => openRedisRunStore(client(), 'team-', client()) },
])('the store of workflow runs $where', ({ open }) => {
  runStoreSuite(() => Promise.resolve(open()));
  runStoreMapsSuite(() => Promise.resolve(open()));
  runStoreLossSuite(() => Promise.resolve(open()));
  runStoreTextsSuite(() => Promise.resolve(open()));
  runStoreSignalsSuite(() => Promise.resolve(open()));
});

describe('the store of workflow runs in Redis', () => {
  lengthsSuite(() => Promise.resolve(openRedisRunStore(client(), 'long-')));
});

/** A connection that is called by its database. */
function inDatabase({ broker, queue }: Destination) {
  return { db: Number(broker), list: queue, bell: `arp:bell:${queue}` };
}

describe('the Redis data of a workflow run', () => {
  test('is stored under the keys that existing runs already use', async () => {
    const own = client();
    const store = new RedisRunStore({ client: own, prefix: 'keys-' });
    const { run, fence } = await beginRun(store);
    const backlogCounts = [{ queue: 'gpu', held: 2 }];
    const records = [succeeded(1, '1.0')];
    const expansions = [{ step: 3, base: 7, count: 2, width: 3 }];
    await store.advance(run, request(fence, 0, { records, publishes: [outbox(2, 'e')], backlogCounts, expansions }));
    await store.advance(run, request(fence, 1, { records: [succeeded(11, '[2]')] }));
    const { uid, run48 } = run;
    expect(await own.hgetall(`keys-arp:r:${uid}:h`)).toEqual({
      uid,
      run48,
      rev: '2',
      round: '0',
      roundsAt: '',
      retried: '0',
      planVersion: '1',
      digest: 'd1',
      cancelled: '',
      maps: '1',
      'm:3': '7 2 3',
      'q:gpu': '2',
      begunAtMs: expect.stringMatching(/^\d{13}$/) as string,
    });
    const waiting = '0000000000000000';
    const published = '02000000003d0900';
    const ended = '10000000003d0900';
    expect((await own.getBuffer(`keys-arp:r:${uid}:s`))!.toString('hex')).toBe(
      waiting + ended + published + waiting.repeat(8) + ended + waiting,
    );
    expect(await own.hgetall(`keys-arp:r:${uid}:o`)).toEqual({ '1:0': '1.0', '5:1': '[2]' });
    expect(await own.lrange(`keys-arp:r:${uid}:x`, 0, -1)).toEqual(['e']);
    expect(await own.hget('keys-arp:runs:171', run48)).toBe(uid);
    expect(await own.hget('keys-arp:q:171:gpu', uid)).toBe('2');
    expect(await own.get('keys-arp:fence:171')).toBe(String(fence));
    await store.advance(run, request(fence, 2, { backlogCounts: [{ queue: 'gpu', held: 0 }] }));
    expect(await own.exists('keys-arp:q:171:gpu')).toBe(0);
  });

  test('has no expiry while the run is active, and expires seven days after the run ends', async () => {
    const own = client();
    const store = new RedisRunStore({ client: own, prefix: '' });
    const { run, fence } = await beginRun(store);
    await store.advance(run, request(fence, 0, { records: [succeeded(1, '1')] }));
    const keys = new RunKeys('');
    const names = [keys.head(run.uid), keys.slots(run.uid), keys.kept(run.uid)];
    expect(await Promise.all(names.map((name) => own.ttl(name)))).toEqual([-1, -1, -1]);
    await store.end(run);
    for (const name of names) {
      const left = await own.ttl(name);
      expect(left).toBeGreaterThan(endedRunTtlSeconds - 60);
      expect(left).toBeLessThanOrEqual(7 * 24 * 3600);
    }
  });

  test.each([
    { digest: 'd1', adopted: 1 },
    { digest: 'of another spec', adopted: 0 },
  ])(
    "keeps a signal that arrived before the run began only if the Workflow's spec has not changed since (signals kept: $adopted, spec digest: $digest)",
    async ({ digest, adopted }) => {
      const own = client();
      const prefix = `early-${adopted}-`;
      const store = new RedisRunStore({ client: own, prefix });
      const run = { uid: newUid(), run48: '' };
      const plan = planOf(normalise({ wait: 'ok' }));
      const send = (value: string, given = digest) =>
        deliverSignal(
          store.beforeStart(given),
          { key: run, plan, digest: given },
          { name: 'ok', value: value as JsonText, sender: 'ann', groups: [], verified: true },
        );
      expect(await send('1')).toEqual({ ok: true, outcome: 'Accepted', isEarly: true });
      expect(await send('2')).toMatchObject({ refusal: 'Conflict' });
      expect(await send('1', 'edited')).toMatchObject({
        message: expect.stringContaining('spec was changed') as string,
      });
      const head = new RunKeys(prefix).head(run.uid);
      expect(await own.ttl(head)).toBeGreaterThan(unstartedSignalsTtlSeconds - 60);
      expect(await store.read(run)).toBeUndefined();
      await beginRun(store, run.uid);
      expect([(await store.read(run))?.signals?.size ?? 0, await own.ttl(head)]).toEqual([adopted, -1]);
      expect(await send('1', 'edited')).toMatchObject({ ok: false });
    },
  );

  test('loses its expiry when an ended run is retried', async () => {
    const own = client();
    const store = new RedisRunStore({ client: own, prefix: '' });
    const { run, fence } = await beginRun(store);
    await store.advance(run, request(fence, 0, { records: [succeeded(1, '1')], publishes: [outbox(2, 'e')] }));
    await store.end(run);
    const { slots } = (await store.read(run))!;
    await store.advance(run, request(fence, 1, { newRound: { slots, atTicks: 5, retried: 1 } }));
    const keys = new RunKeys('');
    const names = [keys.head(run.uid), keys.slots(run.uid), keys.kept(run.uid), keys.outbox(run.uid)];
    expect(await Promise.all(names.map((name) => own.ttl(name)))).toEqual([-1, -1, -1, -1]);
  });

  test('includes a list of wake-up notifications for idle workers, which never grows beyond 64 entries', async () => {
    const own = client();
    const store = new RedisRunStore({ client: own, prefix: '' });
    const { run, fence } = await beginRun(store);
    const list = `bell-${run.run48}`;
    await store.advance(run, request(fence, 0, { publishes: [push(0, 'a', list), push(1, 'b', list)] }));
    expect(await own.llen(`arp:bell:${list}`)).toBe(1);
    const calls = Array.from({ length: 100 }, (_, i) =>
      store.advance(run, request(fence, i + 1, { publishes: [push(i + 2, 'm', list)] })),
    );
    await Promise.all(calls);
    expect(await own.llen(`arp:bell:${list}`)).toBe(64);
  });

  test('stays in its own database while messages go to lists in other databases of the server', async () => {
    const home = client(3);
    const store = new RedisRunStore({ client: home, prefix: '', addressOf: inDatabase });
    const { run, fence } = await beginRun(store);
    const at = (db: number, step: number) => push(step, `m${step}`, `far-${run.run48}`, String(db));
    const publishes = [at(5, 0), at(3, 1), at(5, 2), at(0, 3)];
    expect(
      await store.advance(
        run,
        request(fence, 0, { publishes, records: [succeeded(9, '9')], backlogCounts: [{ queue: 'q', held: 1 }] }),
      ),
    ).toEqual({ ok: true, rev: 1 });
    const lists = [client(5), home, client(0)].map((each) => each.lrange(`far-${run.run48}`, 0, -1));
    expect(await Promise.all(lists)).toEqual([['m2', 'm0'], ['m1'], ['m3']]);
    expect(await client(5).llen(`arp:bell:far-${run.run48}`)).toBeGreaterThan(0);
    expect((await store.read(run))!.head.rev).toBe(1);
    expect((await store.read(run))!.kept.get(9)).toBe('9');
    expect(await home.hget(`arp:q:${shard}:q`, run.uid)).toBe('1');
    expect(await client(5).keys('arp:r:*')).toEqual([]);
  });

  test("stays in its own Redis database when all of the run's messages go to the broker's database", async () => {
    const home = client(3);
    const store = new RedisRunStore({ client: home, prefix: '', addressOf: inDatabase });
    const { run, fence } = await beginRun(store);
    const list = `broker-${run.run48}`;
    await store.advance(run, request(fence, 0, { publishes: [push(0, 'm', list, '5')] }));
    expect(await Promise.all([client(5), home].map((each) => each.lrange(list, 0, -1)))).toEqual([['m'], []]);
  });

  test.each([
    { why: 'the list is a key of another type', db: 0, blocked: 'list' },
    { why: 'the wake-up list is a key of another type', db: 0, blocked: 'bell' },
    { why: 'there is no such database', db: 999, blocked: 'none' },
  ])('is unchanged when a message cannot be pushed: $why', async ({ db, blocked }) => {
    const own = client();
    const store = new RedisRunStore({ client: own, prefix: '', addressOf: inDatabase });
    const { run, fence } = await beginRun(store);
    const list = `odd-${run.run48}-${blocked}`;
    if (blocked === 'list') await own.set(list, 'a user’s string');
    if (blocked === 'bell') await own.set(`arp:bell:${list}`, 'a user’s string');
    const before = await store.read(run);
    const publishes = [push(0, 'good', `good-${list}`, '0'), push(1, 'bad', list, String(db))];
    const call = store.advance(run, request(fence, 0, { records: [succeeded(2, '1')], publishes }));
    await expect(call).rejects.toMatchObject({ name: 'RunStoreUnavailable' });
    expect(await store.read(run)).toEqual(before);
    expect(await own.exists(`good-${list}`)).toBe(0);
  });

  test('survives a restart of a persistent server, and the scripts are loaded again', async () => {
    const own = client();
    const store = new RedisRunStore({ client: own, prefix: '' });
    const { run, fence } = await beginRun(store);
    const list = `restart-${run.run48}`;
    const publishes = [push(0, 'a', list)];
    await store.advance(run, request(fence, 0, { publishes, records: [succeeded(1, '1.0')] }));
    const before = await store.read(run);
    await redis.kill();
    await expect(store.read(run)).rejects.toMatchObject({ name: 'RunStoreUnavailable' });
    await expect(store.end(run)).rejects.toMatchObject({ name: 'RunStoreUnavailable' });
    await expect(store.clearOutbox(run, ['e'])).rejects.toMatchObject({ name: 'RunStoreUnavailable' });
    await redis.restart();
    const again = new RedisRunStore({ client: client(), prefix: '' });
    expect(await again.read(run)).toEqual(before);
    expect(await again.advance(run, request(fence, 1, { publishes: [push(2, 'b', list)] }))).toEqual({
      ok: true,
      rev: 2,
    });
    expect(await client().lrange(list, 0, -1)).toEqual(['b', 'a']);
    expect(await store.takeShard(shard)).toBe(fence + 1);
  });

  test('is written in the order of the calls when the server has lost the scripts', async () => {
    const own = client();
    const store = new RedisRunStore({ client: own, prefix: '' });
    const { run, fence } = await beginRun(store, newUid());
    await own.script('FLUSH');
    const calls = [0, 1, 2].map((rev) => store.advance(run, request(fence, rev, { records: [succeeded(rev, '1')] })));
    expect(await Promise.all(calls)).toEqual([1, 2, 3].map((rev) => ({ ok: true, rev })));
  });
});
