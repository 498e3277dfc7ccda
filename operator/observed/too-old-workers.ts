import type { WorkerPool } from '#core/resources/worker-pool.ts';
import { conditionOf } from '#core/why/why.ts';
import type { WorkerLease } from '#io/brokers/broker-depths.ts';
import type { Pod } from './observed-objects.ts';
import { isLivePod } from './pod-facts.ts';

/**
 * Whether the workers of a pool know no rules by key. While none of them runs, what the status says of the pool's own
 * image holds: otherwise each new task would start all its pods. New Celery pods always get this operator's launcher.
 */
export function hasTooOldWorkers(pool: WorkerPool, pods: readonly Pod[], leases: readonly WorkerLease[]): boolean {
  const uids = new Set(pods.filter(isLivePod).map(({ metadata }) => metadata.uid));
  const own = leases.filter(({ podUid }) => uids.has(podUid));
  if (own.length > 0) return own.every(({ knowsKeys }) => knowsKeys !== true);
  const { metadata, spec, status } = pool;
  if (spec.runtime === 'Celery' || spec.image === undefined) return false;
  return status?.observedGeneration === metadata.generation && conditionOf(pool, 'Ready')?.reason === 'WorkersTooOld';
}
