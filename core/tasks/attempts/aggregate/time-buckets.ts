// Groups ended task attempts by time for storage in Redis: into statistics per minute and per hour, and into the packed
// entries of the ring buffers that list recent attempts.
import { bucketResolutions, bucketStartOf } from './retention-limits.ts';
import { packAttemptsWithLinks, type EndedAttempt } from './recorded-attempt.ts';
import { countAttempt, emptyTally, type Tally } from './tally.ts';

/** A time bucket of a minute or an hour. */
export interface TimeBucket {
  readonly stepMs: number;
  readonly startMs: number;
}

export interface BucketTallies extends TimeBucket {
  /** How much longer the bucket must be retained. */
  readonly keptMs: number;
  readonly byName: Map<string, Tally>;
}

/**
 * Counts attempts in the minute and in the hour in which they ended. An end time in the future, from a skewed clock,
 * counts as now.
 */
export function tallyByBuckets(
  byName: ReadonlyMap<string, readonly EndedAttempt[]>,
  nowMs: number,
  maxAgeMs: number,
): BucketTallies[] {
  return bucketResolutions.flatMap(({ stepMs, reachMs }) => {
    const buckets = new Map<number, BucketTallies>();
    for (const [name, attempts] of byName) {
      for (const attempt of attempts) {
        const startMs = bucketStartOf(Math.min(attempt.endedAtMs, nowMs), stepMs);
        const keptMs = startMs + stepMs + Math.min(reachMs, maxAgeMs) - nowMs;
        const bucket = buckets.get(startMs) ?? { stepMs, startMs, keptMs, byName: new Map<string, Tally>() };
        const tally = bucket.byName.get(name) ?? emptyTally();
        countAttempt(tally, attempt);
        buckets.set(startMs, bucket);
        bucket.byName.set(name, tally);
      }
    }
    return [...buckets.values()].filter(({ keptMs }) => keptMs > 0);
  });
}

/** The attempts in one entry of a ring buffer ended less than this long before its `atMs`. */
export const entrySpanMs = 10_000;
const maxAttemptsPerEntry = 200;

export interface RingEntry {
  /** When the last of its attempts ended. */
  readonly atMs: number;
  readonly text: string;
}

export function ringEntriesOf(attempts: readonly EndedAttempt[]): readonly RingEntry[] {
  const entries: RingEntry[] = [];
  for (const sameSpan of Map.groupBy(attempts, ({ endedAtMs }) => bucketStartOf(endedAtMs, entrySpanMs)).values()) {
    for (let at = 0; at < sameSpan.length; at += maxAttemptsPerEntry) {
      const part = sameSpan.slice(at, at + maxAttemptsPerEntry);
      entries.push({ atMs: Math.max(...part.map(({ endedAtMs }) => endedAtMs)), text: packAttemptsWithLinks(part) });
    }
  }
  return entries;
}
