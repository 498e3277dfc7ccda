// Tracks the gaps in the attempt record, the Redis list to which workers write an event when a task starts or ends. A
// gap is a period for which events may be missing. The data API warns of the gaps that affect a response.
import { attemptRetention } from './retention-limits.ts';

export const gapCauses = {
  Overflow: 'the task event log in Redis overflowed or was lost before an operator read it',
  RedisAway: 'a worker could not write to Redis',
  // Only in gaps of formats up to 9.
  OldWorker: 'a worker ran tasks without reporting them',
  Unreadable: 'task events from workers were unreadable, or their namespace is unknown',
} as const;

/** A period for which attempts may be missing. */
export interface RecordGap {
  readonly cause: keyof typeof gapCauses;
  readonly fromMs: number;
  readonly untilMs: number;
  /** Empty if the gap affects all namespaces that use the record. */
  readonly namespace: string;
}

/** How far the operator has read one attempt record. */
export interface RecordProgress {
  /** When the record began: the time of its first event, or when an operator first found it empty. */
  readonly sinceMs: number;
  /** All events that were written before this time have been read. */
  readonly readUntilMs: number;
  readonly gaps: readonly RecordGap[];
  /** The operator's `records.maxAge`, if it is set. */
  readonly maxAgeMs?: number | undefined;
}

/** Since when attempts are known. */
export function knownSinceMs({ sinceMs, maxAgeMs = Infinity }: RecordProgress, nowMs: number): number {
  return Math.max(sinceMs, nowMs - maxAgeMs);
}

const maxGaps = 20;
const mergeWithinMs = 60_000;

/**
 * Adds gaps, and merges those that are close in time. Beyond the limit the two oldest are merged, so that no gap is
 * forgotten.
 */
export function withGaps(before: readonly RecordGap[], added: readonly RecordGap[], nowMs: number): RecordGap[] {
  const gaps = before.filter(({ untilMs }) => untilMs > nowMs - attemptRetention.ageMs);
  for (const gap of added) {
    const at = gaps.findLastIndex(({ cause, namespace }) => cause === gap.cause && namespace === gap.namespace);
    const last = gaps[at];
    if (last !== undefined && gap.fromMs - last.untilMs <= mergeWithinMs) gaps[at] = mergeGaps(last, gap);
    else gaps.push(gap);
    const [first, second] = gaps;
    if (gaps.length > maxGaps && first && second) gaps.splice(0, 2, mergeGaps(first, second));
  }
  return gaps;
}

function mergeGaps(one: RecordGap, other: RecordGap): RecordGap {
  return {
    cause: other.cause,
    fromMs: Math.min(one.fromMs, other.fromMs),
    untilMs: Math.max(one.untilMs, other.untilMs),
    namespace: one.namespace === other.namespace ? one.namespace : '',
  };
}
