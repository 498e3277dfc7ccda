// Answers a draining worker's question whether its namespace is being deleted. Nothing else can tell it once its Redis
// has gone with that namespace: it has no token, and the kubelet ignores a shorter grace period for a terminating pod.
import type { Log } from '#core/base/log.ts';
import { deletedNamespaceCheck } from '#core/pools/deleted-namespace-check.ts';
import type { KubeClient } from '#io/kube/client.ts';
import type { OtherPaths } from '#io/process/health.ts';
import { namespaceDeletedAt } from './observed/namespace-deletion.ts';
import { podUidGroup, type Reflectors } from './observed/reflectors.ts';

/**
 * Kubernetes deletes the pods five seconds after the namespace. If Redis still works, `stopTasksOfDeletedNamespaces`
 * gets ten more, to revoke and requeue their tasks.
 */
const exitAfterMs = 15_000;

interface Deps {
  readonly client: KubeClient;
  readonly reflectors: Pick<Reflectors, 'pods'>;
  readonly log: Log;
  readonly nowMs: () => number;
}

/**
 * Any operator answers, since each watches all pods. The request needs no login: it must name the UID of a terminating
 * worker pod, and all pods of a namespace share one read for each interval.
 */
export function deletedNamespaceEndpoint({ client, reflectors, log, nowMs }: Deps): OtherPaths {
  const reads = new Map<string, Promise<string | undefined>>();
  const read = async (namespace: string): Promise<string | undefined> => {
    try {
      return await namespaceDeletedAt(client, namespace);
    } catch (err) {
      log.debug({ err, namespace }, 'could not read the namespace of a draining worker, which continues');
      return undefined;
    } finally {
      setTimeout(() => reads.delete(namespace), deletedNamespaceCheck.intervalMs).unref();
    }
  };
  const mustExit = async (podUid: string): Promise<boolean> => {
    const { namespace, deletionTimestamp } = { ...reflectors.pods.group(podUidGroup(podUid))[0]?.metadata };
    if (namespace === undefined || deletionTimestamp === undefined) return false;
    const deletedAt = await reads.getOrInsertComputed(namespace, read);
    return nowMs() - Date.parse(deletedAt ?? '') >= exitAfterMs;
  };
  const { path: prefix, answer } = deletedNamespaceCheck;
  return { prefix, respond: async (podUid) => ((await mustExit(podUid)) ? answer : 'continue') };
}
