// Lists the keys of a Redis with their families, sizes and expiries, for tests, the benchmark and endurance runs.
import type { Redis } from 'ioredis';
import { familyOf } from '#core/connection/redis-keys/key-families.ts';
import type { KeyFamily } from '#core/connection/redis-keys/key-family.ts';

export interface StoredKey {
  readonly key: string;
  /** Undefined if the key belongs to no known family. */
  readonly family: KeyFamily | undefined;
  /** As reported by `MEMORY USAGE`. */
  readonly bytes: number;
  /** `Infinity` if it has no expiry. */
  readonly secondsLeft: number;
}

/** Scans all keys of a connection that has no key prefix. `queues` are the queues' names in the broker. */
export async function readInventory(redis: Redis, queues: readonly string[] = []): Promise<readonly StoredKey[]> {
  const found = new Map<string, StoredKey>();
  const read = async (key: string): Promise<void> => {
    const [bytes, ttl] = await Promise.all([redis.memory('USAGE', key, 'SAMPLES', 0), redis.ttl(key)]);
    if (bytes !== null && ttl !== -2)
      found.set(key, { key, family: familyOf(key, queues), bytes, secondsLeft: ttl === -1 ? Infinity : ttl });
  };
  for await (const keys of redis.scanStream({ count: 1_000 })) await Promise.all((keys as string[]).map(read));
  return [...found.values()];
}

export function bytesOf(keys: readonly StoredKey[]): number {
  return keys.reduce((sum, { bytes }) => sum + bytes, 0);
}
