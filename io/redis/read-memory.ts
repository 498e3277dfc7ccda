/** Reads how much memory a Redis server uses, in total and for single keys. Both work even while it refuses writes. */

import type { Redis } from 'ioredis';
import type { ClientsReading } from '#core/connection/redis-clients.ts';
import type { MemoryReading } from '#core/connection/redis-memory.ts';
import { parseInfo } from './server-info.ts';

/** Uses `INFO`, because managed services forbid `CONFIG`. The same reply counts the server's clients. */
export async function readMemory(redis: Redis): Promise<MemoryReading & { readonly clients: ClientsReading }> {
  const info = parseInfo(await redis.info());
  const numberOf = (field: string): number | undefined => {
    const digits = /\d+/.exec(info.get(field) ?? '');
    return digits === null ? undefined : Number(digits[0]);
  };
  const allocatedBytes = numberOf('used_memory');
  // The buffers of the append-only file and of replicas do not count towards maxmemory.
  const exemptBytes = numberOf('mem_not_counted_for_evict') ?? 0;
  const maxClients = numberOf('maxclients');
  return {
    usedBytes: allocatedBytes === undefined ? undefined : allocatedBytes - exemptBytes,
    limitBytes: numberOf('maxmemory'),
    evicts: (info.get('maxmemory_policy') ?? 'noeviction') !== 'noeviction',
    oomErrors: numberOf('errorstat_OOM') ?? 0,
    clients: {
      limit: maxClients === 0 ? undefined : maxClients,
      rejected: numberOf('rejected_connections') ?? 0,
      connected: numberOf('connected_clients') ?? 0,
    },
  };
}

/**
 * The server's estimate of the bytes of these keys. It samples five elements of each, so a large key costs no more than
 * a small one. 0 if the server or the account does not allow `MEMORY USAGE`.
 */
export async function estimateKeyBytes(redis: Redis, keys: readonly string[]): Promise<number> {
  const sizes = await Promise.all(keys.map((key) => redis.memory('USAGE', key).catch(() => null)));
  return sizes.reduce<number>((sum, bytes) => sum + (bytes ?? 0), 0);
}
