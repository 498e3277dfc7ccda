// Peeks at the oldest messages of a Redis list, which are the next to be claimed. A script limits the size of each
// reply.
import type { Redis } from 'ioredis';
import { limits } from '#core/base/limits.ts';
import { redisScript } from '../../redis/redis-script.ts';
import { withBrokerErrors } from './broker-errors.ts';

const BATCH_SIZE = 500;

/**
 * Returns the last elements of a list, the last one first, as many as fit but at least one. KEYS: a list. ARGV: how
 * many of the last elements to skip, the maximum number of elements, and of bytes.
 */
const readLast = redisScript(`
local texts, bytes = {}, 0
for i = 1, tonumber(ARGV[2]) do
  local text = redis.call('LINDEX', KEYS[1], -ARGV[1] - i)
  if not text then break end
  bytes = bytes + #text
  if i > 1 and bytes > tonumber(ARGV[3]) then break end
  texts[i] = text
end
return texts
`);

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
