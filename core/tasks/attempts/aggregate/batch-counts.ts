// Counts the batches of single calls from the attempts of their calls. Each call is its share of one batch, so the calls
// of a batch may end at different times, and a lost event costs only its own share.
import type { AttemptBatch } from '../attempt-event.ts';

/** All but `calls` are fractions while some calls of a batch have not ended. */
export interface BatchCounts {
  readonly batches: number;
  readonly split: number;
  readonly calls: number;
  /** How many calls the batches would have had if all were full. */
  readonly capacity: number;
}

export function batchCountsOf({ size, limit, isSplit }: Omit<AttemptBatch, 'heldMs'>): BatchCounts {
  return { batches: 1 / size, split: isSplit ? 1 / size : 0, calls: 1, capacity: limit / size };
}

export function addBatchCounts(sum: BatchCounts | undefined, more: BatchCounts): BatchCounts {
  if (sum === undefined) return more;
  return {
    batches: sum.batches + more.batches,
    split: sum.split + more.split,
    calls: sum.calls + more.calls,
    capacity: sum.capacity + more.capacity,
  };
}
