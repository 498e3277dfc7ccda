// Counts or purges all waiting messages in the Redis lists of a queue, atomically. A key that is not a list is ignored.
import type { Redis } from 'ioredis';
import { redisScript } from '../../redis/redis-script.ts';
import { withBrokerErrors } from './broker-errors.ts';

/** Returns the number of messages, and deletes them if ARGV[1] is `drop`. KEYS: the lists of a queue. */
const countAll = redisScript(`
local count = 0
for _, key in ipairs(KEYS) do
  local length = redis.pcall('LLEN', key)
  if type(length) == 'number' then
    count = count + length
    if ARGV[1] == 'drop' and length > 0 then redis.call('UNLINK', key) end
  end
end
return count
`);

/** The number of messages in these lists. Throws `BrokerUnavailable`. */
export async function countMessages(client: Redis, lists: readonly string[]): Promise<number> {
  return Number(await withBrokerErrors(countAll.run(client, lists, [])));
}

/** Deletes all messages in these lists, and resolves to their number. Throws `BrokerUnavailable`. */
export async function dropMessages(client: Redis, lists: readonly string[]): Promise<number> {
  return Number(await withBrokerErrors(countAll.run(client, lists, ['drop'])));
}
