// Matches the workers' leases in Redis to the pods of WorkerPools, to find the online workers of each queue.
import type { WorkerLease } from '#io/brokers/broker-depths.ts';
import { keyOf } from '#io/kube/object.ts';
import type { ConnectionRef } from '../../connections/connection-state.ts';
import { isLive, queuesOnWire, wireNameOf } from '../task-queues.ts';
import type { Reflectors } from '../reflectors.ts';
import { poolsNaming } from '../serving-pools.ts';
import { leasesOfPods } from '../../maintenance/depths/depth-reading.ts';

/** How many workers of WorkerPools are online for each queue of a connection, by its broker name. */
export function servingWorkers(
  { workerPools, taskQueues, pods }: Pick<Reflectors, 'workerPools' | 'taskQueues' | 'pods'>,
  ref: ConnectionRef,
  leases: readonly Pick<WorkerLease, 'podUid'>[],
): ReadonlyMap<string, number> {
  const online = new Set(leases.map(({ podUid }) => podUid));
  const counts = new Map<string, number>();
  for (const pool of workerPools.group(ref.namespace)) {
    const workers = pods.group(keyOf(pool)).filter(({ metadata }) => online.has(metadata.uid ?? '')).length;
    for (const name of pool.spec.queues) {
      const queue = taskQueues.get(`${ref.namespace}/${name}`);
      if (queue === undefined || !isLive(queue) || queue.spec.connection !== ref.name) continue;
      counts.set(wireNameOf(queue), (counts.get(wireNameOf(queue)) ?? 0) + workers);
    }
  }
  return counts;
}

/**
 * The leases of the workers that serve a queue. It examines only the pools of that queue, because it is called for every
 * pool.
 */
export function workersOfQueue(
  reflectors: Pick<Reflectors, 'workerPools' | 'taskQueues' | 'pods'>,
  ref: ConnectionRef,
  queueName: string,
  leases: readonly WorkerLease[],
): readonly WorkerLease[] {
  const names = queuesOnWire(reflectors, ref, queueName)
    .filter(isLive)
    .map(({ metadata }) => metadata.name);
  const pods = poolsNaming(reflectors, ref.namespace, names).flatMap((pool) => reflectors.pods.group(keyOf(pool)));
  return leasesOfPods(
    leases,
    pods.map(({ metadata }) => metadata.uid ?? ''),
  );
}
