// Creates the store through which the operator reads, writes and subscribes to Celery task results in a connection's
// Redis.
import { RedisResultStore } from '#io/results/redis/redis-result-store.ts';
import type { ResultStore } from '#io/results/result-store.ts';
import type { OpenConnection } from '../../connections/connection-state.ts';
import { openSubscriber } from '../../connections/open-subscriber.ts';

export function resultsOnRedis({ ref, settings, results }: OpenConnection): ResultStore {
  const { operatorResults, resultKeyPrefix } = settings;
  return new RedisResultStore({
    client: results,
    openSubscriber: () => openSubscriber(ref, settings, operatorResults),
    prefix: resultKeyPrefix,
  });
}
