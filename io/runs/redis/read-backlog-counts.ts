// Reads each queue's backlog count from Redis: the tasks of Workflows that are due, but that backpressure holds in the
// operator. Pools scale for them as for waiting messages.
import type { Redis } from 'ioredis';
import { chunksOf } from '#core/base/chunks.ts';
import { redisScript } from '../../redis/redis-script.ts';
import { readBacklogCountsLua } from '../../brokers/lua-scripts.ts';

/**
 * Maximum number of queues in one call: more would block other clients for too long. All calls of one read are sent
 * together.
 */
const queueBatchSize = 200;

const backlogCountScript = redisScript(readBacklogCountsLua);

/** The number of held tasks by queue. The counts are stored with the runs, in the results Redis. */
export async function readBacklogCounts(
  results: Redis,
  prefix: string,
  queues: readonly string[],
): Promise<ReadonlyMap<string, number>> {
  const replies = await Promise.all(
    chunksOf(queues, queueBatchSize).map(
      (chunk) => backlogCountScript.run(results, [], [prefix, ...chunk]) as Promise<number[]>,
    ),
  );
  const held = replies.flat();
  return new Map(queues.map((queue, at) => [queue, held[at] ?? 0]));
}
