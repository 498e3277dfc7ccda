import type { KubeClient } from '#io/kube/client.ts';
import type { ObjectlessStore } from '#io/objectless/objectless-store.ts';
import { RedisObjectlessStore } from '#io/objectless/redis/redis-objectless-store.ts';
import type { OpenConnection } from '../connections/connection-state.ts';
import { readNamespaceUid } from '../observed/namespace-uids.ts';

/**
 * Creates the Redis store of a connection's CanvasRuns (runs that have no Workflow object). Its keys contain the
 * namespace's UID, or its name if the operator may not read namespaces.
 */
export async function storeOnRedis(
  kube: KubeClient,
  { ref, results, settings, brokerClient }: OpenConnection,
): Promise<ObjectlessStore> {
  const namespaceUid = (await readNamespaceUid(kube, ref.namespace)) || ref.namespace;
  const location = { client: results, prefix: settings.resultKeyPrefix, namespaceUid, connection: ref.name };
  return new RedisObjectlessStore({ ...location, rules: { client: brokerClient, prefix: settings.keyPrefix } });
}
