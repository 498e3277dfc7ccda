import type { Redis } from 'ioredis';
import type { RedisAddress } from '#core/connection/redis-address.ts';
import { describeRedisFailure, type RedisFailure } from './redis-failure.ts';

/**
 * Tests whether a connected server accepts writes. The test command would need memory but changes nothing, so it
 * reaches neither the append-only file nor replicas. Resolves to the reason of a refusal. Rejects if the server does
 * not answer.
 */
export async function probeWrites(
  redis: Redis,
  { address, prefix }: { readonly address: RedisAddress; readonly prefix: string },
): Promise<RedisFailure | undefined> {
  try {
    // This key never exists, so `XX` prevents the write.
    await redis.set(`${prefix}arp:probe`, '', 'XX');
    return undefined;
  } catch (error) {
    const failure = describeRedisFailure(address, error);
    if (failure.reason === 'WritesRefused') return failure;
    // An account without the right to this key can still use the connection.
    if (failure.reason === 'NotPermitted') return undefined;
    throw error;
  }
}
