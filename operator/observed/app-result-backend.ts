import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';

/**
 * The names of the TaskQueues that are served by a Celery pool with `keep: [ResultBackend]`. Its app keeps its own
 * result backend instead of using the connection's result store.
 */
export function queuesWithOwnResults(pools: readonly WorkerPool[]): ReadonlySet<string> {
  return new Set(
    pools.flatMap(({ spec }) => (spec.celery?.keep?.includes('ResultBackend') === true ? spec.queues : [])),
  );
}
