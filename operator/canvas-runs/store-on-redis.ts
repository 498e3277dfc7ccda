import type { KubeClient } from '#io/kube/client.ts';
import type { CanvasRunStore } from '#io/canvas-runs/canvas-run-store.ts';
import { RedisCanvasRunStore } from '#io/canvas-runs/redis/redis-canvas-run-store.ts';
import type { OpenConnection } from '../connections/connection-state.ts';
import { readNamespaceUid } from '../observed/namespace-uids.ts';

/**
 * Creates the Redis store of a connection's CanvasRuns (runs that have no Workflow object). Its keys contain the
 * namespace's UID, or its name if the operator may not read namespaces.
 */
export async function canvasRunStoreOnRedis(
  kube: KubeClient,
  { ref, results, settings, brokerClient }: OpenConnection,
): Promise<CanvasRunStore> {
  const namespaceUid = (await readNamespaceUid(kube, ref.namespace)) || ref.namespace;
  const location = { client: results, prefix: settings.resultKeyPrefix, namespaceUid, connection: ref.name };
  return new RedisCanvasRunStore({ ...location, rules: { client: brokerClient, prefix: settings.keyPrefix } });
}
