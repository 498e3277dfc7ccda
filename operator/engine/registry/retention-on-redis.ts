// Creates the store that compacts and deletes the Redis state of a connection's ended runs.
import { RunRetention } from '#io/runs/redis/retention/run-retention.ts';
import type { OpenConnection } from '../../connections/connection-state.ts';

export function retentionOnRedis(connection: OpenConnection): RunRetention {
  const { results, settings } = connection;
  return new RunRetention({ client: results, prefix: settings.resultKeyPrefix, owner: runOwnerOf(connection) });
}

/**
 * The name of the index of a namespace's runs. It is the namespace's UID where known, so that a namespace of the same
 * name in another cluster has its own index.
 */
export function runOwnerOf({ ref, namespaceUid = '' }: OpenConnection): string {
  return namespaceUid === '' ? ref.namespace : namespaceUid;
}
