// Rescues messages from Redis priority lists that the queue's Celery workers never read, because their app names those
// lists differently (`priority_steps`, `sep`). The operator moves the messages to the lists that the workers do read.
import type { Redis } from 'ioredis';
import { redisScript } from '../../redis/redis-script.ts';
import { messagePriority } from '../message-text.ts';
import { withBrokerErrors } from './broker-errors.ts';
import type { QueueLists } from './queue-lists.ts';
import { readOldest } from './read-oldest.ts';

/** How many messages of one list are moved at a time. The rest follow when the queue is next checked. */
const BATCH_SIZE = 500;

/**
 * Moves messages to other lists if they are still in theirs. KEYS: their list. ARGV: for each message the new list and
 * its text.
 */
const moveAll = redisScript(`
local moved = 0
for i = 1, #ARGV, 2 do redis.call('LLEN', ARGV[i]) end
for i = 1, #ARGV, 2 do
  if redis.call('LREM', KEYS[1], -1, ARGV[i + 1]) == 1 then
    redis.call('LPUSH', ARGV[i], ARGV[i + 1])
    moved = moved + 1
  end
end
return moved
`);

/**
 * Moves the oldest messages first, and resolves to their number. Only for queues that Arpeggio's workers do not serve.
 * Throws `BrokerUnavailable`.
 */
export async function readdress(client: Redis, lists: QueueLists, queue: string): Promise<number> {
  let moved = 0;
  for (const list of await lists.filledListsOf(queue)) {
    if (lists.isReadByCelery(queue, list)) continue;
    for (let seen = 0; seen < BATCH_SIZE;) {
      const texts = await readOldest(client, list);
      if (texts.length === 0) break;
      const args = texts.flatMap((text) => [lists.listForCelery(queue, messagePriority(text)), text]);
      moved += Number(await withBrokerErrors(moveAll.run(client, [list], args)));
      seen += texts.length;
    }
  }
  return moved;
}
