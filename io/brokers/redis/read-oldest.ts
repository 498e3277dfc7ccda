// Peeks at the oldest messages of a Redis list, which are the next to be claimed. A script limits the size of each
// reply.
import type { Redis } from 'ioredis';
import { limits } from '#core/base/limits.ts';
import { redisScript } from '../../redis/redis-script.ts';
import { readOldestLua } from '../lua-scripts.ts';
import { withBrokerErrors } from './broker-errors.ts';

const BATCH_SIZE = 500;

const readLast = redisScript(readOldestLua);

/**
 * Reads the oldest elements of a list, the oldest first, after skipping `passed` of them. Returns up to `most`, and
 * only as many as fit into one reply, so call it again for the rest. Empty when none remain. Throws
 * `BrokerUnavailable`.
 */
export async function readOldest(
  client: Redis,
  list: string,
  { passed = 0, most = BATCH_SIZE } = {},
): Promise<readonly string[]> {
  return (await withBrokerErrors(
    readLast.run(client, [list], [passed, most, limits.fetchedBytes]),
  )) as readonly string[];
}
