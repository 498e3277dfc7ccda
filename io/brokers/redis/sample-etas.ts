// Samples the etas of the messages in a queue's Redis lists, so that the operator can tell whether its backlog is not
// due yet.
import type { Redis } from 'ioredis';
import { redisScript } from '../../redis/redis-script.ts';
import { sampleEtasLua } from '../lua-scripts.ts';
import { withBrokerErrors } from './broker-errors.ts';

const sample = redisScript(sampleEtasLua);

/** Implements `OperatorSchedule.sampleEtas` for these lists. Changes nothing. */
export async function sampleEtasIn(client: Redis, lists: readonly string[]): Promise<readonly string[]> {
  return lists.length === 0 ? [] : ((await withBrokerErrors(sample.run(client, lists, []))) as readonly string[]);
}
