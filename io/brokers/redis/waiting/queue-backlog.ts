// Counts or purges all waiting messages in the Redis lists of a queue, atomically. A key that is not a list is ignored.
import type { Redis } from 'ioredis';
import { redisScript } from '../../../redis/redis-script.ts';
import { countOrPurgeLua } from '../../lua-scripts.ts';
import { withBrokerErrors } from '../broker-errors.ts';

const countAll = redisScript(countOrPurgeLua);

/** The number of messages in these lists. Throws `BrokerUnavailable`. */
export async function countMessages(client: Redis, lists: readonly string[]): Promise<number> {
  return Number(await withBrokerErrors(countAll.run(client, lists, [])));
}

/** Deletes all messages in these lists, and resolves to their number. Throws `BrokerUnavailable`. */
export async function dropMessages(client: Redis, lists: readonly string[]): Promise<number> {
  return Number(await withBrokerErrors(countAll.run(client, lists, ['drop'])));
}
