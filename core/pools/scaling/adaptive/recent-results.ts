// What a pool with the adaptive policy has achieved in about the last hour: how long its tasks waited, and how much of
// its pods' time they used. These figures are only shown.

/** Moving sums. */
export interface RecentResults {
  /** Tasks by their wait. The buckets grow geometrically. */
  readonly waits: readonly number[];
  readonly workedMs: number;
  /** The time of all slots, including those of starting pods. */
  readonly slotMs: number;
}

interface ResultStep extends Omit<RecentResults, 'waits'> {
  readonly timeMs: number;
  readonly begun: readonly { readonly waitedMs: number; readonly tasks: number }[];
}

export const noResults: RecentResults = { waits: [], workedMs: 0, slotMs: 0 };

const periodMs = 3_600_000;
const firstBucketMs = 500;
const bucketsPerDoubling = 6;
/** The last bucket ends at about three days. */
export const maxBuckets = 116;

/** A pool without pods keeps its figures, however long that lasts. */
export function advanceResults(before: RecentResults, step: ResultStep): RecentResults {
  const kept = step.slotMs === 0 ? 1 : Math.exp(-step.timeMs / periodMs);
  const waits = before.waits.map((tasks) => tasks * kept);
  for (const { waitedMs, tasks } of step.begun) {
    const doublings = Math.log2(Math.max(1, waitedMs / firstBucketMs));
    const bucket = Math.min(maxBuckets - 1, Math.ceil(doublings * bucketsPerDoubling));
    while (waits.length <= bucket) waits.push(0);
    waits[bucket] = (waits[bucket] ?? 0) + tasks;
  }
  return { waits, workedMs: before.workedMs * kept + step.workedMs, slotMs: before.slotMs * kept + step.slotMs };
}

/** Exact to about 6 %. Undefined until a task has begun. */
export function p95WaitMs({ waits }: RecentResults): number | undefined {
  let longer = waits.reduce((sum, tasks) => sum + tasks, 0) * 0.05;
  const bucket = waits.findLastIndex((tasks) => (longer -= tasks) < 0);
  if (bucket === -1) return undefined;
  return bucket === 0 ? 0 : firstBucketMs * 2 ** ((bucket - 0.5) / bucketsPerDoubling);
}

/** From 0 to 1. Undefined until the pool has had a pod. */
export function busyShare({ workedMs, slotMs }: RecentResults): number | undefined {
  return slotMs === 0 ? undefined : Math.min(1, workedMs / slotMs);
}
