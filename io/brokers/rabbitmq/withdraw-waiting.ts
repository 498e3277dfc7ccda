// Withdraws waiting tasks when the broker is RabbitMQ, from which a waiting message cannot be removed. Their ids are
// marked in Redis instead, and from then on no worker starts them.
import type { Redis } from 'ioredis';
import { redisScript } from '../../redis/redis-script.ts';
import { markWithdrawnLua } from '../lua-scripts.ts';
import { MARKED_SECONDS, type BrokerKeys } from '../broker-keys.ts';
import type { Broker } from '../broker.ts';
import { withBrokerErrors } from '../redis/broker-errors.ts';
import type { RabbitWorkers } from './control/rabbit-workers.ts';

const markAll = redisScript(markWithdrawnLua);

export interface WithdrawWaitingOptions {
  readonly redisBroker: Pick<Broker, 'withdraw' | 'find'>;
  readonly workers: Pick<RabbitWorkers, 'queryConnectedWorkers' | 'revoke' | 'questions'>;
  readonly client: Redis;
  readonly keys: BrokerKeys;
}

/** Returns the ids that no worker holds, since those are as good as removed from their queue. */
export async function withdrawWaiting(
  { redisBroker, workers, client, keys }: WithdrawWaitingOptions,
  queue: string,
  ids: ReadonlySet<string>,
): Promise<ReadonlySet<string>> {
  const withdrawn = await redisBroker.withdraw(queue, ids);
  if (withdrawn.size === ids.size) return withdrawn;
  // A worker of a pool may terminate a task that is marked, so those that have started get no mark.
  const started = await redisBroker.find(queue, ids);
  const remaining = new Set([...ids].filter((id) => !withdrawn.has(id) && !started.has(id)));
  if (remaining.size === 0) return withdrawn;
  await withBrokerErrors(markAll.run(client, [keys.marked], [MARKED_SECONDS, ...remaining]));
  await workers.revoke(remaining, false);
  const { holders, workers: uptimes } = await workers.queryConnectedWorkers(remaining);
  const isKnown = uptimes.ok || (await workers.questions.inspect([{ method: 'ping', arguments: {} }])).recipients === 0;
  if (!isKnown) return withdrawn;
  const held = await redisBroker.find(queue, remaining);
  return new Set([...ids].filter((id) => !started.has(id) && !holders.has(id) && !held.has(id)));
}
