// A logarithmic histogram of durations, from which the percentiles of the running and waiting times of tasks are
// estimated. It is stored in Redis as JSON.

/** A histogram of durations in milliseconds. Two histograms can be merged without loss. */
export interface DurationHistogram {
  count: number;
  sumMs: number;
  minMs: number;
  maxMs: number;
  /** Bucket `n + 1` counts the durations around `2 ** (n / 4)` ms, so its midpoint is within 10% of each of them. */
  readonly buckets: Record<number, number>;
}

const bucketsPerDoubling = 4;

export function emptyHistogram(): DurationHistogram {
  return { count: 0, sumMs: 0, minMs: 0, maxMs: 0, buckets: {} };
}

export function addDuration(durations: DurationHistogram, ms: number): void {
  // Bucket 0 counts the durations of 0 ms.
  const bucket = ms < 1 ? 0 : 1 + Math.round(Math.log2(ms) * bucketsPerDoubling);
  durations.buckets[bucket] = (durations.buckets[bucket] ?? 0) + 1;
  mergeTotals(durations, { count: 1, sumMs: ms, minMs: ms, maxMs: ms });
}

export function mergeHistograms(sum: DurationHistogram, more: DurationHistogram): void {
  if (more.count === 0) return;
  for (const [bucket, count] of Object.entries(more.buckets))
    sum.buckets[Number(bucket)] = (sum.buckets[Number(bucket)] ?? 0) + count;
  mergeTotals(sum, more);
}

function mergeTotals(sum: DurationHistogram, more: Omit<DurationHistogram, 'buckets'>): void {
  sum.minMs = sum.count === 0 ? more.minMs : Math.min(sum.minMs, more.minMs);
  sum.maxMs = Math.max(sum.maxMs, more.maxMs);
  sum.count += more.count;
  sum.sumMs += more.sumMs;
}

/** Estimates a quantile. `fraction` is between 0 and 1. */
export function quantileMs({ count, minMs, maxMs, buckets }: DurationHistogram, fraction: number): number {
  let cumulative = 0;
  // JavaScript iterates over integer keys in ascending order.
  for (const [bucket, inBucket] of Object.entries(buckets)) {
    cumulative += inBucket;
    if (cumulative < count * fraction) continue;
    const middleMs = bucket === '0' ? 0 : 2 ** ((Number(bucket) - 1) / bucketsPerDoubling);
    return Math.min(maxMs, Math.max(minMs, middleMs));
  }
  return maxMs;
}
