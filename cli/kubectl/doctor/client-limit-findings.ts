// Part of `kubectl arpeggio doctor`: warns if pools at their largest size would exceed the `maxclients` of a Redis.
import type { RedisServerStatus } from '#core/resources/task-queue/redis-servers.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WorkerPool, WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import type { Finding } from './finding.ts';

/** Sums over the given pools, because connections and namespaces may share a server. */
export function clientLimitFindings(
  pools: readonly WorkerPool[],
  queuesIn: (namespace: string) => readonly TaskQueue[] | undefined,
): readonly Finding[] {
  const uses = pools.flatMap(({ metadata: { name, namespace }, spec }) => {
    const queue = queuesIn(namespace)?.find(({ metadata }) => spec.queues.includes(metadata.name));
    const pods = spec.autoscaling?.maxReplicas ?? spec.replicas ?? 1;
    const servers = queue?.status?.redisServers ?? [];
    return servers.map((server) => ({
      server,
      pool: `${namespace}/${name}`,
      pods,
      perPod: connectionsPerPod(spec, server),
    }));
  });
  const sorted = uses.toSorted((a, b) => b.pods * b.perPod - a.pods * a.perPod);
  return [...Map.groupBy(sorted, ({ server }) => server.id).values()].flatMap((ofServer): Finding[] => {
    const total = ofServer.reduce((sum, { pods, perPod }) => sum + pods * perPod, 0);
    const [largest] = ofServer;
    if (largest?.server.maxClients === undefined || total < largest.server.maxClients) return [];
    const sentence =
      `its maxclients is ${largest.server.maxClients}, but busy pools at their largest size may need ${total} connections ` +
      `(WorkerPool ${largest.pool}: ${largest.pods} × ${largest.perPod}): raise maxclients, or lower maxReplicas or replicas`;
    return [{ about: `Redis ${largest.server.address}`, state: 'Note', sentence }];
  });
}

/** An estimate for a pod in which every slot has stored a result and sent a task, with one priority in use. */
function connectionsPerPod(
  { runtime, queues, concurrency, celery }: WorkerPoolSpec,
  { roles }: RedisServerStatus,
): number {
  // The slots of one process share Celery's ten producers.
  const senders = (celery?.pool ?? 'prefork') === 'prefork' ? concurrency : Math.min(10, concurrency);
  const broker = runtime === 'Celery' ? 8 + Math.min(16, queues.length) + 2 * senders : 2 + queues.length;
  const byRole = { Broker: broker, Results: runtime === 'Celery' ? 1 + concurrency : 1 };
  // The lease and the in-flight record need two, also with RabbitMQ as broker.
  return roles.reduce((sum, role) => sum + byRole[role], 2);
}
