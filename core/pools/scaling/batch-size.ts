// Determines how many single calls one slot of a pool runs at once, because their task declares a batch size. The
// autoscaler and backpressure count a slot as that many, and everything else keeps counting calls.
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { WorkReport } from './task-time.ts';

export const maxBatchSize = 10_000;

/** The size at the pool's latest decision, which stays while the pool has no pods. */
export function knownBatchSizeOf({ status }: Pick<WorkerPool, 'status'>): number {
  return status?.lastDecision?.inputs.batchSize ?? 1;
}

/** The mean over the workers that report a size or have had a task. Undefined if there are none. */
export function reportedBatchSizeOf(workers: readonly { readonly done?: WorkReport }[] = []): number | undefined {
  const sizes = workers.flatMap(({ done }) => done?.batchSize ?? (done && done.ended + done.running > 0 ? 1 : []));
  return sizes.length === 0 ? undefined : Math.floor(sizes.reduce((sum, size) => sum + size) / sizes.length);
}
