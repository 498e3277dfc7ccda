import { once } from 'node:events';
import type { Redis } from 'ioredis';
import { afterEach, describe, expect, test, vi } from 'vitest';
import type { Publish } from '#core/runs/workflow/state/advance.ts';
import { MemoryRunStore } from '#io/runs/memory/memory-run-store.ts';
import { RedisRunStore } from '#io/runs/redis/redis-run-store.ts';
import type { RunKey } from '#io/runs/run-store.ts';
import { startLocalRedis } from '../../support/redis/server-process.ts';
import type { RedisOptions, RunningRedis } from '../../support/redis.ts';
import { beginRun, push, request, shard, succeeded } from '../../support/runs/run-requests.ts';
import { redisClient } from '../../support/runs/run-stores.ts';
import { openTcpSwitch } from '../../support/network/tcp-switch.ts';

const closing: (() => unknown)[] = [];

afterEach(async () => {
  for (const close of closing.splice(0).reverse()) await close();
});

async function startServer(options: RedisOptions = {}): Promise<RunningRedis> {
  const server = await startLocalRedis(options);
  closing.push(() => server.stop());
  return server;
}

function openClient(url: string): Redis {
  const client = redisClient(url);
  closing.push(() => client.disconnect());
  return client;
}

/** A store that is watched, once its server has been seen; it looks so seldom that only new connections count. */
async function watched(url: string, checkIntervalMs = 3_600_000) {
  const client = openClient(url);
  const store = new RedisRunStore({ client, prefix: '', checkIntervalMs });
  const onChanged = vi.fn();
  closing.push(store.watchServer(onChanged));
  await client.ping();
  const { run, fence } = await beginRun(store);
  await store.advance(run, request(fence, 0, { records: [succeeded(0, '"first"')] }));
  return { client, store, onChanged, run, fence };
}

/** Resolves when the other copies the server, at once and not after the seconds that servers wait for more replicas. */
async function copied(from: RunningRedis, to: Redis): Promise<void> {
  const own = openClient(from.url);
  await own.config('SET', 'repl-diskless-sync-delay', '0');
  await to.replicaof('127.0.0.1', from.port);
  await expect.poll(() => own.wait(1, 5_000), { timeout: 60_000 }).toBe(1);
}

/** Commands of one connection are answered in order: by the second answer, what was asked before has had its effect. */
async function untilAnswered(client: Redis): Promise<void> {
  await client.ping();
  await client.ping();
}

const soon = { timeout: 60_000 };

describe("the operator's monitor of the Redis that holds workflow state reports a possible data loss", () => {
  test('when the server restarts empty', async () => {
    const server = await startServer();
    const { store, onChanged, run, fence } = await watched(server.url);
    const known = (await store.read(run))!;
    await server.restart();
    await vi.waitFor(() => expect(onChanged).toHaveBeenCalledTimes(1), soon);
    expect(await store.revisions([run])).toEqual([undefined]);
    expect(await store.restore(run, { ...known, fence })).toEqual({ ok: true, rev: 1 });
    expect(await store.read(run)).toEqual(known);
  });

  test('when the server restarts with all its data', async () => {
    const server = await startServer({ appendOnly: true });
    const { store, onChanged, run } = await watched(server.url);
    const known = await store.read(run);
    await server.restart();
    await vi.waitFor(() => expect(onChanged).toHaveBeenCalledTimes(1), soon);
    expect(await store.read(run)).toEqual(known);
    await server.restart();
    await vi.waitFor(() => expect(onChanged).toHaveBeenCalledTimes(2), soon);
  });

  test('when a lagging replica replaces the server', async () => {
    const primary = await startServer();
    const replica = await startServer();
    const address = await openTcpSwitch(primary.port);
    closing.push(() => address.close());
    const { store, onChanged, run, fence } = await watched(`redis://127.0.0.1:${address.port}/0`);
    const own = openClient(replica.url);
    await copied(primary, own);
    await own.replicaof('NO', 'ONE');
    await store.advance(run, request(fence, 1, { records: [succeeded(1, '"second"')] }));
    const known = (await store.read(run))!;
    expect(onChanged).not.toHaveBeenCalled();
    address.pointAt(replica.port);
    await vi.waitFor(() => expect(onChanged).toHaveBeenCalledTimes(1), soon);
    expect(await store.revisions([run])).toEqual([1]);
    expect(await store.restore(run, { ...known, fence })).toEqual({ ok: true, rev: 2 });
    expect(await store.read(run)).toEqual(known);
  });

  test('when the server becomes a replica of another while the connection stays open', async () => {
    const server = await startServer();
    const other = await startServer();
    const { client, store, onChanged, run } = await watched(server.url, 20);
    const broken = vi.fn();
    client.on('close', broken);
    await copied(other, client);
    await client.replicaof('NO', 'ONE');
    await vi.waitFor(() => expect(onChanged).toHaveBeenCalled(), soon);
    expect(await store.revisions([run])).toEqual([undefined]);
    expect(broken).not.toHaveBeenCalled();
  });

  test('when the server was down as monitoring began, because the server may have been replaced', async () => {
    const server = await startServer();
    await server.kill();
    const client = openClient(server.url);
    const onChanged = vi.fn();
    const failed = once(client, 'error');
    closing.push(new RedisRunStore({ client, prefix: '' }).watchServer(onChanged));
    await failed;
    await server.restart();
    await vi.waitFor(() => expect(onChanged).toHaveBeenCalledTimes(1), soon);
  });
});

