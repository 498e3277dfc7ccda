// Wraps the in-memory and the Redis run store in one test interface, so that the same conformance tests can inspect
// both and simulate data loss in them.
import type { Redis } from 'ioredis';
import { shardOf } from '#core/base/task-id.ts';
import { parseRedisAddress } from '#core/connection/redis-address.ts';
import { openRedis } from '#io/redis/open-redis.ts';
import { MemoryRunStore } from '#io/runs/memory/memory-run-store.ts';
import { RedisRunStore } from '#io/runs/redis/redis-run-store.ts';
import { RunKeys } from '#io/runs/run-keys.ts';
import type { RunKey, RunStore } from '#io/runs/run-store.ts';
import { endWithFile } from '../vitest/leftovers.ts';

/** A run store under test, with access to the queues and counts that it writes. */
export interface OpenRunStore {
  readonly store: RunStore;
  /** The same store, over a separate connection if it uses connections. */
  readonly another: RunStore;
  /** The messages in a list, in the order in which a worker takes them. */
  readonly pushed: (list: string) => Promise<readonly string[]>;
  /** The backlog count: how many of the run's tasks for this queue are held by backpressure. */
  readonly held: (run: RunKey, queue: string) => Promise<number>;
  /** Deletes everything that belongs to a run. */
  readonly lose: (run: RunKey) => Promise<void>;
  /** Deletes the state slots of a run. A store that does not store them separately deletes the whole run. */
  readonly loseSlots: (run: RunKey) => Promise<void>;
  /** Deletes everything of every run, including fences and registry. */
  readonly wipe: () => Promise<void>;
}

export function openMemoryRunStore(): OpenRunStore {
  const lists = new Map<string, string[]>();
  const store = new MemoryRunStore({
    push: ({ queue }, message) => void lists.set(queue, [...(lists.get(queue) ?? []), message]),
    nowMs: Date.now,
  });
  return {
    store,
    another: store,
    pushed: (list) => Promise.resolve(lists.get(list) ?? []),
    held: ({ uid, run48 }, queue) => Promise.resolve(store.held(uid, run48, queue)),
    lose: ({ uid }) => {
      store.lose(uid);
      return Promise.resolve();
    },
    loseSlots: ({ uid }) => {
      store.lose(uid);
      return Promise.resolve();
    },
    wipe: () => {
      store.revert();
      return Promise.resolve();
    },
  };
}

/** A client with the operator's own settings. The caller disconnects it. */
export function redisClient(url: string, db = 0): Redis {
  const address = parseRedisAddress(url.replace(/\/\d+$/, `/${db}`));
  if (!address.ok) throw new Error(address.error);
  const client = openRedis({ address: address.value, name: 'arpeggio-test' });
  // It would otherwise keep reconnecting for as long as the process lives.
  client.once('end', endWithFile({ end: () => client.disconnect() }));
  return client;
}

export function openRedisRunStore(client: Redis, prefix: string, another = client): OpenRunStore {
  const keys = new RunKeys(prefix);
  return {
    store: new RedisRunStore({ client, prefix }),
    another: new RedisRunStore({ client: another, prefix }),
    pushed: async (list) => (await client.lrange(list, 0, -1)).reverse(),
    held: async ({ uid, run48 }, queue) =>
      Number((await client.hget(keys.backlogCounts(shardOf(run48), queue), uid)) ?? 0),
    lose: async ({ uid }) => {
      await client.del(keys.head(uid), keys.slots(uid), keys.kept(uid), keys.outbox(uid));
    },
    loseSlots: async ({ uid }) => {
      await client.del(keys.slots(uid));
    },
    wipe: async () => {
      await client.flushall();
    },
  };
}
