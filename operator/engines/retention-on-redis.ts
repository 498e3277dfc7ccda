// Makes the store that frees the ended runs of a connection.
import { RunRetention } from '#io/runs/redis/retention/run-retention.ts';
import type { OpenConnection } from '../connections/connection-state.ts';

export function retentionOnRedis(connection: OpenConnection): RunRetention {
  const { results, settings } = connection;
  return new RunRetention({ client: results, prefix: settings.resultKeyPrefix, owner: runOwnerOf(connection) });
}

/** Names the index of a namespace's runs. By its UID, a namespace of the same name in another cluster has another index. */
export function runOwnerOf({ ref, namespaceUid = '' }: OpenConnection): string {
  return namespaceUid === '' ? ref.namespace : namespaceUid;
}
