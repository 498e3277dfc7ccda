// Limits on the age, number and size of what the operator retains in Redis about task attempts, and the time buckets in
// which it counts them.

const minuteMs = 60_000;
const hourMs = 3_600_000;
const mebibyte = 1024 * 1024;

/** Retention limits for the attempts of one namespace in one Redis. */
export const attemptRetention = {
  /** Older data is dropped, except for the latest attempts and the releases of a task name that is still in use. */
  ageMs: 8 * 24 * hourMs,
  /** Maximum number of task names. Further names are counted as `otherTasks`. */
  names: 300,
  /** At the limit, a name that has not been seen for this long is evicted for a new one. */
  evictNameAfterMs: 24 * hourMs,
  /** Per task name. These attempts remain even when busier tasks have evicted the name from the ring buffers. */
  latestAttempts: 10,
  releases: 6,
  failureGroups: 12,
  /** Maximum number of failure groups per task and error type. Further errors share one catch-all group. */
  groupsOfType: 5,
  examples: 5,
  /** Per failure group: the latest failed tasks, which are recognised if they are sent again. */
  failedIds: 200,
} as const;

/**
 * The size of each ring buffer, a list that drops its oldest entries. They are separate so that a flood of successes
 * evicts no failure.
 */
export const ringBytes = { succeeded: 4 * mebibyte, others: 4 * mebibyte, tracebacks: 2 * mebibyte } as const;

export type RingName = keyof typeof ringBytes;

/** The sizes of the time buckets in which attempts are counted, and how long the buckets of each size are retained. */
export const bucketResolutions = [
  { stepMs: minuteMs, reachMs: 2 * hourMs },
  { stepMs: hourMs, reachMs: attemptRetention.ageMs },
] as const;

export const otherTasks = '(other)';

/** Returns the start of the time bucket that contains `atMs`. */
export function bucketStartOf(atMs: number, stepMs: number): number {
  return Math.floor(atMs / stepMs) * stepMs;
}