describe("the operator's monitor of the Redis that holds workflow state reports no data loss", () => {
  test('when only the connection broke', async () => {
    const server = await startServer();
    const { client, onChanged } = await watched(server.url, 10);
    for (let i = 0; i < 3; i += 1) {
      const gone = new Promise((resolve) => client.once('close', resolve));
      await openClient(server.url).call('CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes');
      await gone;
      if (client.status !== 'ready') await new Promise((resolve) => client.once('ready', resolve));
      await untilAnswered(client);
    }
    expect(onChanged).not.toHaveBeenCalled();
  });

  test('after monitoring has stopped', async () => {
    const server = await startServer();
    const { client, store } = await watched(server.url);
    const first = vi.fn();
    const second = vi.fn();
    const stop = store.watchServer(first);
    closing.push(store.watchServer(second));
    await client.ping();
    stop();
    await server.restart();
    await vi.waitFor(() => expect(second).toHaveBeenCalledTimes(1), soon);
    expect(first).not.toHaveBeenCalled();
  });
});

test("the operator's monitor of Redis restarts reports nothing if it is stopped just as Redis reconnects", async () => {
  const server = await startServer();
  await server.kill();
  const client = openClient(server.url);
  const onChanged = vi.fn();
  const failed = once(client, 'error');
  const stop = new RedisRunStore({ client, prefix: '' }).watchServer(onChanged);
  await failed;
  const stopped = new Promise<void>((resolve) => {
    client.once('ready', () => {
      stop();
      resolve();
    });
  });
  await server.restart();
  await stopped;
  await untilAnswered(client);
  expect(onChanged).not.toHaveBeenCalled();
});

test('the in-memory store of workflow runs can simulate a server change by notifying its watchers and reverting to a snapshot', async () => {
  const store = new MemoryRunStore({ push: () => undefined, nowMs: () => 0 });
  const onChanged = vi.fn();
  const stop = store.watchServer(onChanged);
  const { run, fence } = await beginRun(store);
  await store.advance(run, request(fence, 0, { backlogCounts: [{ queue: 'q', held: 2 }] }));
  const then = store.snapshot();
  await store.advance(run, request(fence, 1, { backlogCounts: [{ queue: 'q', held: 3 }] }));
  expect(store.held(run.uid, run.run48, 'q')).toBe(3);
  store.revert(then);
  expect(onChanged).not.toHaveBeenCalled();
  store.notifyServerChanged();
  expect(onChanged).toHaveBeenCalledTimes(1);
  expect([await store.revisions([run]), store.held(run.uid, run.run48, 'q')]).toEqual([[1], 2]);
  store.revert();
  expect([await store.revisions([run]), await store.takeShard(0xab)]).toEqual([[undefined], 1]);
  stop();
  store.notifyServerChanged();
  expect(onChanged).toHaveBeenCalledTimes(1);
});

test.each([
  { given: 'read', take: (store: MemoryRunStore, run: RunKey) => store.read(run) },
  { given: 'held by a snapshot', take: (store: MemoryRunStore, run: RunKey) => store.snapshot().runs.get(run.uid) },
  {
    given: 'found by another operator',
    take: async (store: MemoryRunStore, { uid }: RunKey) => {
      const answer = await store.begin({ uid, planVersion: 1, digest: 'd1', fence: await store.takeShard(shard) });
      return 'stored' in answer ? answer.stored : undefined;
    },
  },
  {
    given: 'told with a refusal',
    take: async (store: MemoryRunStore, run: RunKey) => {
      const answer = await store.advance(run, request(1, 0));
      return 'stored' in answer ? answer.stored : undefined;
    },
  },
])(
  'later writes to the in-memory store of workflow runs do not change a copy of a run that was $given',
  async ({ take }) => {
    const store = new MemoryRunStore({ push: () => undefined, nowMs: () => 0 });
    const { run } = await beginRun(store);
    const write = async (fence: number, rev: number, at: number) =>
      store.advance(run, request(fence, rev, { records: [succeeded(at, '1')] }));
    await write(1, 0, 9);
    await write(1, 1, 8);
    const taken = await take(store, run);
    const then = structuredClone(taken);
    const fence = await store.takeShard(shard);
    await write(fence, 2, 7);
    await write(fence, 3, 6);
    expect(taken).toEqual(then);
    expect((await store.read(run))?.kept.size).toBe(4);
  },
);

test('messages that a run publishes to the front of a queue are delivered before waiting messages, in their own order', async () => {
  const client = openClient((await startServer()).url);
  const store = new RedisRunStore({ client, prefix: '' });
  const { run, fence } = await beginRun(store);
  const first = (at: number, message: string): Publish => {
    const publish = push(at, message);
    return { ...publish, dispatch: { ...publish.dispatch, goesFirst: true } as Publish['dispatch'] };
  };
  await store.advance(run, request(fence, 0, { publishes: [push(0, 'a'), push(1, 'b')] }));
  await store.advance(run, request(fence, 1, { publishes: [push(2, 'c'), first(3, 'x'), first(4, 'y')] }));
  expect((await client.lrange('queue', 0, -1)).toReversed()).toEqual(['x', 'y', 'a', 'b', 'c']);
});
